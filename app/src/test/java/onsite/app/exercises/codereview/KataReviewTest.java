package onsite.app.exercises.codereview;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import onsite.app.ApiClient;
import onsite.app.Server;
import onsite.app.TestContext;
import onsite.app.platform.session.SessionEventLog;
import onsite.app.platform.session.SessionEventLog.StoredSession;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.SubmissionId;
import onsite.coach.session.TimedEvent;
import onsite.codebase.review.ProgramUnderReview;
import onsite.codebase.review.ReviewEvent;
import onsite.exercise.ExerciseId;
import onsite.exercise.Language;
import org.jsoup.Jsoup;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A review of concurrent classes, in which only a fix proves that one can break.
@Tag("slow")
final class KataReviewTest {
    private static final String BROKEN = """
            final class HitCounter {
                private int hits;
                void hit() { hits++; }
                synchronized int total() { return hits; }
            }
            """;
    private static final String RIGHT = BROKEN.replace("void hit", "synchronized void hit");
    private static final SubmissionId ID = SubmissionId.next(Instant.EPOCH, new Random(1));
    private static final String ROUND = "/reviews/threads/" + ID.text();

    @TempDir
    private Path home;

    private void begin(String... programs) {
        List<ReviewEvent> said = new ArrayList<>(List.of(new ReviewEvent.Begin("threads", "")));
        for (String source : programs) {
            var flaw = source.equals(RIGHT) ? ProgramUnderReview.Flaw.NONE : ProgramUnderReview.Flaw.WRONG;
            said.add(new ReviewEvent.Program(new ProgramUnderReview(
                    ExerciseId.of("kata:hit-counter"), "", Language.JAVA, source, flaw, "", "")));
        }
        Instant now = Instant.now();
        try (Store store = Store.open(home.resolve("onsite.db"))) {
            new SessionEventLog<>(store.journal(), ReviewEntries.KIND)
                    .begin(new StoredSession<>(
                            ID,
                            said.stream()
                                    .map(event -> new TimedEvent<>(event, now))
                                    .toList()));
        }
    }

    private static String send(ApiClient api, int number, String move, String field, String value) throws Exception {
        var response = api.form(ROUND + "/" + move, Map.of("number", "" + number, field, value));
        var next = response.headers().firstValue("Location");
        return (next.isPresent() ? api.get(next.get()) : response).body();
    }

    @Test
    void aGuessIsNoCatchButAFixIs() throws Exception {
        begin(BROKEN, BROKEN, RIGHT);
        var context = TestContext.of(home, System.err);
        try (Server server = Server.start(context, 0)) {
            var api = new ApiClient(server.address());

            String guessed = send(api, 0, "answer", "claim", "wrong");
            assertThat(guessed).contains("Right hunch, but no proof");
            assertThat(Jsoup.parse(guessed).select(".evidence")).isNotEmpty();
            send(api, 0, "next", "text", "");

            assertThat(send(api, 1, "repair", "text", BROKEN)).contains("changed the code yet");
            String failed = send(api, 1, "repair", "text", BROKEN.replace("private", "volatile"));
            assertThat(failed)
                    .contains("Your version fails a test.", "volatile int hits")
                    .doesNotContain("Lost update");
            assertThat(Jsoup.parse(failed).select(".evidence")).isEmpty();
            String repaired = send(api, 1, "repair", "text", RIGHT);
            assertThat(repaired).contains("You caught it", "Your fix");
            assertThat(Jsoup.parse(repaired).select(".evidence")).isNotEmpty();
            send(api, 1, "next", "text", "");

            assertThat(send(api, 2, "repair", "text", RIGHT.replace("private", "volatile")))
                    .contains("It was right");
            assertThat(send(api, 2, "next", "text", "")).contains("1 of 3 right", "Your repair changed 1 line.");
        }
    }
}
