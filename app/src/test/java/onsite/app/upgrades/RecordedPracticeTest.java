package onsite.app.upgrades;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.TimeZone;
import java.util.function.UnaryOperator;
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
                softly.assertThat(answers.resolve(file.getFileName())).hasContent(expected.apply(answer(file)));
            }
        }
        softly.assertAll();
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
