package onsite.app.platform.files;

import static onsite.app.platform.files.SampleFiles.docx;
import static onsite.app.platform.files.SampleFiles.pdf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.stream.IntStream;
import java.util.zip.DeflaterOutputStream;
import onsite.app.platform.files.SampleFiles.Text;
import org.apache.pdfbox.cos.COSName;
import org.apache.pdfbox.pdmodel.PDPage;
import org.apache.pdfbox.pdmodel.common.PDStream;
import org.apache.pdfbox.pdmodel.encryption.AccessPermission;
import org.apache.pdfbox.pdmodel.encryption.StandardProtectionPolicy;
import org.junit.jupiter.api.Test;

class DocumentsTest {

    private static final Text LINE = new Text(50, 50, "Cut the build time in half.");

    @Test
    void twoColumnsThatAreDrawnRowByRowAreReadOneAfterTheOther() throws Exception {
        byte[] file = pdf(
                new Text(200, 50, "Sam Example, Backend Engineer"),
                new Text(50, 100, "• Moved the order pipeline from batches to"),
                new Text(300, 100, "• Led four engineers in splitting the billing"),
                new Text(56, 112, "Kafka and Flink."),
                new Text(306, 112, "PostgreSQL database"),
                new Text(50, 124, "• Mentored three interns"),
                new Text(300, 124, "Engineer at Globex"));

        assertThat(PdfReader.read(file).text().split("\n\n", -1))
                .containsExactly(
                        "Sam Example, Backend Engineer",
                        "• Moved the order pipeline from batches to Kafka and Flink.",
                        "• Mentored three interns",
                        "• Led four engineers in splitting the billing PostgreSQL database",
                        "Engineer at Globex");
    }

    @Test
    void aScanSaysSoAndSoDoesOneScannedPage() throws Exception {
        assertThatThrownBy(() -> PdfReader.read(pdf())).hasMessageContaining("looks like a scan");
        assertThat(PdfReader.read(pdf(document -> document.addPage(new PDPage()), LINE))
                        .note())
                .contains("no text on page 2");
    }

    @Test
    void aPasswordOrTooManyPagesAreRefused() throws Exception {
        byte[] locked = pdf(it -> it.protect(new StandardProtectionPolicy("a", "b", new AccessPermission())), LINE);
        byte[] book = pdf(it -> IntStream.range(0, 50).forEach(_ -> it.addPage(new PDPage())), LINE);

        assertThatThrownBy(() -> PdfReader.read(locked)).hasMessageContaining("has a password");
        assertThatThrownBy(() -> PdfReader.read(book)).hasMessageContaining("more than 50 pages");
    }

    @Test
    void aPdfThatUnpacksToTooMuchIsRefused() throws Exception {
        byte[] bomb = pdf(document -> {
            var content = new PDStream(document);
            try (var out = new DeflaterOutputStream(content.getCOSObject().createRawOutputStream())) {
                var megabyte = new byte[1_000_000];
                for (int i = 0; i < 101; i++) {
                    out.write(megabyte);
                }
            }
            content.getCOSObject().setItem(COSName.FILTER, COSName.FLATE_DECODE);
            document.getPage(0).setContents(content);
        });

        assertThatThrownBy(() -> PdfReader.read(bomb)).hasMessageContaining("more than 100 MB");
    }

    @Test
    void aDocxIsReadByParagraphAndByCell() throws Exception {
        byte[] file = docx("", """
            <p><r><t>Cut the build </t></r><r><t>time in half</t></r></p>
            <tbl><tr><tc><p><r><t>Left</t></r></p></tc><tc><p><r><t>Right</t></r></p></tc></tr></tbl>
            """);

        assertThat(DocxReader.read(file).text()).isEqualTo("Cut the build time in half\n\nLeft\n\nRight");
    }

    @Test
    void entitiesAndZipBombsNeverReachALibrary() throws Exception {
        byte[] entity = docx("<!DOCTYPE document [<!ENTITY x SYSTEM 'missing.txt'>]>", "<p><r><t>&x;</t></r></p>");
        byte[] bomb = docx("", " ".repeat(50_000_000));

        assertThatThrownBy(() -> DocxReader.read(entity)).hasMessageContaining("damaged");
        assertThatThrownBy(() -> DocxReader.read(bomb)).hasMessageContaining("more than 50 MB");
    }

    @Test
    void theProcessReturnsTextOrARefusalAndIsStoppedAtItsDeadline() throws Exception {
        byte[] file = pdf(LINE);

        assertThat(Documents.read(file).text()).isEqualTo(LINE.words());
        assertThatThrownBy(() -> Documents.read(Arrays.copyOf(docx("", ""), 60)))
                .hasMessageContaining("damaged or incomplete");
        assertThatThrownBy(() -> ConverterProcess.run(Converter.Format.PDF, file, "", Duration.ZERO))
                .hasMessageContaining("seconds to read");
    }

    @Test
    void textIsDecodedAndAPictureIsRefused() {
        assertThat(Documents.read("Résumé".getBytes(StandardCharsets.UTF_16)).text())
                .isEqualTo("Résumé");
        assertThatThrownBy(() -> Documents.read(new byte[] {-119, 'P', 'N', 'G', 0, 0}))
                .hasMessageContaining("isn't a PDF, DOCX or text file");
    }
}
