package io.holdfast.itest.node.access;

import io.holdfast.spi.api.Access;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** A plug-in's Access that refuses everybody. */
public final class DenyingAccess implements Access {
    static final String BUNDLE = "com.example.denying";

    @Override
    public Verdict judge(String slot, HttpServletRequest request, boolean isOpen) {
        return new Verdict(401, BUNDLE, List.of());
    }

    /** Packs this class as a bundle. */
    static Path pack(Path jar) throws IOException {
        String entry = "/" + DenyingAccess.class.getName().replace('.', '/') + ".class";
        try (FileSystem zip = FileSystems.newFileSystem(jar, Map.of("create", true));
                InputStream code = DenyingAccess.class.getResourceAsStream(entry)) {
            Files.writeString(Files.createDirectory(zip.getPath("META-INF")).resolve("MANIFEST.MF"), """
                    Manifest-Version: 1.0
                    Bundle-ManifestVersion: 2
                    Bundle-SymbolicName: %s
                    Import-Package: io.holdfast.spi.api,jakarta.servlet.http
                    Provide-Capability: osgi.service;objectClass:List<String>="io.holdfast.spi.api.Access"
                    Service-Component: access.xml
                    """.formatted(BUNDLE));
            Files.writeString(zip.getPath("access.xml"), """
                    <scr:component xmlns:scr="http://www.osgi.org/xmlns/scr/v1.3.0">
                      <implementation class="%s"/>
                      <service><provide interface="io.holdfast.spi.api.Access"/></service>
                    </scr:component>
                    """.formatted(DenyingAccess.class.getName()));
            Files.createDirectories(zip.getPath(entry).getParent());
            Files.copy(code, zip.getPath(entry));
        }
        return jar;
    }
}
