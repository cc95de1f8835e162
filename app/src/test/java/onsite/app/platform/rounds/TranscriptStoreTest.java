package onsite.app.platform.rounds;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.export.ExportArchive;
import onsite.exercise.interview.Level;
import onsite.localmodels.speech.SpeechTranscript;
import onsite.localmodels.speech.TimeRange;
import onsite.localmodels.speech.Utterance;
import onsite.rubrics.Answer;
import onsite.rubrics.AnswerType;
import onsite.rubrics.Exchange;
import onsite.rubrics.Finding;
import onsite.rubrics.Reader;
import onsite.rubrics.Reading;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class TranscriptStoreTest {
    private static final Instant NOW = Instant.parse("2026-12-01T10:00:00Z");
    private static final String WORDS = "Something private.";
    private static final List<TimeRange> TIME = List.of(new TimeRange(0, 900));
    private static final Transcript SAID = new Transcript(
            NOW,
            Transcript.State.DONE,
            TIME,
            new SpeechTranscript(TIME, List.of(new Utterance(TIME.getFirst(), WORDS))),
            TIME,
            List.of(5L));

    @TempDir
    private Path folder;

    private static String export(Store store) throws IOException {
        var out = new ByteArrayOutputStream();
        new ExportArchive(store, store.journal(), (_, _, _) -> Optional.empty()).write(out, NOW);
        return out.toString(StandardCharsets.UTF_8);
    }

    private static Map<String, Integer> load(Store store, String export) throws IOException {
        return new ExportArchive(store, store.journal(), (_, _, _) -> Optional.empty())
                .read(new ByteArrayInputStream(export.getBytes(StandardCharsets.UTF_8)), "export")
                .added();
    }

    @Test
    void aTranscriptTravelsWithAnExportAndSoDoesItsDeletion() throws IOException {
        try (Store here = Store.open(folder.resolve("here.db"));
                Store there = Store.open(folder.resolve("there.db"))) {
            TranscriptStore transcripts = new TranscriptStore(here.journal());
            transcripts.put("round", Transcript.without(NOW, Transcript.State.OPEN), NOW);
            transcripts.put("round", SAID, NOW);
            String before = export(here);
            assertThat(load(there, before)).isEqualTo(Map.of("transcript", 1));
            assertThat(new TranscriptStore(there.journal()).of("round")).containsExactly(SAID);

            transcripts.delete("round", NOW, NOW);
            transcripts.put("round", SAID, NOW); // a transcription that ends too late
            assertThat(load(here, before)).isEmpty();
            load(there, export(here));

            assertThat(transcripts.all()).isEmpty();
            assertThat(export(here) + export(there)).doesNotContain(WORDS);
        }
        assertThat(Files.readString(folder.resolve("here.db"), StandardCharsets.ISO_8859_1))
                .doesNotContain(WORDS);
    }

    private static Reading unread() {
        var answer =
                new Answer(AnswerType.STORY, "A story", "", Map.of(), List.of(new Exchange("Well?", "I typed this.")));
        return Reading.of(List.of(answer.withSpoken(WORDS)), Level.SENIOR);
    }

    private static Reading flagged() {
        Map<String, Finding> findings =
                Map.of("contempt", new Finding(true, WORDS, WORDS), "own", new Finding(true, "I typed", ""));
        return unread().read(Map.of(0, findings), new Reader(Reader.Delivery.CHAT, ""));
    }

    @Test
    void aReadingLosesItsCopyEverywhereAndKeepsItsVote() throws IOException {
        try (Store here = Store.open(folder.resolve("here.db"));
                Store there = Store.open(folder.resolve("there.db"))) {
            ReadingStore readings = new ReadingStore(here.journal());
            readings.put("round/a", unread(), NOW);
            readings.put("round/a", flagged(), NOW);
            readings.put("round/b", unread(), NOW);
            String before = export(here);
            load(there, before);
            here.backups().daily(here, NOW.atZone(ZoneOffset.UTC));

            readings.eraseSpoken("round/a", NOW);
            readings.eraseSpoken("round/b", NOW);
            assertThat(load(here, before)).isEmpty();
            load(there, export(here));

            Reading left = new ReadingStore(there.journal()).find("round/a").orElseThrow();
            assertThat(left.vote()).isPresent().isEqualTo(flagged().vote());
            assertThat(left.assessments().getFirst().finding("own").quote()).isEqualTo("I typed");
            assertThat(export(here) + export(there)).doesNotContain(WORDS);
            assertThat(Files.readString(here.backups().all().getFirst().file(), StandardCharsets.ISO_8859_1))
                    .contains("I typed this.")
                    .doesNotContain(WORDS);
        }
        assertThat(Files.readString(folder.resolve("here.db"), StandardCharsets.ISO_8859_1))
                .doesNotContain(WORDS);
    }
}
