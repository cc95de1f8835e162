package onsite.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.FilePayload;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Somebody keeps problems and applications in one XLSX file.
@ExtendWith(Stage.class)
final class SpreadsheetTest {

    @Test
    void eachPageNamesTheSheetItLeftOutAndOffersIt(Stage stage) throws IOException {
        try (Visit visit = stage.visit()) {
            Page page = visit.open("/import").page();
            page.locator("#file").setInputFiles(workbook());
            visit.button("Preview").click();
            assertThat(page.locator("#sheets")).containsText("left out the sheet \"Jobs\"");
            page.getByLabel("Which sheet is it?").selectOption("Jobs");
            assertThat(page.locator("#sheets")).containsText("left out the sheet \"Problems\"");

            visit.open("/applications/import");
            page.getByLabel("Or choose a file").setInputFiles(workbook());
            visit.button("Read “Jobs” instead").click();
            assertThat(page.locator("#table")).hasValue("Company\nAcme\n");
            visit.seeNoBarrier("the sheets of a file");

            visit.open("/lists");
            page.locator("details:has(#list-form)").evaluate("details => details.open = true");
            page.getByLabel("Or import a file").setInputFiles(workbook());
            visit.button("Read “Jobs” instead").click();
            assertThat(page.locator("#list-text")).hasValue("Company\nAcme\n");
            page.locator("#list-text").clear();
        }
    }

    private static FilePayload workbook() throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var workbook = new Workbook(bytes, "Test", "1.0")) {
            fill(workbook.newWorksheet("Jobs"), "Company", "Acme");
            fill(workbook.newWorksheet("Problems"), "Title", "Two Sum", "Jump Game");
        }
        return new FilePayload("Search.xlsx", "application/octet-stream", bytes.toByteArray());
    }

    private static void fill(Worksheet sheet, String... column) {
        for (int row = 0; row < column.length; row++) {
            sheet.value(row, 0, column[row]);
        }
    }
}
