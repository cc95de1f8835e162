package onsite.app.platform.lifecycle;

import static onsite.app.ApiClient.body;
import static onsite.app.ApiClient.json;
import static onsite.app.toy.ToyType.GREETING;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import onsite.app.ApiClient;
import onsite.app.FeatureRegistry;
import onsite.app.RecordedPractice;
import onsite.app.RootCommand;
import onsite.app.Server;
import onsite.app.TestContent;
import onsite.app.TestContext;
import onsite.app.interview.mock.MockSessionService;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.context.Feature;
import onsite.app.platform.practice.PracticeHistory;
import onsite.app.platform.registry.PracticeEntry;
import onsite.app.platform.registry.PracticeEntryLog;
import onsite.app.platform.rounds.FirstSight;
import onsite.app.platform.rounds.MockEventLog;
import onsite.app.platform.rounds.MockRoundHistory;
import onsite.app.platform.rounds.RoundPlan;
import onsite.app.platform.rounds.RoundResults;
import onsite.app.platform.rounds.RoundScorer;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.SubmissionId;
import onsite.app.platform.text.Terminal;
import onsite.app.toy.ToyType;
import onsite.catalog.snapshot.LoadedContent;
import onsite.coach.memory.Rating;
import onsite.coach.memory.StudyDay;
import onsite.coach.mock.LoopRequest;
import onsite.coach.mock.MockLoop;
import onsite.coach.mock.MockLoop.LoopRound;
import onsite.coach.mock.MockLoop.RoundExercise;
import onsite.coach.mock.MockLoopGenerator;
import onsite.exercise.Language;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;
import onsite.exercise.interview.Level;
import org.jsoup.Jsoup;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A kind of exercise that Onsite doesn't have: people solve `toy:greeting` with code that says hello.
/// It consists of a content folder, the package [onsite.app.toy], and a line in the list of features.
@Tag("slow")
@Timeout(120)
class AnotherKindTest {
    private static final String HELLO = "print('hello')";

    @TempDir
    private static Path home;

    private static SubmissionId interrupted;
    private static CommandContext context;
    private static Server server;
    private static ApiClient api;

    @BeforeAll
    static void start() throws IOException {
        Path content = home.resolve("content");
        try (Stream<Path> files = Files.walk(RecordedPractice.CONTENT)) {
            for (Path file : files.toList()) {
                Files.copy(file, content.resolve(RecordedPractice.CONTENT.relativize(file)));
            }
        }
        ToyType.writeGreeting(content);
        interrupted = SubmissionId.next(Instant.now(), new Random(1));
        try (Store store = store()) {
            var submission = new Submission(
                    GREETING,
                    Language.PYTHON,
                    Submission.of(GREETING.slug(), Language.PYTHON, "print('hey')")
                            .files(),
                    Optional.empty());
            store.submissions().accept(PersonId.LOCAL, interrupted, submission, new TestScope.All(), Instant.now());
        }
        CommandContext usual = TestContext.of(home, System.err);
        context = new CommandContext(
                usual.terminal(),
                usual.environment(),
                usual.userHome(),
                content,
                Optional.of(TestContent.snapshotOf(content)),
                usual.clock(),
                Stream.concat(FeatureRegistry.ALL.stream(), Stream.of(new ExerciseTypeFeature<>(new ToyType())))
                        .toList());
        server = Server.start(context, 0);
        api = new ApiClient(server.address());
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static Store store() {
        return Store.open(home.resolve("onsite.db"));
    }

    /// What was done about the greeting.
    private static Collection<PracticeEntry> greetings(Store store) {
        context.practice(context.loadContent(), store.journal()).now();
        Map<String, PracticeEntry> done = new TreeMap<>();
        new PracticeEntryLog(store.journal())
                .after(
                        0,
                        added -> added.done()
                                .filter(each -> each.exercise().equals(GREETING))
                                .ifPresent(each -> done.put(added.cause(), each)));
        return done.values();
    }

    @Test
    void oneRecordGivesItTheEditor() throws Exception {
        String id = json(api.post("/api/v1/submissions", body("toy:greeting", "python", HELLO)))
                .get("id")
                .textValue();

        assertThat(api.get("/toy/greeting").body())
                .contains("workbench.js", "Greet the interviewer.", "# Be polite.", "Versions")
                .contains("The test passed.", "href=\"/submissions/" + id);
    }

    @Test
    void itsSubmissionsAreJudgedShownAndRemembered() throws Exception {
        JsonNode verdict = json(api.post("/api/v1/submissions", body("toy:greeting", "python", HELLO)));

        assertThat(verdict.get("verdict").textValue()).isEqualTo("AC");
        assertThat(verdict.get("problem").textValue()).isEqualTo("toy:greeting");
        String id = verdict.get("id").textValue();
        assertThat(api.get("/submissions").body()).contains("Say hello", "/submissions/" + id);
        assertThat(api.get("/toy/greeting/submissions/" + id).body())
                .contains("Say hello", "Accepted", "/toy/greeting");
        try (Store store = store()) {
            Collection<PracticeEntry> done = greetings(store);
            assertThat(done).extracting(PracticeEntry::cause).contains(id);
            assertThat(done).extracting(PracticeEntry::rating).contains(Optional.of(Rating.GOOD));
        }
    }

    @Test
    void itIsListedFoundAndShown() throws Exception {
        assertThat(api.get("/practice").body()).contains("Toys", "/practice/toy");
        assertThat(api.get("/problems").body()).as("its tab").contains("/practice/toy");
        assertThat(api.get("/practice/toy").body()).contains("Say hello", "/toy/greeting");
        assertThat(api.get("/search?q=good+manners").body()).contains("/toy/greeting");
        assertThat(api.get("/toy/greeting").body()).contains("Greet the interviewer.");
        ApiClient.assertProblem(api.get("/toy/greting"), 404, "did you mean greeting?");
    }

    @Test
    void itIsPlannedAndCountsAsPractice() throws Exception {
        api.post("/api/v1/submissions", body("toy:greeting", "python", "print('hey')"));
        String date =
                StudyDay.of(Instant.now(), ZoneId.systemDefault()).plusWeeks(8).toString();
        api.form("/plan", Map.of("date", date, "hours", "2", "level", "senior"));

        assertThat(api.get("/today").body()).contains("Say hello", "/toy/greeting");
        assertThat(api.get("/plan").body()).contains("Say hello", "/toy/greeting");

        api.post("/api/v1/submissions", body("toy:greeting", "python", "print('hello')"));
        assertThat(api.get("/progress").body()).contains("Only practice so far");
    }

    @Test
    void aMockRoundAsksIt() throws Exception {
        LoadedContent content = context.loadContent();
        try (Store store = store()) {
            PracticeHistory practice = context.practice(content, store.journal());
            var company = content.interview().companies().values().iterator().next();
            MockLoop loop = MockLoopGenerator.draw(
                    new LoopRequest(company, Level.SENIOR, true, 1),
                    List.of(practice.exercises().find(GREETING).orElseThrow()),
                    List.of(),
                    _ -> false);
            assertThat(loop.rounds())
                    .flatExtracting(LoopRound::exercises)
                    .extracting(RoundExercise::exercise)
                    .containsExactly(GREETING);
            var sessions = new MockSessionService(
                    store.journal(),
                    new FirstSight(
                            store.journal(),
                            new MockRoundHistory(new MockEventLog(store.journal())),
                            new RoundResults(
                                    store.journal(),
                                    new RoundScorer(
                                            store.journal(),
                                            content.catalog(),
                                            List::of,
                                            _ -> Optional.empty(),
                                            Feature.roundKinds(FeatureRegistry.ALL)::measure),
                                    context.clock())),
                    Clock.offset(context.clock(), Duration.ofMinutes(-45)),
                    new Random(2),
                    _ -> OptionalDouble.empty());
            String session = "/interview/session/"
                    + sessions.begin(RoundPlan.of(
                            sessions.begin(loop, company.name()), loop.rounds().getFirst()));

            assertThat(api.get(session).body()).contains("Greet the interviewer.", "id=\"talk-log\"", "/toy/greeting");
            api.form(session + "/notes", Map.of("item", "0", "text", "hello"));
            api.form(session + "/end", Map.of());
            String friend = session.replace("/interview/session/", "/read/round/") + "/friend";
            String version =
                    Jsoup.parse(api.get(friend).body()).select("[name=version]").val();
            api.form(friend, Map.of("grade", "yes", "version", version));

            assertThat(greetings(store))
                    .filteredOn(done -> !done.isSubmission())
                    .extracting(PracticeEntry::rating)
                    .containsExactly(Optional.of(Rating.GOOD));
            assertThat(Jsoup.parse(api.get(session).body()).select("#author").text())
                    .isEqualTo("Graded by a friend.");
        }
    }

    @Test
    void commandsKnowItAndAnExportKeepsIt(@TempDir Path other) throws Exception {
        api.post("/api/v1/submissions", body("toy:greeting", "python", HELLO));
        Path export = other.resolve("export.json");

        assertThat(run(other, "problems", "good", "manners")).contains("toy:greeting ");
        assertThat(run(other, "plan", "--weeks", "8", "--hours", "2", "--json")).contains("\"toy:greeting\"");
        run(home, "export", export.toString());
        run(other, "import", export.toString());
        try (Store store = Store.open(other.resolve("onsite.db"))) {
            var practice = context.practice(context.loadContent(), store.journal());
            assertThat(practice.now().isDone(GREETING)).isTrue();
        }
    }

    private static String run(Path folder, String... words) {
        var out = new ByteArrayOutputStream();
        var stream = new PrintStream(out, true, StandardCharsets.UTF_8);
        int exit = RootCommand.run(
                new CommandContext(
                        Terminal.of(stream, System.err, false, false, Map.of()),
                        Map.of("ONSITE_HOME", folder.toString()),
                        folder,
                        context.content(),
                        Optional.of(TestContent.snapshotOf(context.content())),
                        context.clock(),
                        context.features()),
                port -> 1,
                words);
        assertThat(exit).isZero();
        return out.toString(StandardCharsets.UTF_8);
    }

    @Test
    void anInterruptedSubmissionIsJudgedAfterTheNextStart() throws Exception {
        String events =
                api.get("/api/v1/submissions/" + interrupted + "/events").body();

        assertThat(events).contains("event: verdict", "nobody said hello");
    }

    @Test
    void anUnknownExerciseIsRefused() throws Exception {
        ApiClient.assertProblem(
                api.post("/api/v1/submissions", body("toy:unknown", "python", HELLO)),
                404,
                "There's no problem called 'toy:unknown'");
    }
}
