package onsite.app.upgrades;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TimeZone;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.RecordedPractice;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Nobody loses history: this version answers for a [RecordedPractice] what the version that stored
/// it did.
///
/// If you changed an answer on purpose, such as a page's text, run the `main` of
/// [PracticeRecording] with the word `answers`, and check the difference before you commit it.
@Tag("slow")
class RecordedPracticeTest {
    private static final int POINT_TABLE_LINES = 11;
    private static final TimeZone ZONE = TimeZone.getDefault();

    @TempDir
    private Path temp;

    @BeforeAll
    static void beginDaysAsRecorded() {
        TimeZone.setDefault(TimeZone.getTimeZone(RecordedPractice.ZONE));
    }

    @AfterAll
    static void restoreTheZone() {
        TimeZone.setDefault(ZONE);
    }

    @Test
    void aRecordedDataFolderGivesTheSameAnswers() throws Exception {
        assertAnswers(recorded(), recorded -> recorded);
    }

    @Test
    void aRecordedExportGivesTheSameAnswers() throws Exception {
        Path export = temp.resolve("export.json");
        RecordedPractice.unpack("export.json.gz", export);

        assertAnswers(imported(export), RecordedPracticeTest::withNewDrafts);
    }

    @Test
    void anExportOfTheRecordedDataFolderGivesTheSameAnswers() throws Exception {
        Path export = temp.resolve("export.json");
        RecordedPractice.run(recorded(), "export", export.toString());

        assertAnswers(imported(export), RecordedPracticeTest::withNewDrafts);
    }

    private Path recorded() throws IOException {
        Path home = Files.createDirectory(temp.resolve("recorded"));
        RecordedPractice.unpack("onsite.db.gz", home.resolve("onsite.db"));
        return home;
    }

    private Path imported(Path export) throws IOException {
        Path home = Files.createDirectory(temp.resolve("imported"));
        RecordedPractice.run(home, "import", export.toString());
        return home;
    }

    /// An import counts the versions of drafts anew, and doesn't know which page wrote them.
    private static String withNewDrafts(String answers) {
        return answers.replace("\"version\" : 2", "\"version\" : 1")
                .replace("\"writer\" : \"page\"", "\"writer\" : \"v1\"")
                .replace("\"edit\" : 2", "\"edit\" : 0");
    }

    private void assertAnswers(Path home, UnaryOperator<String> expected) throws Exception {
        Path answers = temp.resolve("answers");
        RecordedPractice.answer(home, answers);

        var softly = new SoftAssertions();
        try (var files = Files.newDirectoryStream(RecordedPractice.ANSWERS)) {
            for (Path file : files) {
                Path now = answers.resolve(file.getFileName());
                if (file.endsWith("pages.txt")) {
                    checkPages(softly, pages(expected.apply(answer(file))), pages(Files.readString(now)));
                } else {
                    softly.assertThat(now).hasContent(expected.apply(answer(file)));
                }
            }
        }
        softly.assertAll();
    }

    /// The lines of each page, by its address.
    private static Map<String, List<String>> pages(String text) {
        return Stream.of(text.split("(?m)^=== "))
                .skip(1)
                .map(page -> page.strip().lines().toList())
                .collect(Collectors.toMap(List::getFirst, Function.identity(), (first, _) -> first));
    }

    /// The pages about mock rounds were redesigned since the record. Every other one must be the same.
    private static void checkPages(
            SoftAssertions softly, Map<String, List<String>> then, Map<String, List<String>> now) {
        softly.assertThat(now.keySet()).isEqualTo(then.keySet());
        then.forEach((address, lines) -> {
            List<String> shown = now.getOrDefault(address, List.of());
            if (address.startsWith("/interviewer/")) {
                // A friend's page for a loop is gone. What they said there is in the round's debrief.
                softly.assertThat(now.values()).anyMatch(page -> page.contains("Yes, you may."));
            } else if (lines.contains("Would they hire you?")) {
                softly.assertThat(shown).as(address).contains("What Onsite measured");
            } else if (lines.contains("Look back")) {
                checkDebrief(softly, lines, shown);
            } else if (address.matches("/(progress|mocks.*|interview/two-sum|submissions)")) {
                softly.assertThat(shown).as(address).containsSubsequence(kept(lines));

            } else {
                softly.assertThat(shown).as(address).containsExactlyElementsOf(lines);
            }
        });
    }

    /// Without the rubric, the table of points, the friend's note and link, and the state of a round that waited for a
    /// guess. A loop now has each round's vote without its total.
    private static List<String> kept(List<String> lines) {
        List<String> kept = new ArrayList<>(
                lines.stream().takeWhile(line -> !line.equals("Rubric")).toList());
        int friend = kept.indexOf("Let a friend interview you");
        if (friend >= 0) {
            kept.subList(friend, kept.indexOf("Open") + 1).clear();
        }
        int table = kept.indexOf("What earns points");
        if (table >= 0) {
            kept.subList(table, table + POINT_TABLE_LINES).clear();
        }

        kept.removeIf(line -> line.matches("Ended|Your interviewer: .*|Onsite can't grade your words by itself.*"));
        kept.replaceAll(line -> line.replace("18 of 20: Yes", "Yes").replace("9 of 20: No", "No, for the code alone"));
        int incident = kept.indexOf("Incident");
        if (incident >= 0) {
            kept.set(incident + 1, "20–35 min"); // a live drill takes longer than the conversation did
        }
        return kept;
    }

    /// Its grade, its advice, and every row of points with its reason.
    private static void checkDebrief(SoftAssertions softly, List<String> lines, List<String> shown) {
        String text = String.join(" ", shown);
        List<String> expected =
                new ArrayList<>(lines.subList(lines.indexOf("What to work on"), lines.indexOf("Up next")));
        expected.removeIf(line -> line.startsWith("A model can notice"));
        softly.assertThat(text)
                .containsSubsequence(expected.stream()
                        .filter(line -> !line.equals("Interviewer"))
                        .toList());
        for (int i = 0; i < lines.size(); i++) {
            Matcher total = Pattern.compile("(\\d+ of 20): (.*)").matcher(lines.get(i));
            if (total.matches()) {
                softly.assertThat(shown).containsSequence("Points", total.group(1));
                softly.assertThat(shown.subList(0, 5))
                        .anyMatch(line -> line.equals(total.group(2) + ".")
                                || line.endsWith(
                                        " a " + total.group(2).toLowerCase(Locale.ROOT) + ", for the code alone."));
            } else if (lines.get(i).matches("\\d+ of \\d+")) {
                softly.assertThat(shown).containsSequence(lines.get(i), lines.get(i + 1));
            }
        }
    }

    private static String answer(Path file) throws IOException {
        String text = Files.readString(file);
        if (!file.toString().endsWith(".json")) {
            return text.replace("Time per test\n", ""); // the heading of a chart that pages no longer have
        }
        JsonNode json = new ObjectMapper().readTree(text);
        return KeptFactsTest.without(KeptFactsTest.DROPPED, json).toPrettyString() + "\n";
    }
}
