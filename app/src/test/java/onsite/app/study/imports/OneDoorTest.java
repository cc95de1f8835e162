package onsite.app.study.imports;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import onsite.app.Ran;
import onsite.app.TestContent;
import onsite.app.platform.cards.CustomCard;
import onsite.app.platform.registry.PersonalList;
import onsite.app.platform.store.JournalEntry;
import onsite.app.platform.store.Store;
import onsite.app.study.historyimport.HistoryReader;
import onsite.app.study.historyimport.ProblemListReader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Import takes anything, shows how it read it, and takes corrections before it stores anything.
class OneDoorTest {
    private static final String TRACKER = """
            Problem,Status
            Two Sum,Solved
            Climbing Stairs,To do
            Some notes about the week,Solved
            """;

    @TempDir
    private Path home;

    private Ran bring(String name, String text, String... options) throws IOException {
        String file = Files.writeString(home.resolve(name), text).toString();
        return run(Stream.concat(Stream.of("import", file), Stream.of(options)).toArray(String[]::new));
    }

    private Ran run(String... words) {
        return Ran.of(Map.of("ONSITE_HOME", home.toString()), home, TestContent.FEW, Clock.systemUTC(), _ -> 0, words);
    }

    private List<PersonalList> lists() {
        try (Store store = Store.open(home.resolve("onsite.db"))) {
            return store.journal().entries(PersonalList.KIND).current().stream()
                    .map(JournalEntry::body)
                    .toList();
        }
    }

    private static HistoryReader reader() {
        return new HistoryReader(TestContent.all(), _ -> true, ZonedDateTime.parse("2026-06-01T09:00:00Z"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        a.csv | Title,Frequency¶Two Sum,90%¶Coin Change,12%                              | [LIST]
        a.md  | - [x] Two Sum¶- [ ] Coin Change                                          | [LIST]
        a.md  | - [x] Two Sum¶- [x] Coin Change                                          | [HISTORY]
        a.md  | graph¶200. Number of Islands¶133. Clone Graph                            | [HISTORY]
        -     | Design Twitter                                                           | [HISTORY]
        -     | flowchart LR¶Alice --> API --> DB[(Orders)]                              | [DRAWING]
        a.json| {"type": "excalidraw", "elements": []}                                   | [DRAWING]
        a.xml | <mxfile><diagram/></mxfile>                                              | [DRAWING]
        a.txt | Your Name¶Work Experience¶- Cut the build time in half¶EDUCATION¶College | [RESUME]
        -     | Return the sum of nums.¶Input: nums = [1, 2]¶Output: 3                   | [QUESTION]
        -     | Tell me about a time you missed a deadline.                              | [QUESTION]
        -     | <p><b>Input:</b> nums = [1]</p>¶<p><b>Output:</b> 1</p>                  | [QUESTION]
        -     | Rota¶=====¶Given the shifts¶work out who¶is free¶like so¶and so on       | [HISTORY, QUESTION]
        -     | 1-12                                                                     | [HISTORY, LIST]
        a.csv | company_name,job_title,status¶Acme,Cook,planned                          | [APPLICATIONS]
        a.csv | What does TCP guarantee?,Order¶What does UDP guarantee?,Nothing          | [CARDS]
        a.csv | ID,Topic,Question,Answer¶1,Networks,Why TCP,Order                        | [CARDS]
        """)
    void everyKindIsRecognized(String name, String text, String expected) throws IOException {
        var in = new ByteArrayInputStream(text.replace('¶', '\n').getBytes(StandardCharsets.UTF_8));

        assertThat(ImportInput.open(in, name, "", _ -> {}).candidates(OneDoorTest::reader))
                .hasToString(expected);
    }

    @Test
    void aListAndItsMarksAreOneImportWithOneUndo() throws IOException {
        assertThat(bring("from-my-recruiter.csv", TRACKER).out()).contains("add --yes");
        assertThat(lists()).isEmpty();

        assertThat(bring("from-my-recruiter.csv", TRACKER, "--yes", "--answer", "line 4=skip")
                        .out())
                .contains("Imported a list and 1 solved problem.");
        assertThat(lists()).singleElement().satisfies(list -> {
            assertThat(list.name()).isEqualTo("From my recruiter");
            assertThat(list.problems()).containsExactly("two-sum", "climbing-stairs");
        });
        assertThat(run("import", "--undo").out()).isEqualTo("Undid the import of a list and 1 solved problem.\n");
        assertThat(lists()).isEmpty();

        assertThat(run("import", "--erase", "--yes").out()).startsWith("Erased");
        run("export", home.resolve("all.json").toString());
        assertThat(home.resolve("all.json")).content().doesNotContain("From my recruiter", "two-sum");
    }

    @Test
    void aTrackerWithNewMarksAddsNoSecondList() throws IOException {
        bring("tracker.csv", TRACKER, "--yes");

        assertThat(bring("tracker.csv", TRACKER.replace("To do", "Solved"), "--yes", "--as", "list")
                        .out())
                .contains("You already have this list", "Imported 1 solved problem.");
        assertThat(lists()).hasSize(1);
    }

    @Test
    void aCorrectedRowKeepsItsMarkAndStaysCorrectedInTheSavedList() throws IOException {
        String out = bring(
                        "a.csv",
                        TRACKER,
                        "--yes",
                        "--answer",
                        "line 2=3Sum",
                        "--answer",
                        "line 3=146",
                        "--answer",
                        "line 4=skip")
                .out();

        assertThat(out).contains("line 2)", "1 solved problem").doesNotContain("Two Sum (", "LRU Cache (");
        PersonalList list = lists().getFirst();
        assertThat(list.problems()).containsExactly("three-sum", "lru-cache");
        assertThat(new ProblemListReader(TestContent.all())
                        .read(list.text())
                        .toList("Again", "", Optional.empty())
                        .problems())
                .isEqualTo(list.problems());
    }

    @Test
    void aCatalogWithoutMarksIsNeverTakenAsSolvedWithoutAsking() throws IOException {
        String catalog = IntStream.rangeClosed(3001, 3012)
                .mapToObj(number -> number + ",Problem " + number + "," + number % 3)
                .collect(Collectors.joining("\n", "id,title,dislikes\n", ""));

        assertThat(bring("a.csv", catalog).err()).contains("It could also be --as list.");
        assertThat(bring("a.csv", catalog, "--as", "list", "--answer", "column dislikes=ignore")
                        .out())
                .contains("12 problems, with none marked as solved.");
    }

    @Test
    void aRowCanBeCorrectedToAProblemThatOnsiteLacks() throws IOException {
        bring("a.md", "- [x] Two Sum\n- [ ] Subsets", "--yes", "--answer", "line 2=3077");

        assertThat(lists().getFirst().problems()).containsExactly("two-sum");
        assertThat(lists().getFirst().missing()).singleElement().asString().contains("3077");
    }

    @Test
    void aRowOfAListCanBeCheckedOrUnchecked() throws IOException {
        String out = bring("a.csv", TRACKER, "--answer", "solved 2=no", "--answer", "solved 3=yes")
                .out();

        assertThat(out).contains("Climbing Stairs (").doesNotContain("Two Sum (");
    }

    @Test
    void aLineThatWasLeftOutCanBeNamed() throws IOException {
        String text = "Two Sum\nthat tricky one";
        assertThat(bring("a.txt", text).out()).contains("Found 1 problem");

        assertThat(bring("a.txt", text, "--answer", "line 2=Climbing Stairs").out())
                .contains("Found 2 problems.", "Climbing Stairs (line 2)")
                .doesNotContain("Left out");
        assertThat(bring("a.txt", text, "--answer", "line 1=no such title").out())
                .contains("Two Sum (line 1)", "These answers don't fit any question:");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        Day,Practice¶1,leetcode.com/problems/two-sum leetcode.com/problems/3sum¶2,leetcode.com/problems/subsets¶3,Review | 3
        Problem,Category¶Two Sum: leetcode.com/problems/two-sum,Subsets¶3Sum: leetcode.com/problems/3sum,Subsets¶Single Number,Subsets | 3
        Problem,Time Complexity,Hints Used¶Two Sum,n,Yes¶3Sum,n,No¶Single Number,1,No                                    | 3
        Problem,Status¶Two Sum,✅ Solved¶3Sum,✅ Solved | 2
        Qno,Name¶1,Two Sum¶15,¶136,Single Number                                                                         | 3
        Name,Date¶1411. Ways to Paint N × 3 Grid,2026-01-02¶2654. Make All Elements Equal to 1,2026-01-02¶Two Sum,2026-01-02 | 3
        """)
    void aTrackerIsReadWithoutNeedlessQuestions(String text, int problems) throws IOException {
        assertThat(bring("a.csv", text.replace('¶', '\n')).out()).contains("Found " + problems + " problems.");
    }

    @Test
    void aCardsColumnsAreReadByTheirNamesOrAsTold() throws IOException {
        assertThat(bring("a.csv", "My cards,,\n\nID,Question,Answer\n7,Why TCP,Order")
                        .out())
                .contains("Skipped \"My cards\": it's above the column names");
        bring("a.md", "| Question | Answer |\n|---|---|\n| Why DNS | Names |");
        bring(
                "b.txt",
                "Nothing\tWhy UDP",
                "--as",
                "cards",
                "--answer",
                "column 1=answer",
                "--answer",
                "column 2=question");

        try (Store store = Store.open(home.resolve("onsite.db"))) {
            assertThat(store.journal().entries(CustomCard.KIND).current())
                    .extracting(
                            card -> card.body().question() + " / " + card.body().answer())
                    .containsExactlyInAnyOrder("Why TCP / Order", "Why DNS / Names", "Why UDP / Nothing");
        }
    }

    @Test
    void aDrawingsBoxesAreListedAndCanBeCorrected() throws IOException {
        String drawing = "flowchart LR\nAlice --> Orders --> Ledger\nOrders --> Legend";
        assertThat(bring("a.mmd", drawing).err())
                .contains("guess about Alice, Orders, Ledger and Legend.", "box Alice=client", "box Ledger=service");

        Ran ran = bring(
                "a.mmd",
                drawing,
                "--answer",
                "box Ledger=database",
                "--answer",
                "box Legend=skip",
                "--answer",
                "box Alice=scheduler");

        assertThat(ran.out())
                .containsPattern("Ledger:\\s+kind: database")
                .containsPattern("Alice:\\s+kind: scheduler")
                .doesNotContain("Legend");
    }
}
