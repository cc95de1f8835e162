package onsite.app.platform.files;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.apache.pdfbox.pdmodel.PDPageContentStream;
import org.apache.pdfbox.pdmodel.font.PDType1Font;
import org.apache.pdfbox.pdmodel.font.Standard14Fonts;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;

/// Makes PDF, DOCX and XLSX files.
public final class SampleFiles {

    /// In points from the top left.
    public record Text(int x, int y, String words) {}

    interface Change {
        void apply(PDDocument document) throws IOException;
    }

    private SampleFiles() {}

    public static byte[] pdf(Text... texts) throws IOException {
        return pdf(_ -> {}, texts);
    }

    static byte[] pdf(Change change, Text... texts) throws IOException {
        PdfReader.useBundledFont();
        var bytes = new ByteArrayOutputStream();
        try (var document = new PDDocument()) {
            var page = new PDPage();
            document.addPage(page);
            try (var content = new PDPageContentStream(document, page)) {
                content.setFont(new PDType1Font(Standard14Fonts.FontName.HELVETICA), 10);
                for (Text text : texts) {
                    content.beginText();
                    content.newLineAtOffset(text.x(), page.getMediaBox().getHeight() - text.y());
                    content.showText(text.words());
                    content.endText();
                }
            }
            change.apply(document);
            document.save(bytes);
        }
        return bytes.toByteArray();
    }

    static byte[] docx(String prolog, String body) throws IOException {
        return zip(Map.of("word/document.xml", prolog + """
            <document xmlns="http://schemas.openxmlformats.org/wordprocessingml/2006/main"><body>%s</body></document>
            """.formatted(body)));
    }

    static byte[] zip(Map<String, String> entries) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var zip = new ZipOutputStream(bytes)) {
            for (Map.Entry<String, String> entry : entries.entrySet()) {
                zip.putNextEntry(new ZipEntry(entry.getKey()));
                zip.write(entry.getValue().getBytes(StandardCharsets.UTF_8));
            }
        }
        return bytes.toByteArray();
    }

    public static byte[] xlsx(Consumer<Workbook> fill) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var workbook = new Workbook(bytes, "Test", "1.0")) {
            fill.accept(workbook);
        }
        return bytes.toByteArray();
    }

    /// @param rows with `|` between the cells
    public static Worksheet sheet(Workbook workbook, String name, String... rows) {
        Worksheet sheet = workbook.newWorksheet(name);
        for (int row = 0; row < rows.length; row++) {
            List<String> cells = List.of(rows[row].split("\\|", -1));
            for (int column = 0; column < cells.size(); column++) {
                sheet.value(row, column, cells.get(column));
            }
        }
        return sheet;
    }
}
