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
import onsite.app.Debriefs;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.export.ExportArchive;
import onsite.debrief.CoachLine;
import onsite.exercise.interview.Grade;
import onsite.localmodels.speech.SpeechTranscript;
import onsite.localmodels.speech.TimeRange;
import onsite.localmodels.speech.Utterance;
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

    @Test
    void aDebriefAndItsCoachLoseTheirCopiesEverywhereAndKeepTheGrade() throws IOException {
        try (Store here = Store.open(folder.resolve("here.db"));
                Store there = Store.open(folder.resolve("there.db"))) {
            new TranscriptStore(here.journal()).put("a", SAID, NOW);
            var debriefs = new DebriefStore(here.journal());
            debriefs.put("round/a", Debriefs.byFriend(Grade.NO, WORDS), NOW);
            debriefs.put("round/b", Debriefs.byFriend(Grade.YES, "About a typed round."), NOW);
            var typed = new CoachLine(CoachLine.Speaker.CANDIDATE, "I typed this.");
            debriefs.add("round/a", List.of(typed, new CoachLine(CoachLine.Speaker.COACH, WORDS)), NOW);
            String before = export(here);
            load(there, before);
            here.backups().daily(here, NOW.atZone(ZoneOffset.UTC));

            new TranscriptStore(here.journal()).delete("a", NOW, NOW);
            debriefs.eraseText("round/a", NOW);

            assertThat(load(here, before)).isEmpty();
            load(there, export(here));
            var left = new DebriefStore(there.journal());
            assertThat(left.find("round/a").orElseThrow().countedGrade()).contains(Grade.NO);
            assertThat(left.conversation("round/a")).containsExactly(typed);
            assertThat(export(here) + export(there)).doesNotContain(WORDS);
            assertThat(Files.readString(here.backups().all().getFirst().file(), StandardCharsets.ISO_8859_1))
                    .contains("I typed this.", "About a typed round.")
                    .doesNotContain(WORDS);
        }
        assertThat(Files.readString(folder.resolve("here.db"), StandardCharsets.ISO_8859_1))
                .doesNotContain(WORDS);
    }
}
