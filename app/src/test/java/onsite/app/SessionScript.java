package onsite.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.RecordedCandidate.MovedClock;
import onsite.app.exercises.assisted.AssistedEntries;
import onsite.app.exercises.codereview.ChangeSessionType;
import onsite.app.exercises.systemdesign.DesignEntries;
import onsite.app.platform.lifecycle.SessionEventLog;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.JournalEntryKind;
import onsite.app.platform.store.SubmissionId;
import onsite.coach.session.TimedEvent;
import onsite.codebase.assisted.round.AssistedEvent;
import onsite.exercise.ExerciseId;

/// How [SessionContractTest] goes through one type of timed session, on its cheapest exercise.
@SuppressWarnings("ImmutableEnumChecker") // its maps and entry kinds never change
public enum SessionScript {
    CODE_REVIEW("reviews:changes", ChangeSessionType.KIND, Map.of("language", "java"), "Approved") {
        // Two reviews earn a vote.
        @Override
        public void work(Candidate candidate, String room) throws Exception {
            for (int i = 0; i < 2; i++) {
                candidate.post(new Form(room + "/submit", Map.of("number", String.valueOf(i))));
            }
        }

        @Override
        public Form lastForm(Candidate candidate, String room) {
            return new Form(room + "/end", Map.of());
        }

        @Override
        public String solution() {
            return "What only looks wrong";
        }
    },

    SYSTEM_DESIGN("design:url-shortener", DesignEntries.KIND, Map.of("level", "junior"), "Done designing") {
        @Override
        public void work(Candidate candidate, String room) throws Exception {
            candidate.post(new Form(room + "/go", Map.of("step", "estimate")));
            candidate.post(new Form(room + "/draw", Map.of("text", """
                    components:
                      web: {kind: service, machines: 2, calls: [links]}
                      links: {kind: database, machines: 2}
                    """)));
            candidate.clock().pass(LONG_ENOUGH);
        }

        @Override
        public Form lastForm(Candidate candidate, String room) {
            return new Form(room + "/end", Map.of());
        }

        @Override
        public String solution() {
            return "A design that holds up";
        }
    },

    ASSISTED("assisted:payouts", AssistedEntries.KIND, Map.of(), "Explain the code at line 7") {
        @Override
        public void work(Candidate candidate, String room) throws Exception {
            candidate.post(new Form(room + "/ask", Map.of("button", "explain", "file", "Payouts.java", "cursor", "7")));
            candidate.clock().pass(LONG_ENOUGH);
        }

        // No round changes the code, so only the first one runs the hidden tests.
        @Override
        public Form lastForm(Candidate candidate, String room) throws Exception {
            var replay = new Form(room + "/replay", Map.of());
            candidate.post(new Form(room + "/stop", Map.of()));
            if (hiddenTestResults.isEmpty()) {
                candidate.post(replay);
                hiddenTestResults =
                        Optional.of((AssistedEvent) events(candidate, room).getLast());
            } else {
                append(candidate, room, AssistedEntries.KIND, hiddenTestResults.get());
            }
            candidate.post(new Form(room + "/answer", Map.of()));
            return replay;
        }

        @Override
        public String endEvent() {
            return "Scored";
        }

        @Override
        public String solution() {
            return "Reference solution";
        }
    };

    /// A weak session gets no vote if it ends in its first third.
    private static final Duration LONG_ENOUGH = Duration.ofMinutes(30);

    private static Optional<AssistedEvent> hiddenTestResults = Optional.empty();

    public record Form(String address, Map<String, String> fields) {}

    public record Candidate(Server server, MovedClock clock) {
        public ApiClient api() {
            return new ApiClient(server);
        }

        public Journal journal() {
            return server.store().journal();
        }

        public String get(String address) throws Exception {
            HttpResponse<String> response = api().get(address);
            assertThat(response.statusCode()).as(address).isEqualTo(200);
            return response.body();
        }

        /// Returns the target of the redirect.
        public String post(Form form) throws Exception {
            HttpResponse<String> response = api().form(form.address(), form.fields());
            assertThat(response.statusCode())
                    .as("%s: %s", form, response.body())
                    .isEqualTo(303);
            return response.headers().firstValue("Location").orElseThrow();
        }
    }

    private final String exercise;
    private final JournalEntryKind<?> log;
    private final Map<String, String> startForm;
    private final String traceOfWork;

    /// @param traceOfWork text that the room only shows after [#work]
    SessionScript(String exercise, JournalEntryKind<?> log, Map<String, String> startForm, String traceOfWork) {
        this.exercise = exercise;
        this.log = log;
        this.startForm = startForm;
        this.traceOfWork = traceOfWork;
    }

    /// Starts a session as a mock round of its own, and returns its URL.
    public String start(Candidate candidate) throws Exception {
        return candidate.post(new Form(startPage() + "?round=", startForm));
    }

    /// Does enough to earn a vote.
    public abstract void work(Candidate candidate, String room) throws Exception;

    /// Takes the steps that must come before the end, and returns the form that ends the session.
    public abstract Form lastForm(Candidate candidate, String room) throws Exception;

    /// Text of the debrief that belongs to the solution.
    public abstract String solution();

    /// The stored name of the event that ends the session.
    public String endEvent() {
        return "End";
    }

    public ExerciseId exercise() {
        return ExerciseId.of(exercise);
    }

    public String startPage() {
        return ExerciseRegistry.address(exercise());
    }

    public String traceOfWork() {
        return traceOfWork;
    }

    /// A session's stored events.
    public List<?> events(Candidate candidate, String room) {
        return new SessionEventLog<>(candidate.journal(), log)
                .find(id(room)).orElseThrow().events().stream()
                        .map(TimedEvent::event)
                        .toList();
    }

    static <V> void append(Candidate candidate, String room, JournalEntryKind<V> kind, V event) {
        new SessionEventLog<>(candidate.journal(), kind)
                .append(id(room), new TimedEvent<>(event, candidate.clock().instant()));
    }

    private static SubmissionId id(String room) {
        return SubmissionId.of(room.substring(room.lastIndexOf('/') + 1)).orElseThrow();
    }
}
