package onsite.app.interview.speech;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import onsite.app.ApiClient;
import onsite.app.PastedReadings;
import onsite.app.RecordedCandidate.MovedClock;
import onsite.app.Server;
import onsite.app.TestContext;
import onsite.app.interview.debrief.PracticeRounds;
import onsite.app.interview.feedback.ScriptedReader;
import onsite.app.interview.room.RoundClient;
import onsite.app.platform.modelclient.ChatServer;
import onsite.app.platform.rounds.Transcript;
import onsite.app.platform.rounds.TranscriptStore;
import onsite.localmodels.speech.SpeechTranscript;
import onsite.localmodels.speech.TimeRange;
import onsite.localmodels.speech.Utterance;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A debrief and the coach may repeat what the microphone picked up.
@Tag("slow")
@Timeout(180)
class TranscriptErasureTest {
    private static final String SPOKEN = "My neighbor Zebulon is in the hospital.";
    private static final String DEBRIEF = "You drifted off to talk about Zebulon.";
    private static final String COACH = "I hope that Zebulon gets well.";
    private static final String QUESTION = "What should I work on?";

    @TempDir
    private Path home;

    private final MovedClock clock = new MovedClock();

    private static String bytes(Path file) throws IOException {
        return Files.readString(file, StandardCharsets.ISO_8859_1);
    }

    /// The database, its log and its backups.
    private List<Path> filesWith(String word) throws IOException {
        List<Path> found = new ArrayList<>();
        try (Stream<Path> files = Files.walk(home)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (bytes(file).contains(word)) {
                    found.add(home.relativize(file));
                }
            }
        }
        return found;
    }

    /// Types a story, and says something aloud after it.
    private Server start() {
        return Server.start(TestContext.of(home, System.err, clock), 0);
    }

    private RoundClient recordedRound(Server server, PracticeRounds rounds) throws Exception {
        var round = new RoundClient(rounds.api(), rounds.post("/mocks/single", Map.of("type", "behavioral")));
        round.press("probe"); // skips the introduction
        clock.pass(Duration.ofMinutes(1));
        round.post("answer", Map.of("text", PracticeRounds.STORY));
        List<TimeRange> time = List.of(new TimeRange(1_000, 4_000));
        var speech = new SpeechTranscript(time, List.of(new Utterance(time.getFirst(), SPOKEN)));
        new TranscriptStore(server.store().journal())
                .put(
                        id(round),
                        new Transcript(clock.instant(), Transcript.State.DONE, time, speech, List.of(), List.of()),
                        clock.instant());
        clock.pass(Duration.ofMinutes(20));
        round.debrief();
        return round;
    }

    private static String id(RoundClient round) {
        return round.address().replace("/interview/session/", "");
    }

    @Test
    void deletingATranscriptErasesTheDebriefAndTheCoachFromEveryFileAndKeepsTheGrade() throws Exception {
        try (var model = new ChatServer();
                Server server = start()) {
            var rounds = new PracticeRounds(new ApiClient(server), clock);
            RoundClient round = recordedRound(server, rounds);
            model.choose(rounds.api(), "tiny");
            model.passCheck();
            model.behave(request -> ChatServer.saying(
                    ScriptedReader.grading("no").saying(DEBRIEF).reply(request.text())));
            rounds.agree(round.address());
            assertThat(model.requests().getLast().text()).contains(SPOKEN);
            model.behave(_ -> ChatServer.saying(COACH));
            assertThat(rounds.tell(round.address(), QUESTION).text()).contains(SPOKEN, DEBRIEF, COACH);
            server.store()
                    .backups()
                    .daily(
                            server.store(),
                            clock.instant().plus(Duration.ofDays(1)).atZone(ZoneOffset.UTC));
            assertThat(filesWith(QUESTION))
                    .as("the database and a backup")
                    .anyMatch(file -> file.getNameCount() > 1)
                    .anyMatch(file -> file.getNameCount() == 1);
            assertThat(filesWith(DEBRIEF)).isNotEmpty();
            int requests = model.requests().size();

            rounds.post("/transcripts/" + id(round) + "/delete", Map.of());

            Document page = rounds.settled(round.address());
            assertThat(page.select("#outcome").text()).isEqualTo("No.");
            assertThat(page.text()).contains(PracticeRounds.STORY, QUESTION).doesNotContain("Zebulon");
            assertThat(model.requests()).as("a second debrief").hasSize(requests);
            assertThat(rounds.api().get("/export.json").body()).doesNotContain("Zebulon");
            assertThat(filesWith("Zebulon")).isEmpty();
        }
    }

    /// The retry's debrief would outlive the transcript.
    @Test
    void aRetryNeverRepeatsWhatWasSaidAloudInTheFirstRound() throws Exception {
        try (Server server = start()) {
            var rounds = new PracticeRounds(new ApiClient(server), clock);
            RoundClient first = recordedRound(server, rounds);
            var chat = new PastedReadings(rounds.api());
            assertThat(chat.request(PracticeRounds.subject(first))).contains(SPOKEN);

            var again = new RoundClient(rounds.api(), rounds.retry(first.address(), PracticeRounds.STORY));
            clock.pass(Duration.ofMinutes(1));
            again.post("answer", Map.of("text", "I rewrote the importer myself."));
            again.debrief();

            assertThat(chat.request(PracticeRounds.subject(again)))
                    .contains(PracticeRounds.STORY, "myself")
                    .doesNotContain(SPOKEN);
        }
    }
}
