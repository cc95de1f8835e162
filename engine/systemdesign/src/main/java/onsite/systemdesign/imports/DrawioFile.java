package onsite.systemdesign.imports;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;
import java.util.zip.Inflater;
import java.util.zip.InflaterInputStream;
import javax.xml.stream.XMLStreamException;

/// Unwraps the pages of a draw.io file, of its clipboard, or of an SVG image that includes its diagram. A compressed
/// page is percent-encoded XML, deflated, in Base64.
final class DrawioFile {
    /// The limit on a file, and on all of its compressed pages together once they're unpacked.
    static final int BYTES_MAX = 20_000_000;

    private static final int PAGES_MAX = 200;
    private static final Pattern START =
            Pattern.compile("\\ufeff?\\s*+(?:<[?!]|<svg|(?:<|%3C)(?:mxfile|mxGraphModel))");
    private static final Pattern ROOT = Pattern.compile("(?:<|%3C|&lt;)(?:mxfile|mxGraphModel)");

    private int bytesLeft = BYTES_MAX;

    /// @param cells the children of the model's `root`
    record Page(String name, List<XmlNode> cells) {}

    private DrawioFile() {}

    static boolean matches(String text) {
        return START.matcher(text).lookingAt() && ROOT.matcher(text).find();
    }

    /// The pages that have something on them.
    ///
    /// @throws IllegalArgumentException with a sentence if it's damaged or too large
    static List<Page> pages(String text) {
        if (text.length() > BYTES_MAX) {
            throw tooLarge("is larger than");
        }
        try {
            XmlNode root = parse(text);
            return new DrawioFile().pages(root.name().equals("svg") ? parse(root.attribute("content")) : root);
        } catch (XMLStreamException | IOException e) {
            throw damaged(e);
        }
    }

    private List<Page> pages(XmlNode root) throws XMLStreamException, IOException {
        List<XmlNode> diagrams = root.name().equals("mxGraphModel") ? List.of(root) : root.children("diagram");
        if (diagrams.size() > PAGES_MAX) {
            throw new IllegalArgumentException("This draw.io file has more than " + PAGES_MAX
                    + " pages, which is the limit. Copy only the part that you need.");
        }
        List<Page> pages = new ArrayList<>();
        for (int i = 0; i < diagrams.size(); i++) {
            String name = diagrams.get(i).attribute("name");
            List<XmlNode> cells = model(diagrams.get(i)).child("root").children();
            if (cells.stream().map(DrawioCell::of).anyMatch(cell -> cell.isVertex() || cell.isEdge())) {
                pages.add(new Page(
                        name.isBlank() ? "Page-" + (i + 1) : BoxText.of(name).name(), cells));
            }
        }
        return pages;
    }

    private XmlNode model(XmlNode diagram) throws XMLStreamException, IOException {
        if (diagram.name().equals("mxGraphModel")) {
            return diagram;
        }
        boolean isCompressed = diagram.children().isEmpty() && !diagram.text().isEmpty();
        return isCompressed ? parse(inflated(diagram.text())) : diagram.child("mxGraphModel");
    }

    private String inflated(String base64) throws IOException {
        byte[] deflated;
        try {
            deflated = Base64.getMimeDecoder().decode(base64);
        } catch (IllegalArgumentException e) {
            throw damaged(e);
        }
        try (var inflater = new Inflater(true);
                var in = new InflaterInputStream(new ByteArrayInputStream(deflated), inflater)) {
            byte[] bytes = in.readNBytes(bytesLeft + 1);
            bytesLeft -= bytes.length;
            if (bytesLeft < 0) {
                throw tooLarge("unpacks to more than");
            }
            return new String(bytes, StandardCharsets.UTF_8);
        }
    }

    private static XmlNode parse(String text) throws XMLStreamException {
        String xml = text.replace("\ufeff", "").strip();
        return XmlNode.parse(xml.startsWith("%") ? decoded(xml) : xml);
    }

    private static String decoded(String text) {
        try {
            return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            throw damaged(e);
        }
    }

    private static IllegalArgumentException damaged(Exception cause) {
        return new IllegalArgumentException(
                "This draw.io drawing is incomplete or damaged. Copy or save it again.", cause);
    }

    private static IllegalArgumentException tooLarge(String how) {
        return new IllegalArgumentException(
                "This draw.io file %s %d MB, which is the limit. Copy only the part that you need."
                        .formatted(how, BYTES_MAX / 1_000_000));
    }
}
