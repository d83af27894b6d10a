package io.holdfast.itest.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserType;
import com.microsoft.playwright.CDPSession;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.TimeoutError;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import io.holdfast.itest.RunningNode;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Uses the web console in Chromium. Closing fails if a script failed, broke the content security policy, or asked another host. */
final class Visitor implements AutoCloseable {
    private static final int BOUND_MILLIS = Integer.getInteger("holdfast.web.seconds", 120) * 1000;

    final Page page;
    private final Playwright playwright =
            Playwright.create(new Playwright.CreateOptions().setEnv(Map.of("PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD", "1")));
    private final CDPSession devTools;
    private final List<String> faults = new ArrayList<>();

    Visitor(RunningNode node) {
        Browser browser = playwright.chromium().launch(new BrowserType.LaunchOptions().setExecutablePath(chromium())
                .setArgs(List.of("--disable-gpu", "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1")));
        page = browser.newContext().newPage();
        devTools = page.context().newCDPSession(page);
        page.setDefaultTimeout(BOUND_MILLIS);
        page.onPageError(faults::add);
        page.onConsoleMessage(message -> {
            if (message.type().equals("error") && !message.text().startsWith("Failed to load resource")) {
                faults.add(message.text());
            }
        });
        String own = node.rest() + "/";
        page.onRequest(request -> {
            if (!request.url().startsWith(own)) {
                faults.add(request.url());
            }
        });
        page.navigate(own);
    }

    private static Path chromium() {
        return Stream.of(System.getenv("PATH").split(File.pathSeparator)).map(folder -> Path.of(folder, "chromium"))
                .filter(Files::isExecutable).findFirst().orElseThrow(() -> new AssertionError("expected the program chromium on the PATH"));
    }

    /** The dialog on top, or else the page. */
    Locator top() {
        return page.locator("body, dialog[open]").last();
    }

    Visitor sees(String text) {
        try {
            top().getByText(text).filter(new Locator.FilterOptions().setVisible(true)).first().waitFor();
            return this;
        } catch (TimeoutError e) {
            throw new AssertionError("expected '" + text + "', found " + faults + "\n" + top().innerText(), e);
        }
    }

    Visitor presses(String button) {
        top().getByRole(AriaRole.BUTTON, new Locator.GetByRoleOptions().setName(button).setExact(true)).click();
        return this;
    }

    /** Confirms the open dialog, waits for the result, and closes it. */
    Visitor confirms(String button, String result) {
        return presses(button).sees(result).presses("Close");
    }

    Visitor follows(String link) {
        top().getByRole(AriaRole.LINK, new Locator.GetByRoleOptions().setName(link)).first().click();
        return this;
    }

    Visitor types(String label, String text) {
        top().getByLabel(label).fill(text);
        return this;
    }

    Visitor chooses(String field, String option) {
        top().locator("select[name=" + field + "]").selectOption(option);
        return this;
    }

    /** Drops a real file or folder on the page. */
    Visitor drops(Path path) {
        for (String type : List.of("dragEnter", "dragOver", "drop")) {
            send("Input.dispatchDragEvent", Map.of("type", type, "x", 200, "y", 200,
                    "data", Map.of("items", List.of(), "files", List.of(path.toString()), "dragOperationsMask", 1)));
        }
        return this;
    }

    private void send(String method, Map<String, Object> arguments) {
        devTools.send(method, new Gson().toJsonTree(arguments).getAsJsonObject());
    }

    /** The holdfast command and the curl command that the page offers. */
    List<String> commands() {
        return top().locator("details pre").allTextContents();
    }

    /** Axe finds nothing and nothing scrolls sideways: dark on a phone, and light on a desktop. */
    Visitor findsItAccessible() throws IOException {
        if (!(Boolean) page.evaluate("'axe' in window")) {
            try (InputStream axe = Visitor.class.getResourceAsStream("/axe.min.js")) {
                send("Runtime.evaluate", Map.of("expression", new String(axe.readAllBytes(), StandardCharsets.UTF_8)));
            }
        }
        for (ColorScheme scheme : List.of(ColorScheme.DARK, ColorScheme.LIGHT)) {
            page.setViewportSize(scheme == ColorScheme.DARK ? 375 : 1280, 800);
            page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(scheme));
            assertThat(page.evaluate("axe.run().then(r => r.violations.map(v => v.id + ': ' + v.nodes[0].html))")).isEqualTo(List.of());
            assertThat(page.evaluate("document.documentElement.scrollWidth <= innerWidth")).as("fits the width").isEqualTo(true);
        }
        return this;
    }

    @Override
    public void close() {
        playwright.close();
        assertThat(faults).isEmpty();
    }
}
