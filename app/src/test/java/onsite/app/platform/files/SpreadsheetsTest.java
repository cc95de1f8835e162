package onsite.app.platform.files;

import static onsite.app.platform.files.SampleFiles.sheet;
import static onsite.app.platform.files.SampleFiles.xlsx;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.time.LocalDate;
import java.util.Map;
import org.dhatim.fastexcel.HyperLink;
import org.dhatim.fastexcel.Worksheet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SpreadsheetsTest {

    @Test
    void cellsReadAsAPersonSeesThem() throws Exception {
        byte[] file = xlsx(workbook -> {
            Worksheet sheet = sheet(workbook, "Tracker", "Number|Title|Date|Solved|Again|Link", "||||ü");
            sheet.value(1, 0, 1.0);
            sheet.hyperlink(1, 1, new HyperLink("https://example.org/two-sum", "Two Sum"));
            sheet.value(1, 2, LocalDate.of(2026, 3, 4));
            sheet.style(1, 2).format("dd/mm/yy").set();
            sheet.value(1, 3, true);
            sheet.value(2, 3, false); // an unused row of a template
            sheet.style(1, 4).fontName("Wingdings").set();
            sheet.hyperlink(1, 5, new HyperLink("https://example.org/notes", "here"));
        });

        assertThat(XlsxReader.read(file, "").text()).isEqualTo("""
            Number\tTitle\tDate\tSolved\tAgain\tLink\tTitle link
            1\tTwo Sum\t2026-03-04\tTRUE\t✓\thttps://example.org/notes\thttps://example.org/two-sum
            """);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        0.30000000000000004 | General           | 0.3
        0.575               | 0.0%              | 57.5%
        30                  | 0 "days"          | 30
        180000              | [$$-409]#,##0     | 180000
        46085.5             | m/d/yy h:mm AM/PM | 2026-03-04 12:00
        1.0625              | [h]:mm            | 25:30
        0                   | "✓";;"✗"          | ✗
        """)
    void aNumbersFormatSaysWhatItMeans(double value, String format, String text) {
        assertThat(CellText.number(value, format, false)).isEqualTo(text);
    }

    @Test
    void sheetsWithTheSameHeaderAreJoinedAndTheOthersAreNamed() throws Exception {
        byte[] file = xlsx(workbook -> {
            sheet(workbook, "About", "My tracker");
            sheet(workbook, "Arrays", "Title|Done", "Two Sum|yes");
            sheet(workbook, "Graphs", "Title|Done", "Clone Graph|no");
        });

        FileText read = Spreadsheets.read(file, "");

        assertThat(read.text()).isEqualTo("Title\tDone\nTwo Sum\tyes\nClone Graph\tno\n");
        assertThat(read.note())
                .isEqualTo("Onsite read the sheets \"Arrays\", \"Graphs\", and left out the sheet \"About\".");
        assertThat(read.sheets()).containsExactly("Arrays", "About");
        assertThat(XlsxReader.read(file, "about").text()).isEqualTo("My tracker\n");
        assertThatThrownBy(() -> XlsxReader.read(file, "Trees")).hasMessageContaining("\"Graphs\"");
    }

    @Test
    void tooManyColumnsAreRefused() throws Exception {
        byte[] file = xlsx(workbook -> workbook.newWorksheet("Wide").value(0, 200, "x"));

        assertThatThrownBy(() -> XlsxReader.read(file, "")).hasMessageContaining("more than 200 columns");
    }

    @Test
    void aSpreadsheetIsToldFromAnAnkiPackageWithoutItsName() throws Exception {
        assertThat(recognizes(xlsx(workbook -> sheet(workbook, "One", "x")))).isTrue();
        assertThat(recognizes(SampleFiles.zip(Map.of("collection.anki2", "x")))).isFalse();
    }

    private static boolean recognizes(byte[] file) throws Exception {
        return Spreadsheets.recognizes(new BufferedInputStream(new ByteArrayInputStream(file)), "-");
    }
}
