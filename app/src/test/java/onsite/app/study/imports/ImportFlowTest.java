package onsite.app.study.imports;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import onsite.app.Ran;
import onsite.app.TestContent;
import onsite.app.platform.cards.CustomCard;
import onsite.app.platform.practice.PracticeSnapshot;
import onsite.app.platform.registry.PracticeEntry;
import onsite.app.platform.registry.PracticeEntryLog;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.export.ExportArchive;
import onsite.app.platform.store.export.ImportLog;
import onsite.app.platform.store.export.ImportReceipt;
import onsite.app.study.historyimport.HistoryReader;
import onsite.app.study.historyimport.SolutionFolder;
import onsite.app.study.importpreview.ImportDialog;
import onsite.app.study.importpreview.ImportPreview;
import onsite.coach.memory.Rating;
import onsite.exercise.ExerciseId;
import onsite.exercise.Slug;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Recognizes the kind of an input, asks about it, and undoes it.
class ImportFlowTest {
    @TempDir
    private Path home;

    private Ran run(String... words) {
        return Ran.of(Map.of("ONSITE_HOME", home.toString()), home, TestContent.FEW, Clock.systemUTC(), _ -> 0, words);
    }

    private String file(String name, String text) throws IOException {
        return Files.writeString(home.resolve(name), text).toString();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        a.txt  | 146\tLRU Cache\tDone¶322\tCoin Change\tTo do | [LIST]
        a.txt  | 1\t2024-03-05                                | [HISTORY]
        a.csv  | Number,Title,Date¶1,Two Sum,2026-03-04       | [HISTORY]
        a.csv  | Company,Problem¶Acme,Two Sum                 | [HISTORY]
        a.txt  | Two Sum\tUse a hash map                      | [CARDS, HISTORY]
        a.txt  | Two Sum\t2026-03-04\tUsed a hash map         | [HISTORY, CARDS]
        a.txt  | Problem\tLast practiced¶Two Sum\t2026-03-04  | [HISTORY, CARDS]
        a.txt  | Implement Trie\t3/4                          | [HISTORY, CARDS]
        a.txt  | Java 8 came out on\t2014-03-18               | [CARDS]
        a.txt  | Why?\tBecause.                               | [CARDS]
        a.txt  | Is TCP ordered?\tYes                         | [CARDS]
        a.csv  | Company,Role¶Acme,SRE                        | [APPLICATIONS]
        -      | Company\tRole¶Acme\tSRE                      | [APPLICATIONS]
        a.csv  | No,Company,Status¶20,Hooli,Accepted          | [APPLICATIONS]
        a.csv  | ID,Job,Status¶1,Tester,Accepted¶2,Cook,Done  | [APPLICATIONS]
        a.csv  | Company,Title,Status¶Hooli,3Sum,Accepted     | [HISTORY]
        a.txt  | Title\tTick¶3Sum\t√¶Two Sum\t                | [HISTORY]
        backup | {"format": "onsite-export"}                  | [EXPORT]
        """)
    void theKindIsRecognizedOrAmbiguous(String name, String text, String expected) throws IOException {
        var in = new BufferedInputStream(
                new ByteArrayInputStream(text.replace('¶', '\n').getBytes(StandardCharsets.UTF_8)));
        assertThat(new ImportInput(in, name, false).candidates(ImportFlowTest::reader))
                .hasToString(expected);
    }

    private static HistoryReader reader() {
        return new HistoryReader(TestContent.all(), _ -> true, ZonedDateTime.parse("2026-06-01T09:00:00Z"));
    }

    @Test
    void aScriptDoesNotTakeProblemsAndDatesForCards() throws IOException {
        String table = file("log.txt", "Two Sum\t2024-03-04\tUsed a hash map\nClimbing Stairs\t2024-03-05\tSlow");
        assertThat(run("import", table).out()).contains("Found 2 problems.", "add --yes");
        assertThat(run("import", table, "--yes").out()).contains("Imported.").doesNotContain("card");
    }

    @Test
    void aScriptDoesNotGuessWhatAColumnOfMarksMeans() throws IOException {
        String table = file("mine.csv", "Title,Tick\nTwo Sum,√\nClimbing Stairs,");

        assertThat(run("import", table, "--yes").out())
                .contains("--answer \"column Tick=ANSWER\"")
                .doesNotContain("Imported.");
        assertThat(run("import", table, "--yes", "--answer", "column Tick=status")
                        .out())
                .contains("Found 1 problem.", "Imported.");
    }

    @Test
    void anUndoKeepsLaterPracticeAndTheRestCanBeImportedAgain() throws IOException {
        String cards = file("cards.txt", "Why?\tBecause.\nHow?\tSo.");
        run("import", cards);
        try (Store store = Store.open(home.resolve("onsite.db"))) {
            var first = new Slug(store.journal()
                    .entries(CustomCard.KIND)
                    .current()
                    .getFirst()
                    .id());
            new PracticeEntryLog(store.journal())
                    .add(PracticeEntry.rated(ExerciseId.card(first), Rating.GOOD, Duration.ZERO, Instant.now()));
        }
        String jobs = file("jobs.csv", "Company,Role,Status\nAcme,SRE,Rejected");
        assertThat(run("import", jobs).out()).contains("add --yes");
        assertThat(run("import", jobs, "--yes").out()).contains("Added 1 application.");
        String list = file("list.txt", "1, 3001");
        run("import", list, "--yes");

        assertThat(run("import", "--undo").out()).isEqualTo("Undid the import of 2 problems.\n");
        assertThat(run("import", "--undo").out()).isEqualTo("Undid the import of 1 application.\n");
        assertThat(run("import", "--undo").out()).contains("2 cards. Kept what you've practiced");
        Ran.assertRefused(run("import", "--undo"), "no import to undo");

        assertThat(run("import", cards).out()).startsWith("Added 1 card.");
        assertThat(run("import", jobs, "--yes").out()).contains("Added 1 application.");
        assertThat(run("import", list, "--yes").out()).contains("Imported.").doesNotContain("already knows");
        assertThat(run("import", list).out()).contains("Nothing is new.");
    }

    @Test
    void anExportIsPreviewedAddedAndUndone() throws IOException {
        String cards = file("cards.txt", "Why?\tBecause.");
        run("import", cards);
        run("import", file("jobs.csv", "Company,Role\nAcme,SRE"), "--yes");
        Path export = home.resolve("mine.json");
        run("export", export.toString());
        home = Files.createDirectory(home.resolve("other"));

        try (Store store = Store.open(home.resolve("onsite.db"));
                var in = Files.newInputStream(export)) {
            ImportPreview preview = new ExportArchive(store, store.journal(), (_, _, _) -> Optional.empty())
                    .open(in, "", Optional.empty(), loaded -> new ExportImport(loaded, "", _ -> false).preview());
            assertThat(preview.summary())
                    .containsExactly(
                            "This export adds 1 application step and 1 card edit.", ImportLog.STAYS_AFTER_UNDO);
        }
        assertThat(run("import", export.toString()).out()).isEqualTo("Added 1 application step and 1 card edit.\n");
        try (Store store = Store.open(home.resolve("onsite.db"))) {
            assertThat(store.journal().imports().current())
                    .extracting(ImportReceipt::titleWithSource)
                    .containsExactly(
                            "Onsite data from mine.json", "1 application from jobs.csv", "1 card from cards.txt");
        }

        assertThat(run("import", "--undo").out()).startsWith("Undid the import of Onsite data.");
        Ran.assertRefused(run("import", "--undo"), "no import to undo");
        assertThat(run("import", cards).out()).startsWith("Added 1 card.");
    }

    @Test
    void aTerminalAsksAndTakesCorrections() {
        var keys = new ByteArrayInputStream("9\n1\nLRU Cache=skip\ny\n".getBytes(StandardCharsets.UTF_8));
        var dialog = new ImportDialog(new PrintStream(OutputStream.nullOutputStream()), Optional.of(keys), Map.of());
        var nothing = new PracticeSnapshot(
                Map.of(), Set.of(), new TreeMap<>(), Map.of(), Map.of(), Map.of(), Map.of(), List.of(), Map.of());
        try (Store store = Store.open(home.resolve("onsite.db"))) {
            var agreed = dialog.confirm(answers ->
                    reader().prepare("2. Two Sum\n146", SolutionFolder.EMPTY, "", answers, store.journal(), nothing));

            assertThat(agreed.orElseThrow().preview().items())
                    .filteredOn(item -> !item.skipped())
                    .extracting(ImportPreview.Item::name)
                    .containsExactly("Two Sum");
        }
    }
}
