package onsite.app.platform.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import onsite.app.platform.rounds.ImportedRoundValidator;
import onsite.app.platform.rounds.MockEvent;
import onsite.app.platform.rounds.MockEventLog;
import onsite.app.platform.rounds.RoundPlan;
import onsite.app.platform.store.export.ExportArchive;
import onsite.exercise.Language;
import onsite.exercise.Slug;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SessionArchiveTest {
    private static final Instant NOON = Instant.parse("2026-11-24T12:00:00Z");

    @TempDir
    private Path directory;

    private final SessionId session = SessionId.next(new Random(3));
    private Store full;
    private Store empty;

    @BeforeEach
    void open() {
        full = Store.open(directory.resolve("full.db"));
        empty = Store.open(directory.resolve("empty.db"));

        new MockEventLog(full.journal()).append(session, RoundPlan.single(new Slug("two-sum"), 45), NOON);
        new MockEventLog(full.journal()).append(session, new MockEvent.Notes(0, "ü"), NOON);
        full.journal()
                .drafts()
                .save(
                        new DraftKey.OfRound(session, 0, Language.GO),
                        Draft.Text.of("package x"),
                        Draft.Origin.UNKNOWN,
                        0,
                        List.of(),
                        NOON);
    }

    @AfterEach
    void close() {
        full.close();
        empty.close();
    }

    private static String exported(Store store) throws IOException {
        var out = new ByteArrayOutputStream();
        new ExportArchive(store, store.journal(), ImportedRoundValidator::check).write(out, NOON);
        return out.toString(StandardCharsets.UTF_8);
    }

    private static Map<String, Integer> imported(Store store, String text) throws IOException {
        return new ExportArchive(store, store.journal(), ImportedRoundValidator::check)
                .read(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)), "backup.json")
                .added();
    }

    @Test
    void sessionsGoThroughAFileAndAreAddedOnce() throws Exception {
        String export = exported(full);

        assertThat(imported(empty, export)).isEqualTo(Map.of("session", 2, "drafts", 1));
        assertThat(imported(empty, export)).isEmpty();
        assertThat(exported(empty)).isEqualTo(export);
        assertThat(new MockEventLog(empty.journal()).of(session))
                .isEqualTo(new MockEventLog(full.journal()).of(session));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
                    "kind":"Notes"    | "kind":"Cancelled"   | entries[1] of kind 'session': there is no type "Cancelled"
                    "language" : "go" | "language" : "logo"  | drafts[0]: 'language' must be one of java, python, go, cpp, javascript, typescript, sql, not "logo"
                    "place" : "       | "place" : "../       | drafts[0]: '..' is not
                    /0"               | /0/1"                | drafts[0]: For input string: "0/1"
                    "body":{          | "body":7,"x":{       | entries[0] of kind 'session'
                    "number":1        | "number":99          | entries[0] of kind 'session': the 'body' doesn't describe a round
                    "minutes":45      | "minutes":-45        | entries[0] of kind 'session': the 'body' doesn't describe a round
                    """)
    void aDamagedFileChangesNothing(String right, String wrong, String sentence) throws Exception {
        String damaged = replacedFirst(exported(full), right, wrong);

        assertThatThrownBy(() -> imported(empty, damaged))
                .isInstanceOf(StoreException.class)
                .hasMessageContaining(sentence);
        assertThat(new MockEventLog(empty.journal()).of(session)).isEmpty();
    }

    private static String replacedFirst(String text, String right, String wrong) {
        assertThat(text).contains(right);
        return text.replaceFirst(Pattern.quote(right), Matcher.quoteReplacement(wrong));
    }
}
