package onsite.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import onsite.app.RecordedCandidate.MovedClock;
import onsite.app.command.CommandContext;
import onsite.app.store.ConversationLog;
import onsite.app.store.ConversationLog.SessionEvent;
import onsite.app.store.EntryKind;
import onsite.app.store.Journal;
import onsite.app.store.PracticeEntry;
import onsite.app.store.SessionId;
import onsite.app.store.SessionLog.Event;
import onsite.app.store.SessionLog.Kind;
import onsite.app.store.SubmissionId;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Two requests that end the same interview at once, as after a double click, count as one.
@Tag("slow")
final class SimultaneousEndTest {
    private static final String DESIGN = """
            components:
              web: {kind: service, machines: 2, calls: [links]}
              links: {kind: database, machines: 2}
            """;

    private static final MovedClock clock = new MovedClock();

    @TempDir
    private static Path home;

    private static Server server;
    private static ApiClient api;
    private static Journal journal;

    @BeforeAll
    static void start() {
        CommandContext usual = ServerTest.surroundings(home, System.err);
        var context = new CommandContext(
                usual.terminal(),
                usual.environment(),
                usual.userHome(),
                usual.content(),
                usual.snapshot(),
                clock,
                usual.features());
        server = Server.start(context, 0);
        api = new ApiClient(server);
        journal = server.store().journal();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    /// Repeated, because ending a review is so quick that the requests don't always overlap.
    @RepeatedTest(10)
    void aCodeReviewEndsOnce() throws Exception {
        ConversationLog log = journal.conversations(EntryKind.CODE_REVIEW);
        String room = post("/reviews/threads?round=", Map.of("language", "java"));
        // Three of five answers earn a vote. The form for an answer would run the program.
        for (int i = 0; i < 3; i++) {
            append(log, room, Map.of("do", "answer", "claim", "merge"));
            post(room + "/next", Map.of("number", String.valueOf(i)));
        }

        assertEndsOnce(log, room, Map.of("number", "3"));
    }

    @Test
    void aSystemDesignInterviewEndsOnce() throws Exception {
        String room = post("/design/url-shortener", Map.of("level", "junior"));
        post(room + "/draw", Map.of("text", DESIGN));
        // A weak interview gets no vote if it ends in its first third.
        clock.pass(Duration.ofMinutes(30));

        assertEndsOnce(journal.conversations(EntryKind.DESIGN_INTERVIEW), room, Map.of());
    }

    private static void assertEndsOnce(ConversationLog log, String room, Map<String, String> form) throws Exception {
        long before = journal.done().newest();
        var barrier = new CyclicBarrier(2);
        Callable<String> end = () -> {
            barrier.await();
            return post(room + "/end", form);
        };
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Future<String> redirect : threads.invokeAll(List.of(end, end))) {
                assertThat(redirect.get()).isEqualTo(room);
            }
        }

        List<SessionEvent> steps = steps(log, room);
        assertThat(steps).filteredOn(step -> step.fields().containsValue("end")).hasSize(1);
        String round = Objects.requireNonNull(steps.getFirst().fields().get("round"));
        List<Event> events = journal.sessions().of(SessionId.of(round).orElseThrow());
        assertThat(events).extracting(Event::kind).containsOnlyOnce(Kind.SCORED, Kind.ENDED);
        assertThat(events).filteredOn(event -> event.body().has("vote")).hasSize(1);
        List<PracticeEntry> practiced = new ArrayList<>();
        journal.done().after(before, added -> added.done().ifPresent(practiced::add));
        assertThat(practiced).filteredOn(entry -> entry.rating().isPresent()).hasSize(1);
    }

    /// Returns the target of the redirect.
    private static String post(String address, Map<String, String> fields) throws Exception {
        HttpResponse<String> response = api.form(address, fields);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(303);
        return response.headers().firstValue("Location").orElseThrow();
    }

    private static SubmissionId id(String room) {
        return SubmissionId.of(room.substring(room.lastIndexOf('/') + 1)).orElseThrow();
    }

    private static List<SessionEvent> steps(ConversationLog log, String room) {
        return log.find(id(room)).orElseThrow().said();
    }

    private static void append(ConversationLog log, String room, Map<String, String> fields) {
        log.say(id(room), steps(log, room).size(), new SessionEvent(fields, clock.instant()));
    }
}
