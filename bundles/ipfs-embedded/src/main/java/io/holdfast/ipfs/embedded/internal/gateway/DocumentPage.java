package io.holdfast.ipfs.embedded.internal.gateway;

import io.holdfast.ipfs.embedded.internal.message.ContentPath;
import io.holdfast.ipfs.embedded.internal.message.ResponseFormat;
import io.holdfast.model.Cid;
import io.holdfast.unixfs.UnixFs;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** A dag-cbor or dag-json block as a page: how to get it, and where its links lead. */
@NullMarked
final class DocumentPage {
    private static final int MAX_LINKS = 1000;
    private static final int MAX_CID_BYTES = 128 * 1024;

    private DocumentPage() {}

    static String of(ContentPath path, Cid cid, ResponseFormat format, ByteBuffer block) {
        List<Cid> links = new ArrayList<>();
        int[] cidBytes = {0};
        int count = UnixFs.forEachLink(cid, block, link -> {
            cidBytes[0] += link.size();
            if (links.size() < MAX_LINKS && cidBytes[0] <= MAX_CID_BYTES) {
                links.add(link);
            }
        });
        String about = "<p>" + format.parameter() + " document " + cid + ", " + HtmlPage.size(block.remaining()) + ": <a href=\"?format="
                + format.parameter() + "&amp;download=true\">download as " + format.parameter()
                + "</a>, <a href=\"?format=raw\">as a raw block</a>, <a href=\"?format=car\">with all that it links to (CAR)</a></p>\n"
                + "<p>" + count + (count == 1 ? " link" : " links")
                + (count > links.size() ? ", the first " + links.size() : "") + "</p>\n";
        StringBuilder page = new StringBuilder(HtmlPage.begin(path.toString(), about));
        for (Cid link : links) {
            page.append("<tr><td><a href=\"").append(ContentPath.PREFIX).append(link).append("\">").append(link).append("</a></td></tr>\n");
        }
        return page.append(HtmlPage.END).toString();
    }
}
