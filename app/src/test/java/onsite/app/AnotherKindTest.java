package onsite.app;

import onsite.app.practice.ExerciseCheck.Found;
import onsite.app.practice.Listing;
import onsite.app.editor.EditorRequest;
import onsite.app.editor.CodeTask;
import onsite.app.lifecycle.TypeFeature;
import onsite.app.lifecycle.ExerciseType;
import static onsite.app.ApiClient.body;
import static onsite.app.ApiClient.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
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
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.command.Surroundings;
import onsite.app.mock.Sessions;
import onsite.app.practice.PracticeHistory;
import onsite.app.rounds.RoundPlan;
import onsite.app.rounds.RoundScores;
import onsite.app.store.Done;
import onsite.app.store.Person;
import onsite.app.store.Store;
import onsite.app.store.SubmissionId;
import onsite.app.submissions.SharedWorkshop;
import onsite.app.terminal.Terminal;
import onsite.app.web.Html;
import onsite.app.web.Markdown;
import onsite.catalog.snapshot.Content;
import onsite.catalog.yaml.Binder;
import onsite.coach.memory.Rating;
import onsite.coach.memory.StudyDay;
import onsite.coach.mock.LoopDraw;
import onsite.coach.mock.LoopRequest;
import onsite.coach.mock.MockLoop;
import onsite.coach.mock.MockLoop.LoopRound;
import onsite.coach.mock.MockLoop.RoundExercise;
import onsite.exercise.Difficulty;
import onsite.exercise.Exercise;
import onsite.exercise.ExerciseId;
import onsite.exercise.Grader;
import onsite.exercise.Judgement;
import onsite.exercise.Judgement.Failure;
import onsite.exercise.Judgement.Timings;
import onsite.exercise.Language;
import onsite.exercise.Progress;
import onsite.exercise.Scope;
import onsite.exercise.Slug;
import onsite.exercise.Submission;
import onsite.exercise.Verdict;
import onsite.exercise.interview.Level;
import onsite.exercise.interview.RoundType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A kind of exercise that Onsite doesn't have: people solve `toy:greeting` with code that says
/// hello. It consists of a content folder, this class, and a line in the list of features.
@Tag("slow")
@Timeout(120)
class AnotherKindTest {
    private static final ExerciseId GREETING = new ExerciseId("toy", new Slug("greeting"));
    private static final String HELLO = "print('hello')";

    private record Toy(String name, List<String> aliases, String statement) {}

    private static final class ToyType implements ExerciseType<Toy> {
        @Override
        public Names names() {
            return new Names("toy", "toys", "Toys", "Toy");
        }

        @Override
        public Listing listing() {
            return Listing.of("Toys", 60, "/practice/toy", "Practice your manners.");
        }

        @Override
        public Loaded<Toy> read(Path content) {
            try {
                String yaml = Files.readString(content.resolve("toys/greeting/toy.yaml"));
                Toy toy = new Binder((_, mistake) -> fail(mistake)).read(yaml, Toy.class).orElseThrow();
                return new Loaded<>(List.of(toy), List.of());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public Slug slug(Toy toy) {
            return GREETING.slug();
        }

        @Override
        public Exercise describe(Toy toy, Content content) {
            return new Exercise(GREETING, toy.name(), toy.aliases(), Difficulty.MEDIUM, "Manners", List.of("politeness"), List.of(RoundType.CODING), Duration.ofMinutes(20), Optional.empty(), toy.statement()).in(List.of(Language.PYTHON));
        }

        @Override
        public Verifier<Toy> verifier(Path content, SharedWorkshop shared) {
            return (_, _) -> new Found(List.of(), List.of());
        }

        @Override
        public Optional<CodeTask<Toy>> code() {
            return Optional.of(new CodeTask<>() {
                @Override
                public Html statement(EditorRequest<Toy> request) {
                    return Markdown.render(request.exercise().statement());
                }

                @Override
                public Html solution(EditorRequest<Toy> request) {
                    return Html.escaped(HELLO);
                }

                @Override
                public Optional<String> starter(Toy toy, int stage, Language language) {
                    return Optional.of("# Be polite.");
                }
            });
        }

        @Override
        public Optional<Grader> grader(Toy toy, int stage, SharedWorkshop shared) {
            return Optional.of(ToyType::grade);
        }

        private static Judgement grade(Submission submission, Scope scope, Progress progress) {
            progress.running(1);
            boolean polite = submission.files().toString().contains("hello");
            return new Judgement(
                    polite ? Verdict.ACCEPTED : Verdict.WRONG_ANSWER,
                    submission.exercise(),
                    submission.language(),
                    polite ? 1 : 0,
                    1,
                    polite ? Optional.empty() : Optional.of(Failure.of("nobody said hello", Optional.of(1))),
                    List.of(),
                    List.of(),
                    Optional.empty(),
                    Timings.NONE,
                    0,
                    "");
        }
    }

    @TempDir
    private static Path home;

    private static SubmissionId interrupted;
    private static Surroundings surroundings;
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
        Files.createDirectories(content.resolve("toys/greeting"));
        Files.writeString(
                content.resolve("toys/greeting/toy.yaml"),
                "name: Say hello\naliases: [good manners]\nstatement: Greet the interviewer.\n");
        interrupted = SubmissionId.next(Instant.now(), new Random(1));
        try (Store store = store()) {
            var submission = new Submission(
                    GREETING,
                    Language.PYTHON,
                    Submission.of(GREETING.slug(), Language.PYTHON, "print('hey')")
                            .files(),
                    Optional.empty());
            store.submissions().accept(Person.LOCAL, interrupted, submission, new Scope.All(), Instant.now());
        }
        Surroundings usual = ServerTest.surroundings(home, System.err);
        surroundings = new Surroundings(
                usual.terminal(),
                usual.environment(),
                usual.userHome(),
                content,
                Optional.empty(),
                usual.clock(),
                Stream.concat(Features.ALL.stream(), Stream.of(new TypeFeature<>(new ToyType()))).toList());
        server = Server.start(surroundings, 0);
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
    private static Collection<Done> greetings(Store store) {
        surroundings.practice(surroundings.everything(), store.journal()).now();
        Map<String, Done> done = new TreeMap<>();
        store.journal()
                .done()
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
        assertThat(api.get("/toy/greeting/submissions/" + id).body()).contains("Say hello", "Accepted", "/toy/greeting");
        try (Store store = store()) {
            Collection<Done> done = greetings(store);
            assertThat(done).extracting(Done::cause).contains(id);
            assertThat(done).extracting(Done::rating).contains(Optional.of(Rating.GOOD));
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
    void itIsPlannedAndCountsForReadiness() throws Exception {
        api.post("/api/v1/submissions", body("toy:greeting", "python", "print('hey')"));
        String date =
                StudyDay.of(Instant.now(), ZoneId.systemDefault()).plusWeeks(8).toString();
        api.form("/plan", Map.of("date", date, "hours", "2", "level", "senior"));

        assertThat(api.get("/today").body()).contains("Say hello", "/toy/greeting");
        assertThat(api.get("/plan").body()).contains("Say hello", "/toy/greeting");
        assertThat(api.get("/progress").body()).contains("Politeness");
    }

    @Test
    void aMockRoundAsksIt() throws Exception {
        Content content = surroundings.everything();
        try (Store store = store()) {
            PracticeHistory practice = surroundings.practice(content, store.journal());
            var company = content.interview().companies().values().iterator().next();
            MockLoop loop = LoopDraw.draw(
                    new LoopRequest(company, Level.SENIOR, true, 1),
                    List.of(practice.exercises().find(GREETING).orElseThrow()),
                    List.of(),
                    _ -> false);
            assertThat(loop.rounds())
                    .flatExtracting(LoopRound::exercises)
                    .extracting(RoundExercise::exercise)
                    .containsExactly(GREETING);
            var sessions = new Sessions(
                    store.journal(),
                    new RoundScores(store.journal(), content.catalog(), List::of, surroundings.clock()),
                    Clock.offset(surroundings.clock(), Duration.ofMinutes(-45)),
                    new Random(2),
                    _ -> OptionalDouble.empty(),
                    _ -> {});
            String session = "/interview/session/"
                    + sessions.begin(RoundPlan.of(
                            sessions.begin(loop, company.name()), loop.rounds().getFirst()));

            assertThat(api.get(session).body()).contains("Greet the interviewer.", "Open Say hello", "/toy/greeting");
            api.form(session + "/notes", Map.of("item", "0", "text", "hello"));
            api.form(session + "/end", Map.of());
            Map<String, String> grades =
                    Objects.requireNonNull(content.interview().rubrics().get(RoundType.CODING)).criteria().stream()
                            .collect(Collectors.toMap(each -> "grade." + each.id(), _ -> "yes"));
            api.form(session + "/predict", grades);
            api.form(session + "/grade", grades);

            assertThat(greetings(store))
                    .filteredOn(done -> !done.isSubmission())
                    .extracting(Done::rating)
                    .containsExactly(Optional.of(Rating.GOOD));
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
            var practice = surroundings.practice(surroundings.everything(), store.journal());
            assertThat(practice.now().isDone(GREETING)).isTrue();
        }
    }

    private static String run(Path folder, String... words) {
        var out = new ByteArrayOutputStream();
        var stream = new PrintStream(out, true, StandardCharsets.UTF_8);
        int exit = Program.run(
                new Surroundings(
                        Terminal.of(stream, System.err, false, false, Map.of()),
                        Map.of("ONSITE_HOME", folder.toString()),
                        folder,
                        surroundings.content(),
                        Optional.empty(),
                        surroundings.clock(),
                        surroundings.features()),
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
