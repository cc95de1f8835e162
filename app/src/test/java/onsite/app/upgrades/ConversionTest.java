package onsite.app.upgrades;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import onsite.app.Ran;
import onsite.app.RecordedVersion;
import onsite.app.platform.text.JudgementJson;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A conversion that has shipped writes the same rows for good. Otherwise, two copies of one person's data would
/// disagree if they were converted by different releases.
@Tag("slow")
@Timeout(300)
class ConversionTest {

    /// Processors differ in the last digits of a power.
    private static final MathContext DIGITS = new MathContext(6);

    @TempDir
    private Path temp;

    @ParameterizedTest(name = "format {0}")
    @CsvSource({
        "40, ''",
        "200, kata",
        "223, kata lab",
        "226, integration kata lab sql",
        "227, integration kata lab sql",
        "232, integration kata lab problem sql"
    })
    void theRowsAreAsRecorded(int format, String kindsWithEvidence) throws Exception {
        var recorded = new RecordedVersion(format);
        Path content = recorded.exercises(temp);
        Path home = recorded.open(RecordedVersion.Source.FOLDER, temp, content);

        RecordedVersion.surroundings(home, content).openStore().close();

        Jdbi database = Jdbi.create("jdbc:sqlite:" + home.resolve("onsite.db"));
        assertThat(kindsWithEvidence(database)).isEqualTo(kindsWithEvidence);
        String digests = digests(database);
        Path actual = Files.writeString(Path.of("target", "converted-" + format + ".txt"), digests);
        assertThat(actual)
                .as("If the engine changed, move its old code into the module migrations")
                .hasSameTextualContentAs(recorded.file("converted.txt"));
    }

    private static String kindsWithEvidence(Jdbi database) {
        return column(database, "select judgement from judgements").stream()
                .map(JudgementJson::read)
                .filter(judgement -> judgement.evidence().isPresent())
                .map(judgement -> judgement.exercise().kind())
                .distinct()
                .sorted()
                .collect(Collectors.joining(" "));
    }

    /// A line for each kind of entry: its name, the number of entries, and their digest.
    private static String digests(Jdbi database) {
        Map<String, List<String>> rows = new TreeMap<>();
        for (String kind : column(database, "select distinct kind from entries")) {
            rows.put(kind, column(database, "select body from entries where kind = ? and body is not null", kind));
        }
        rows.put("judgements", column(database, "select judgement from judgements"));
        var lines = new StringBuilder();
        for (var kind : rows.entrySet()) {
            List<String> bodies = kind.getValue();
            String all = bodies.stream().map(ConversionTest::rounded).sorted().collect(Collectors.joining());
            UUID digest = UUID.nameUUIDFromBytes(all.getBytes(StandardCharsets.UTF_8));
            lines.append("%s %d %s\n".formatted(kind.getKey(), bodies.size(), digest));
        }
        return lines.toString();
    }

    private static String rounded(String json) {
        return Pattern.compile("\\d+\\.\\d{7,}")
                .matcher(json)
                .replaceAll(
                        number -> new BigDecimal(number.group()).round(DIGITS).toPlainString());
    }

    private static List<String> column(Jdbi database, String query, Object... values) {
        return database.withHandle(
                handle -> handle.select(query, values).mapTo(String.class).list());
    }

    @Test
    void withoutExercisesNothingIsConverted() throws Exception {
        var recorded = new RecordedVersion(223);
        Path content = recorded.exercises(temp);
        Path home = recorded.open(RecordedVersion.Source.FOLDER, temp, content);
        Jdbi database = Jdbi.create("jdbc:sqlite:" + home.resolve("onsite.db"));
        String before = digests(database);

        Ran ran = RecordedVersion.ran(home, temp.resolve("moved"), "export", "-");

        assertThat(ran.err()).contains("needs its exercises to upgrade your data");
        assertThat(digests(database)).isEqualTo(before);
    }
}
