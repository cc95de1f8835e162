package onsite.app.upgrades;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import onsite.app.RecordedVersion;
import onsite.app.platform.rounds.DebriefStore;
import onsite.app.platform.rounds.Transcript;
import onsite.app.platform.rounds.TranscriptStore;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.erasure.Erasable;
import onsite.exercise.interview.Grade;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The backup from before an update has the old kinds of entries, which repeat a text in other places.
@Tag("slow")
@Timeout(300)
class OldBackupsTest {
    private static final String ROUND = "n980541snngjd74v2c9xed2vzx";
    private static final String SPOKEN = "Timbuktu";
    private static final String QUESTION = "pasted-01m9dm0g6je4dxwqb8w63kh77h";
    private static final String PASTED = "you cut a feature";

    @TempDir
    private Path temp;

    @ParameterizedTest
    @ValueSource(strings = {SPOKEN, PASTED})
    void erasedWordsLeaveIt(String words) throws Exception {
        var recorded = new RecordedVersion(232);
        Path content = recorded.exercises(temp);
        Path home = recorded.open(RecordedVersion.Source.FOLDER, temp, content);
        addRecording(home);
        try (Store store = RecordedVersion.surroundings(home, content).openStore()) {
            Path backup = store.backups().all().getFirst().file();
            assertThat(has(backup, words)).isTrue();
            var debriefs = new DebriefStore(store.journal());

            if (words.equals(SPOKEN)) {
                new TranscriptStore(store.journal()).delete(ROUND, Instant.EPOCH, RecordedVersion.MORNING.instant());
                debriefs.eraseText("round/" + ROUND, RecordedVersion.MORNING.instant());
            } else {
                assertThat(store.journal()
                                .erasures()
                                .erase(Erasable.Type.QUESTION, QUESTION, RecordedVersion.MORNING.instant()))
                        .isTrue();
            }
            store.finishErasures();

            assertThat(List.of(backup, home.resolve("onsite.db"))).noneMatch(file -> has(file, words));
            assertThat(has(backup, "so I showed her the numbers")).isTrue();
            assertThat(debriefs.find("round/" + ROUND).orElseThrow().countedGrade())
                    .contains(Grade.NO);
        }
    }

    /// The record has none. Its words are only in the round's reading, which quotes them.
    private static void addRecording(Path home) {
        Jdbi.create("jdbc:sqlite:" + home.resolve("onsite.db")).useHandle(handle -> {
            handle.execute(
                    "insert into entries (person, kind, id, body, at) values (1, 'transcript', ?, ?, 1)",
                    ROUND + "/0",
                    TranscriptStore.KIND.write(Transcript.without(Instant.EPOCH, Transcript.State.DONE)));
            handle.execute(
                    "update entries set body = replace(body, 'Last May', ?) where kind = 'reading' and id = ?",
                    SPOKEN,
                    "round/" + ROUND);
        });
    }

    private static boolean has(Path file, String words) {
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1).contains(words);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
