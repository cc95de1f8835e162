package onsite.app.platform.files;

import java.io.IOException;
import java.util.Map;
import javax.xml.stream.XMLStreamException;
import onsite.app.platform.text.BadInputException;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.TextNode;
import org.zwobble.mammoth.DocumentConverter;

/// Reads a DOCX file's body with Mammoth, including tables and text boxes. Leaves out headers, footers and comments.
final class DocxReader {

    private DocxReader() {}

    static FileText read(byte[] file) throws IOException, XMLStreamException {
        var parts = new OfficePackage(file, Converter.Format.DOCX);
        if (!parts.hasFolder("word")) {
            throw new BadInputException("This isn't a PDF, DOCX or text file. Save it as one, or paste its text.");
        }
        String html = new DocumentConverter()
                .imageConverter(_ -> Map.of())
                .convertToHtml(parts.repacked())
                .getValue();
        var text = new StringBuilder();
        Jsoup.parse(html).body().traverse((node, _) -> {
            if (node instanceof TextNode words) {
                text.append(words.text());
            } else if (node instanceof Element element) {
                text.append(before(element));
            }
        });
        // A document that was converted from a PDF has a paragraph for each line.
        String joined = text.toString().replaceAll("(?m)^• $", "").replaceAll("\n{2,}+(?=\\p{Ll})", "\n");
        Documents.requireLength(joined.length());
        return FileText.of(joined.replaceAll("\n{3,}", "\n\n").strip());
    }

    private static String before(Element element) {
        if (element.nameIs("br")) {
            return element.closest("li") == null ? "\n" : " ";
        }
        if (element.nameIs("li")) {
            return "\n\n• ";
        }
        return element.isBlock() ? "\n\n" : "";
    }
}
