package onsite.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// The page that previews, adds and undoes imports.
@ExtendWith(Stage.class)
final class ImportingTest {
    @Test
    void aPastedTableIsCorrectedAddedAndUndone(Stage stage) {
        try (Visit visit = stage.visit()) {
            Page page = visit.open("/import").page();
            Locator outcome = page.locator("#imported");
            page.getByLabel("Or paste")
                    .fill("3001\tFirst\tDone\n3002\tSecond\tTo do\n3003\tThird\tRevisit\n3004\tFourth\tDone");
            visit.button("Preview").click();
            assertThat(outcome).containsText("Import a list and 2 solved problems");

            page.getByLabel("What does \"Revisit\" mean?").selectOption("solved");
            assertThat(outcome).containsText("Import a list and 3 solved problems");
            visit.seeNoBarrier("a preview");
            page.getByLabel("Solved: 3004. Fourth").uncheck();
            assertThat(outcome).containsText("Import a list and 2 solved problems");
            page.getByLabel("The problem in line 2").fill("climbing stairs");
            page.keyboard().press("Enter");
            assertThat(page.getByLabel("The problem in line 2")).hasValue("70. Climbing Stairs");
            visit.button("Import a list and 2 solved problems").click();
            visit.button("Undo the import of a list and 2 solved problems from pasted text")
                    .click();

            assertThat(outcome).containsText("Undid the import of a list and 2 solved problems.");
        }
    }

    @Test
    void aNewListsMarksArePreviewedWithIt(Stage stage) {
        try (Visit visit = stage.visit()) {
            Page page = visit.open("/lists").page();
            page.locator("details:has(#list-form)").evaluate("details => details.open = true");
            page.locator("#list-form [name=name]").fill("With marks");
            page.locator("#list-text").fill("LC,Title,Progress\n3011,Early,Done\n3022,Late,Not started");
            visit.button("Save list").click();

            assertThat(page.locator("#imported")).containsText("Onsite will save it as \"With marks\".");
            assertThat(page.locator("#imported")).containsText("Import a list and 1 solved problem");
        }
    }

    @Test
    void aDroppedDrawingIsCorrectedAndOpensInTheSimulator(Stage stage) {
        try (Visit visit = stage.visit()) {
            Page page = visit.open("/import").page();
            page.evaluate("""
                text => {
                  const dataTransfer = new DataTransfer();
                  dataTransfer.items.add(new File([text], "shop.txt"));
                  document.querySelector("h1").dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true }));
                }""", "flowchart LR\nAlice --> Orders --> Ledger");
            assertThat(page.getByLabel("What is the box Alice?")).hasValue("client");
            visit.seeNoBarrier("the boxes of a drawing");

            page.getByLabel("What is the box Ledger?").selectOption("database");
            assertThat(page.locator("#reading tr:has-text('Ledger') small").last())
                    .isEmpty();
            visit.button("Open it in the simulator").click();

            assertThat(page.locator("#drawing")).hasValue(Pattern.compile("Ledger:\\s+kind: database"));
            assertThat(page.locator("#mistakes .complaint")).hasCount(0);
        }
    }

    @Test
    void aResumeAndAQuestionGoOnToTheirOwnPages(Stage stage) {
        try (Visit visit = stage.visit()) {
            Page page = visit.open("/import").page();
            page.getByLabel("Or paste")
                    .fill("Experience\n- Cut the build time in half by caching the test results\nEducation");
            visit.button("Preview").click();
            visit.button("Pick lines to be asked about").click();
            assertThat(page.locator("h1")).containsText("résumé");
            assertThat(page.locator("main")).containsText("Cut the build time in half");

            visit.open("/import");
            page.getByLabel("Or paste").fill("Tell me about a time you brought the wrong file.");
            visit.button("Preview").click();
            visit.button("Behavioral: a story").click();
            assertThat(page.locator("h1")).containsText("brought the wrong file");
        }
    }

    @Test
    void foldersExportsCardsAndApplicationsAllStartHere(Stage stage, @TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("SingleNumber.java"), "int singleNumber();", StandardCharsets.UTF_16);
        Files.writeString(folder.resolve("JumpGamejava"), "boolean canJump();");
        try (Visit visit = stage.visit()) {
            Page page = visit.open("/import").page();
            Locator outcome = page.locator("#imported");
            page.getByLabel("Or a folder of solutions").setInputFiles(folder);
            visit.button("Preview").click();
            assertThat(outcome).containsText("judge your newest solution for 1 problem");
            assertThat(outcome).containsText("JumpGamejava");

            String export = (String) page.evaluate("fetch('/export.json').then(response => response.text())");
            page.locator("#file").setInputFiles(Files.writeString(folder.resolve("export.json"), export));
            visit.button("Preview").click();
            assertThat(outcome).containsText("already here");

            page.locator("#file").setInputFiles(Files.writeString(folder.resolve("laptop.json"), """
                    {"format": "onsite-export", "version": 227, "submissions": [], "judgements": [], "drafts": [],
                     "entries": [{"kind": "win", "id": "a", "body": {"text": "I slept well"}, "at": 1}]}
                    """));
            visit.button("Preview").click();
            assertThat(outcome).containsText("This export adds 1 win.");
            visit.button("Import this export").click();
            visit.button("Undo the import of Onsite data from laptop.json").click();
            assertThat(outcome).containsText("Undid the import of Onsite data.");
            page.waitForLoadState();

            page.getByLabel("Or paste").fill("Two Sum\tUse a hash map");
            visit.button("Preview").click();
            page.getByLabel("What are you importing?").selectOption("cards");
            assertThat(outcome).containsText("Import 1 card");
            assertThat(outcome).containsText("drops colors and fonts");

            page.getByLabel("Or paste").fill("Company,Role\nLarkspur,Importer");
            visit.button("Preview").click();
            visit.button("Check the columns").click();
            assertThat(page.locator("#preview")).containsText("Add 1 application");
        }
    }
}
