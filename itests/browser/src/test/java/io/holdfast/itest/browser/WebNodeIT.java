package io.holdfast.itest.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import io.holdfast.itest.Distribution;
import io.holdfast.itest.RunningNode;
import io.holdfast.model.Cid;
import io.holdfast.model.Multihash;
import io.holdfast.model.PinOptions;
import io.holdfast.model.json.Json;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The web console of a node that runs alone. */
class WebNodeIT {
    private static final String HOSTILE = "<img src=x onerror=alert(1)> \"a\" 'b' $(echo c) `d` ${e} \\u0022; | & 100% ü+#";
    private static final String MISSING = "bafkreigh2akiscaildcqabsyg3dfr6chu3fgpregiymsck7e7aqa4s52zy";
    private static final int PINS = Integer.getInteger("holdfast.web.pins", 2000);

    @TempDir
    private Path folder;

    private static String shell(String command) {
        Distribution.Result result = Distribution.get()
                .run(List.of("sh", "-c", "PATH=" + Distribution.get().home().resolve("bin") + ":$PATH; " + command), Map.of());
        assertThat(result.status()).as(command + "\n" + result.output()).isZero();
        return result.output();
    }

    private static PinOptions stored(RunningNode node) throws Exception {
        return Json.parse(node.get("/allocations/" + MISSING).body(), Json::readPin).options();
    }

    @Test
    void fromAnEmptyPinsetToALostConnection() throws Exception {
        try (RunningNode node = Distribution.get().start(folder.resolve("node")); Visitor visitor = new Visitor(node)) {
            visitor.sees("Nothing is pinned yet").findsItAccessible();
            uploadsAPageThatCannotUseTheApi(visitor, node);
            pinsWithAHostileName(visitor, node);
            visitor.follows("Overview").sees("1 pin lacks a copy: 1 failed").follows("1 failed").sees("1 pin matches").findsItAccessible();
            visitor.follows("onerror").sees("Nobody delivered the content").findsItAccessible();
            visitor.page.locator("td[data-label='Next attempt']").getByText("second").waitFor();
            visitor.presses("Recover").confirms("Recover", " on ");
            visitor.presses("Change").types("Name", "renamed");
            visitor.commands().forEach(WebNodeIT::shell);
            visitor.types("Name", "again").confirms("Change", "Changed").sees("again has 0 of 1 copy");
            assertThat(stored(node).metadata()).isEqualTo(Map.of("note", HOSTILE));

            visitor.follows("Parts").presses("Use map").presses("Swap").sees("map serves").sees("requests answered, 0 failed")
                    .presses("Close");
            node.exec("use tracker stateless");
            visitor.sees("io.holdfast.tracker-stateless").sees("requests answered, 0 failed").findsItAccessible();

            visitor.follows("Pins").page.getByLabel("Select all").check();
            visitor.presses("Unpin").sees("Unpin 2 pins").confirms("Unpin", "Unpinned").sees("Nothing is pinned yet");
            node.kill9();
            visitor.sees("The connection to this node is lost").findsItAccessible();
        }
    }

    private void uploadsAPageThatCannotUseTheApi(Visitor visitor, RunningNode node) throws Exception {
        Path site = Files.createDirectories(folder.resolve("site"));
        Files.createDirectory(site.resolve("empty"));
        Files.writeString(site.resolve("<b> \"100%41\"+.txt"), "odd");
        Files.writeString(site.resolve("index.html"), "<form method=post action=" + node.rest() + "/pins/" + MISSING + "><button>Pin");
        visitor.presses("Add").types("Name", "kept").chooses("copies", "1").top().getByLabel("Upload a folder").setInputFiles(site);
        assertThat(visitor.sees("2 files").commands().get(0)).contains("--name kept -rmin 1");
        visitor.presses("Cancel").drops(site).sees("2 files");
        List<String> commands = visitor.commands();
        visitor.presses("Upload").follows("site").sees("site has 1 of 1 copy");
        String cid = visitor.page.url().replaceAll(".*/", "");
        commands.forEach(
                command -> assertThat(shell("cd " + folder + "; " + command.replace("/path/to", folder.toString()))).contains(cid));
        Page preview = visitor.page.context().waitForPage(() -> visitor.follows("Open in the gateway"));
        preview.getByText("Pin").click();
        preview.getByText("forbidden: found a POST from the web site '" + node.gateway()).waitFor();
        visitor.page.bringToFront();
    }

    private static void pinsWithAHostileName(Visitor visitor, RunningNode node) throws Exception {
        visitor.presses("Add").types("pin CIDs", "nonsense").presses("Pin").sees("Correct that and try again").presses("Back");
        visitor.types("pin CIDs", MISSING).types("Name", HOSTILE).types("Metadata", "note=" + HOSTILE).findsItAccessible();
        for (String command : visitor.commands()) {
            shell(command);
            assertThat(stored(node).name()).as(command).isEqualTo(HOSTILE);
            node.delete("/pins/" + MISSING);
        }
        visitor.presses("Pin").follows("In the pinset").sees(HOSTILE + " has 0 of 1 copy");
    }

    @Test
    void logsInAndFindsOnePinAmongMany() throws Exception {
        Path pinset = folder.resolve("pinset.ndjson");
        // Each CID contains its content, so the embedded node pins it at once.
        Iterable<String> lines = IntStream.range(0, PINS).mapToObj(i -> "{\"cid\":\""
                + Cid.v1(Cid.RAW, Multihash.of(Multihash.IDENTITY, ByteBuffer.allocate(4).putInt(i).array()))
                + "\",\"name\":\"file-" + i + ".txt\",\"metadata\":{\"n\":\"" + i + "\"}}")::iterator;
        Files.write(pinset, lines);
        Map<String, String> password = Map.of("CLUSTER_RESTAPI_BASICAUTHCREDENTIALS", "ann:secret");
        try (RunningNode node = Distribution.get().start(folder.resolve("node"), password); Visitor visitor = new Visitor(node)) {
            assertThat(Distribution.get().begin(node.data(), folder.resolve("log"), "state", "import", pinset.toString()).waitFor())
                    .isZero();
            assertThat(node.get("/overview").statusCode()).isEqualTo(401);
            visitor.types("User", "ann").types("Password", "wrong").presses("Log in").sees("password is wrong").findsItAccessible();
            visitor.types("Password", "secret").page.keyboard().press("Enter");
            visitor.sees(String.format(Locale.US, "All %,d pins have their copies", PINS));
            assertThat(visitor.page.evaluate("document.cookie.length + localStorage.length + sessionStorage.length")).isEqualTo(0);
            visitor.follows("Parts").page.locator("canvas").waitFor();
            assertThat((Integer) visitor.page.evaluate("performance.getEntries().filter(e => e.name.includes('/ui/'))"
                    + ".reduce((sum, e) => sum + (e.transferSize ?? 0), 0)")).as("bytes over the wire").isBetween(50_000, 150_000);
            visitor.follows("Pins").sees("file-49.txt").follows("Next page").sees("file-50.txt");
            assertThat(visitor.page.locator("tbody tr").count()).isEqualTo(50);
            visitor.types("Beginning of the name", "file-1999.").presses("Search").sees("1 pin matches");
            visitor.types("Beginning of the name", "").types("Metadata", "n=1234").presses("Search").sees("file-1234.txt");
            assertThat(shell(visitor.commands().get(0))).contains("file-1234.txt");
            visitor.types("Beginning of the name", MISSING).presses("Search").sees("is not in the pinset");
            visitor.page.route("**/overview", unanswered -> {});
            visitor.sees("This data is stale");
        }
    }
}
