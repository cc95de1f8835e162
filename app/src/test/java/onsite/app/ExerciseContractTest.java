package onsite.app;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import onsite.app.RecordedCandidate.MovedClock;
import onsite.app.command.CommandContext;
import onsite.app.lifecycle.ExerciseTypeFeature;
import onsite.app.practice.ExerciseRegistry;
import onsite.app.practice.ExerciseStage;
import onsite.app.practice.ExercisesOfType;
import onsite.app.report.GradedSubmission;
import onsite.app.report.Report;
import onsite.app.report.TerminalReport;
import onsite.app.rounds.ImportedRoundValidator;
import onsite.app.rounds.RoundPlan;
import onsite.app.store.ExportArchive;
import onsite.app.store.HintLog;
import onsite.app.store.MockEventLog;
import onsite.app.store.MockEventLog.Kind;
import onsite.app.store.PersonId;
import onsite.app.store.PracticeEntry;
import onsite.app.store.SessionId;
import onsite.app.store.Store;
import onsite.app.store.StoredSubmission;
import onsite.app.store.SubmissionId;
import onsite.app.terminal.Terminal;
import onsite.app.terminal.TerminalColors;
import onsite.app.toy.ToyType;
import onsite.app.web.Html;
import onsite.catalog.snapshot.LoadedContent;
import onsite.coach.loop.InterviewSkillArea;
import onsite.coach.memory.Rating;
import onsite.coach.memory.StudyDay;
import onsite.exercise.Exercise;
import onsite.exercise.ExerciseId;
import onsite.exercise.Judgement;
import onsite.exercise.Language;
import onsite.exercise.Slug;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;
import onsite.exercise.Verdict;
import onsite.exercise.interview.RoundType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// The promises that hold for every exercise type that's solved in the editor. A new type adds a [Type].
///
/// All tests share one server, so each works on its own copy of an exercise. Verdicts go straight into the
/// store, and no solution runs. The tests of Progress come first, because any practice counts as a try.
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("slow")
final class ExerciseContractTest {
    /// One for each test that calls [#fresh].
    private static final int COPIES = 10;

    /// A lab's rules are registered under its slug, so other labs stand in for its copies.
    private static final List<String> LABS = List.of(
            "like-counter",
            "whos-alive",
            "write-later",
            "growing-cache",
            "shared-rate-limiter",
            "only-one-writer",
            "group-chat",
            "b-tree",
            "ship-once",
            "raft");

    /// Progress only shows the rounds of the target company, so this one has all that the tests need.
    private static final String COMPANY = """
            name: Acme
            focus: [{name: Range, meaning: A bit of everything.}]
            style: [The interviewers are friendly.]
            basis: {rounds: own, note: We made it up.}
            rounds:
              - {phase: onsite, type: coding, minutes: 45, difficulty: [easy], lookedFor: [Working code.]}
              - {phase: onsite, type: object-design, minutes: 45, lookedFor: [Small classes.]}
              - {phase: onsite, type: domain, minutes: 45, lookedFor: [Depth.]}
              - {phase: onsite, type: behavioral, minutes: 45, lookedFor: [Teamwork.]}
            tips: [Think out loud.]
            """;

    private static final String LOCKED = "You can read the solution when your mock round is over.";
    private static final String HIDDEN = "is hidden until you end the mock round";
    private static final String SOLVED = "Solved</span>";
    private static final String NO_VOTE = "Not enough to tell";

    enum Type {
        PROBLEM("two-sum", "problems", RoundType.CODING, "Solution in Java"),
        KATA("kata:hit-counter", "threads", RoundType.DOMAIN, "Close, but broken"),
        OBJECT_DESIGN("object:parking-lot", "objects", RoundType.OBJECT_DESIGN, "A good design at stage"),
        LAB("lab:unique-ids", "labs", RoundType.DOMAIN, "Our solution for stage"),
        BUG_SQUASH("squash:bank-import", "squash", RoundType.DEBUGGING, "Close, but wrong"),
        TOY("toy:greeting", "toys", RoundType.CODING, "One line is enough");

        private final String id;
        private final String folder;
        private final RoundType round;
        private final String solution;

        /// @param solution text that only the solution has
        Type(String id, String folder, RoundType round, String solution) {
            this.id = id;
            this.folder = folder;
            this.round = round;
            this.solution = solution;
        }

        ExerciseId original() {
            return ExerciseId.of(id);
        }

        ExerciseId copy(int number) {
            String slug = this == LAB ? LABS.get(number - 1) : original().slug() + "-" + number;
            return new ExerciseId(original().kind(), new Slug(slug));
        }

        String folderOf(ExerciseId exercise) {
            return folder + "/" + exercise.slug();
        }
    }

    private static final MovedClock clock = new MovedClock();
    private static final Random random = new Random(1);
    private static final Map<Type, Integer> copiesUsed = new EnumMap<>(Type.class);

    @TempDir
    private static Path home;

    private static List<ExercisesOfType> registered;
    private static ExerciseRegistry exercises;
    private static CommandContext context;
    private static LoadedContent content;
    private static Server server;
    private static ApiClient api;
    private static Store elsewhere;

    @BeforeAll
    static void start() throws Exception {
        CommandContext usual = ServerTest.surroundings(home, System.err);
        context = new CommandContext(
                usual.terminal(),
                usual.environment(),
                usual.userHome(),
                writeContent(home.resolve("content")),
                usual.snapshot(),
                clock,
                Stream.concat(FeatureRegistry.ALL.stream(), Stream.of(new ExerciseTypeFeature<>(new ToyType())))
                        .toList());
        server = Server.start(context, 0);
        api = new ApiClient(server);
        elsewhere = Store.open(home.resolve("elsewhere.db"));
        content = context.loadContent();
        registered = context.features().stream()
                .map(feature -> feature.shelf(content, server.store().journal()))
                .toList();
        exercises = new ExerciseRegistry(registered);
        String date = StudyDay.of(clock.instant(), ZoneId.systemDefault())
                .plusWeeks(1)
                .toString();
        post("/plan", Map.of("company", "acme", "date", date, "hours", "2", "level", "senior"));
    }

    @AfterAll
    static void stop() {
        elsewhere.close();
        server.close();
    }

    private static Path writeContent(Path content) throws IOException {
        ToyType.writeGreeting(content);
        Files.writeString(Files.createDirectories(content.resolve("companies")).resolve("acme.yaml"), COMPANY);
        copy(TestContent.FEW.resolve("interview"), content.resolve("interview"));
        for (Type type : Type.values()) {
            String original = type.folderOf(type.original());
            if (type != Type.TOY) {
                copy(TestContent.FEW.resolve(original), content.resolve(original));
            }
            for (int number = 1; number <= COPIES; number++) {
                String copy = type.folderOf(type.copy(number));
                Path from = type == Type.LAB ? TestContent.ALL.resolve(copy) : content.resolve(original);
                copy(from, content.resolve(copy));
            }
        }
        return content;
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from, FileVisitOption.FOLLOW_LINKS)) {
            for (Path file : files.toList()) {
                Path target = to.resolve(from.relativize(file));
                if (Files.isDirectory(file)) {
                    Files.createDirectories(target);
                } else {
                    Files.copy(file, target);
                }
            }
        }
    }

    /// Only a type with a `EditorAdapter` has its own submission pages. Problems use the general ones.
    @Test
    void everyTypeWithAnEditorHasACase() {
        Stream<String> kinds = registered.stream()
                .filter(each -> each.showsSubmissions() || each.kind().equals(ExerciseId.PROBLEM))
                .map(ExercisesOfType::kind);

        assertThat(Stream.of(Type.values()).map(type -> type.original().kind()))
                .as("Every type with a EditorAdapter needs a constant in ExerciseContractTest.Type")
                .containsExactlyInAnyOrderElementsOf(kinds.toList());
    }

    @Test
    @Order(1)
    void progressCountsAQuestionFromAnUngradedRound() throws Exception {
        ExerciseId question = ExerciseId.question(new Slug("led-a-project"));
        assertThat(chance(get("/progress"), InterviewSkillArea.BEHAVIORAL)).contains("Not tried yet");

        SessionId round = startRound(RoundType.BEHAVIORAL, question);
        post(address(round) + "/notes", Map.of("item", "0", "text", "I led our move to a new database."));
        assertThat(endRound(round)).isEqualTo("Not graded");

        assertThat(isListedAsDone(question)).isTrue();
        assertTried(InterviewSkillArea.BEHAVIORAL);
    }

    @ParameterizedTest
    @EnumSource
    @Order(2)
    void progressCountsWhatTheListShowsAsDone(Type type) throws Exception {
        ExerciseId exercise = type.original();
        assertThat(isListedAsDone(exercise)).isFalse();

        endRound(startRound(type.round, exercise));
        assertThat(isListedAsDone(exercise)).as("after merely being asked").isFalse();

        solve(exercise);
        assertThat(isListedAsDone(exercise)).isTrue();
        assertTried(InterviewSkillArea.of(type.round));
    }

    @ParameterizedTest
    @EnumSource
    void searchFindsItAndItsListShowsIt(Type type) throws Exception {
        String name = exercises.name(type.original());
        String results = get("/search?q=" + URLEncoder.encode(name, StandardCharsets.UTF_8));

        assertThat(results).contains(link(type.original()));
        assertThat(list(type.original())).contains(link(type.original()), name);
    }

    @ParameterizedTest
    @EnumSource
    void revealingOpensTheSolutionExceptDuringARound(Type type) throws Exception {
        ExerciseId exercise = fresh(type);
        assertHidden(type, exercise);

        post(revealForm(exercise));
        assertOpen(type, exercise);
        assertThat(page(exercise)).doesNotContain(SOLVED);

        SessionId round = startRound(type.round, exercise);
        assertLocked(type, exercise);

        endRound(round);
        assertOpen(type, exercise);
    }

    @ParameterizedTest
    @EnumSource
    void solvingOpensTheSolutionExceptDuringARound(Type type) throws Exception {
        ExerciseId exercise = fresh(type);
        submit(firstStage(exercise), Verdict.WRONG_ANSWER);
        assertHidden(type, exercise);

        solve(exercise);
        assertOpen(type, exercise);
        assertThat(page(exercise)).contains(SOLVED);

        // Comparing solutions doesn't spoil the next review.
        reread(page(exercise));
        clock.pass(Duration.ofDays(1));
        solve(exercise);
        assertOpen(type, exercise);
        assertThat(isListedAsDone(exercise)).isTrue();
        assertThat(ratings(exercise)).hasSize(2).doesNotContain(Rating.AGAIN);

        SessionId round = startRound(type.round, exercise);
        assertLocked(type, exercise);

        endRound(round);
        assertOpen(type, exercise);
    }

    @ParameterizedTest
    @EnumSource
    void beingAskedInARoundSolvesNothing(Type type) throws Exception {
        ExerciseId exercise = fresh(type);
        String staleForm = revealForm(exercise);
        SessionId round = startRound(type.round, exercise);
        assertLocked(type, exercise);

        post(staleForm);
        assertLocked(type, exercise);

        endRound(round);
        assertHidden(type, exercise);
        assertThat(page(exercise)).doesNotContain(SOLVED);
    }

    @ParameterizedTest
    @EnumSource
    void theRevealFormCostsNothingDuringARound(Type type) throws Exception {
        ExerciseId exercise = fresh(type);
        String staleForm = revealForm(exercise);
        SessionId round = startRound(type.round, exercise);

        post(staleForm);
        solveIn(round, exercise);

        // For a problem, a Yes takes more than accepted code.
        assertThat(endRound(round)).matches(type == Type.PROBLEM ? "\\d+ of 20: .+" : "Yes");
        assertThat(isListedAsDone(exercise)).isTrue();
        assertThat(ratings(exercise)).isNotEmpty().isSubsetOf(Rating.GOOD, Rating.EASY);
    }

    @ParameterizedTest
    @EnumSource
    void revealingJustBeforeARoundEarnsNoYes(Type type) throws Exception {
        ExerciseId exercise = fresh(type);
        String reveal = revealForm(exercise);
        post(reveal);
        clock.pass(Duration.ofMinutes(10));

        SessionId round = startRound(type.round, exercise);
        solveIn(round, exercise);

        assertThat(endRound(round)).isEqualTo(type == Type.PROBLEM ? NO_VOTE : "No");

        // The page contains the solution, but only its tab reports that somebody reads it.
        clock.pass(Duration.ofHours(1));
        String page = page(exercise);
        assertThat(solveInARound(type, exercise)).matches(type == Type.PROBLEM ? "\\d+ of 20: .+" : "Yes");

        post(reveal);
        assertThat(solveInARound(type, exercise)).isEqualTo(type == Type.PROBLEM ? NO_VOTE : "No");

        clock.pass(Duration.ofHours(1));
        reread(page);
        assertThat(solveInARound(type, exercise)).isEqualTo(type == Type.PROBLEM ? NO_VOTE : "No");
    }

    @ParameterizedTest
    @EnumSource
    void earlierCodeIsHiddenDuringARoundAndIntactAfterIt(Type type) throws Exception {
        ExerciseId exercise = fresh(type);
        ExerciseId stage = firstStage(exercise);
        String draft =
                "/api/v1/drafts/" + stage.shortText() + "/" + language(stage).id();
        save(draft, "my old version");
        save(draft, "my old draft");
        SubmissionId old = submit(stage, Verdict.ACCEPTED, "my old submission");
        SessionId round = startRound(type.round, exercise);
        String inRound = "?round=" + round;

        assertThat(page(exercise)).doesNotContain("my old").contains(HIDDEN, address(round));
        assertHiddenByARound(draft, draft + "/earlier", "/api/v1/submissions/" + old, "/submissions/" + old);
        assertThat(save(draft + inRound, "my first try")).doesNotContain("my old");
        save(draft + inRound, "my new draft");
        assertThat(page(exercise)).contains("my new draft");
        assertThat(get(draft + "/earlier" + inRound)).contains("my first try").doesNotContain("my old");
        assertThat(get("/submissions/" + submit(stage, Verdict.WRONG_ANSWER)))
                .contains("my attempt")
                .doesNotContain("my old", "/submissions/" + old);

        endRound(round);
        assertThat(get(draft)).contains("my old draft");
        assertThat(get(draft + "/earlier")).contains("my old version", "my new draft");
        assertThat(get("/submissions/" + old)).contains("my old submission");

        // The next round hides this one's code, until it counts as abandoned.
        SessionId next = startRound(type.round, exercise);
        assertHiddenByARound(draft + inRound);
        post(address(next) + "/pause");
        clock.pass(Duration.ofHours(3));
        assertThat(get(draft)).contains("my old draft");
        post(address(next) + "/resume");
        assertHiddenByARound(draft);
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "KATA")
    void hintsComeInOrderAndADoubleClickIsHarmless(Type type) throws Exception {
        ExerciseId exercise = fresh(type);
        int tooEarly = type == Type.LAB || type == Type.OBJECT_DESIGN ? 404 : 409;

        assertThat(api.form(hint(exercise, 1), Map.of()).statusCode()).isEqualTo(tooEarly);
        assertThat(hintsShown(exercise)).isEmpty();

        post(hint(exercise, 0));
        List<String> first = hintsShown(exercise);
        post(hint(exercise, 0));
        assertThat(hintsShown(exercise)).hasSize(1).isEqualTo(first);

        post(hint(exercise, 1));
        post(hint(exercise, 0));
        assertThat(hintsShown(exercise)).hasSize(2).doesNotHaveDuplicates().startsWith(first.getFirst());
        assertThat(server.store().journal().hints().steps(HintLog.name(exercise)))
                .hasSize(2);

        // A round hides them, and records those that are opened again.
        SessionId round = startRound(type.round, exercise);
        assertThat(hintsShown(exercise)).isEmpty();
        post(hint(exercise, 0));
        post(hint(exercise, 0));
        assertThat(hintsShown(exercise)).isEqualTo(first);
        assertThat(server.store().journal().hints().steps(HintLog.name(exercise)))
                .hasSize(3);

        endRound(round);
        assertThat(hintsShown(exercise)).hasSize(2);
    }

    /// Once they do, the two tests of hints must include them.
    @Test
    void katasHaveNoHints() throws Exception {
        ExerciseId kata = Type.KATA.original();

        assertThat(page(kata)).doesNotContain("Show hint");
        assertThat(api.form(hint(kata, 0), Map.of()).statusCode()).isEqualTo(404);
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "KATA")
    void anImportedExportKeepsTheRevealedHints(Type type) throws Exception {
        ExerciseId exercise = fresh(type);
        post(hint(exercise, 0));
        post(hint(exercise, 1));

        var export = new ByteArrayInputStream(get("/export.json").getBytes(StandardCharsets.UTF_8));
        new ExportArchive(elsewhere, elsewhere.journal(), ImportedRoundValidator::complaint).read(export, "The export");

        HintLog.Revealed imported = elsewhere.journal().hints().of(HintLog.name(exercise));
        assertThat(imported.hints()).containsExactly(0, 1);
        assertThat(imported.editorial()).isFalse();
    }

    @ParameterizedTest
    @EnumSource
    void aSubmissionIsNotFoundBelowAnotherExercise(Type type) throws Exception {
        ExerciseId exercise = fresh(type);
        String submission = "/submissions/" + submit(firstStage(exercise), Verdict.ACCEPTED);

        assertThat(get(submission)).contains(exercises.name(exercise), "my attempt");
        for (Type other : Type.values()) {
            String address = ExerciseRegistry.address(other.original()) + submission;
            assertThat(api.get(address).statusCode()).as(address).isEqualTo(404);
        }
    }

    /// Problems have their own result page and terminal output.
    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "PROBLEM")
    void thePageAndTheTerminalShowTheSameReport(Type type) throws Exception {
        ExerciseId exercise = fresh(type);
        for (Verdict verdict : List.of(Verdict.WRONG_ANSWER, Verdict.JUDGE_ERROR, Verdict.ACCEPTED)) {
            SubmissionId id = submit(firstStage(exercise), verdict);
            StoredSubmission stored =
                    server.store().journal().history().find(id).orElseThrow();
            var graded = new GradedSubmission(
                    stored.submission(), stored.scope(), stored.judgement().orElseThrow(), Optional.empty());
            Report report = context.report(graded, content);
            List<String> lines = TerminalReport.lines(report, "The title", graded, TerminalColors.NONE);
            String result = first("(<div id=\"result\".*?)my attempt", get("/submissions/" + id));
            boolean accepted = verdict == Verdict.ACCEPTED;

            for (String shown : List.of(new Html(result).plain(), String.join("\n", lines))) {
                assertThat(shown).contains(report.badge().label(), report.summary());
                assertThat(shown.contains("wrong result")).as(shown).isEqualTo(!accepted);
                assertThat(shown.contains("Your manners")).as(shown).isEqualTo(type == Type.TOY);
            }
            assertThat(result.contains("verdict v-ac")).as(result).isEqualTo(accepted);
            assertThat(lines.getFirst().startsWith("✓")).as(lines.getFirst()).isEqualTo(accepted);
            assertThat(lines).allMatch(line -> line.length() <= Terminal.WIDTH);
        }
    }

    /// An exercise that no test has touched.
    private static ExerciseId fresh(Type type) {
        int number = copiesUsed.merge(type, 1, Integer::sum);
        assertThat(number).as("A new test needs one more of COPIES").isLessThanOrEqualTo(COPIES);
        return type.copy(number);
    }

    /// Follows redirects.
    private static String get(String address) throws Exception {
        HttpResponse<String> response = api.get(address);
        Optional<String> target = response.headers().firstValue("Location");
        if (target.isPresent()) {
            return get(target.get());
        }
        assertThat(response.statusCode()).as(address).isEqualTo(200);
        return response.body();
    }

    private static void post(String address) throws Exception {
        post(address, Map.of());
    }

    private static void post(String address, Map<String, String> fields) throws Exception {
        assertThat(api.form(address, fields).statusCode()).as(address).isEqualTo(303);
    }

    /// The first group of each match.
    private static List<String> all(String regex, String html) {
        return Pattern.compile(regex, Pattern.DOTALL)
                .matcher(html)
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    private static String first(String regex, String html) {
        List<String> matches = all(regex, html);
        assertThat(matches).as(regex).isNotEmpty();
        return matches.getFirst();
    }

    private static String page(ExerciseId exercise) throws Exception {
        return get(ExerciseRegistry.address(exercise));
    }

    private static void assertHidden(Type type, ExerciseId exercise) throws Exception {
        assertThat(page(exercise)).contains("Show the solution").doesNotContain(type.solution, LOCKED);
    }

    private static void assertLocked(Type type, ExerciseId exercise) throws Exception {
        assertThat(page(exercise)).contains(LOCKED).doesNotContain(type.solution, "Show the solution");
    }

    private static void assertOpen(Type type, ExerciseId exercise) throws Exception {
        assertThat(page(exercise)).contains(type.solution).doesNotContain(LOCKED);
    }

    private static void assertHiddenByARound(String... addresses) throws Exception {
        for (String address : addresses) {
            HttpResponse<String> response = api.get(address);
            assertThat(response.statusCode()).as(address).isEqualTo(409);
            assertThat(response.body()).contains(HIDDEN).doesNotContain("my old");
        }
    }

    /// Saves a draft as a new tab would, so the text that it replaces becomes an earlier version.
    private static String save(String draft, String source) throws Exception {
        var body = JsonNodeFactory.instance
                .objectNode()
                .put("source", source)
                .put("writer", source)
                .put("edit", 1);
        HttpResponse<String> response = api.send(api.to(draft)
                .header("Content-Type", "application/json")
                .PUT(HttpRequest.BodyPublishers.ofString(body.toString())));
        assertThat(response.statusCode()).as(draft).isEqualTo(200);
        return response.body();
    }

    /// Does what the page's script does when somebody opens the Solution tab.
    private static void reread(String page) throws Exception {
        assertThat(api.form(first("data-reread=\"([^\"]+)\"", page), Map.of()).statusCode())
                .isEqualTo(204);
    }

    private static String revealForm(ExerciseId exercise) throws Exception {
        return first("action=\"([^\"]+)\" data-parts=\"solution-panel\"", page(exercise))
                .replace("&amp;", "&");
    }

    private static String hint(ExerciseId exercise, int number) {
        return ExerciseRegistry.address(exercise) + "/hints/" + number;
    }

    private static List<String> hintsShown(ExerciseId exercise) throws Exception {
        return all("<li id=\"hint-\\d+\"[^>]*>(.*?)</li>", page(exercise));
    }

    private static String link(ExerciseId exercise) {
        return "href=\"" + ExerciseRegistry.address(exercise) + "\"";
    }

    private static String list(ExerciseId exercise) throws Exception {
        return get(ExerciseRegistry.list(exercise.kind()));
    }

    /// The recommended exercise has a panel instead of a list item.
    private static boolean isListedAsDone(ExerciseId exercise) throws Exception {
        return all("<li[^>]*><a " + Pattern.quote(link(exercise)) + "(.*?)</li>", list(exercise)).stream()
                .anyMatch(item -> item.contains("Done"));
    }

    private static String chance(String progress, InterviewSkillArea discipline) {
        return first(">" + discipline.label() + "</a> <small>(.*?)</li>", progress);
    }

    private static void assertTried(InterviewSkillArea discipline) throws Exception {
        String progress = get("/progress");
        assertThat(chance(progress, discipline)).doesNotContain("Not tried yet");
        assertThat(first("id=\"ready\">(.*?)</h1>", progress).replace("&#39;", "'"))
                .doesNotContainIgnoringCase("You haven't tried " + discipline.label());
    }

    private static List<Rating> ratings(ExerciseId exercise) {
        List<PracticeEntry> entries = new ArrayList<>();
        server.store().journal().done().after(0, added -> added.done().ifPresent(entries::add));
        return entries.stream()
                .filter(entry -> entry.exercise().equals(exercise))
                .flatMap(entry -> entry.rating().stream())
                .toList();
    }

    private static int stages(ExerciseId exercise) throws Exception {
        return all("id=\"stages\"(.*?)</ol>", page(exercise)).stream()
                .mapToInt(bar -> all("(<li)", bar).size())
                .findFirst()
                .orElse(1);
    }

    private static ExerciseId firstStage(ExerciseId exercise) throws Exception {
        return new ExerciseStage(exercise, 1).idAmong(stages(exercise));
    }

    private static Language language(ExerciseId id) {
        Exercise exercise = exercises.find(ExerciseStage.whole(id)).orElseThrow();
        return exercise.languages().getFirst();
    }

    private static SubmissionId submit(ExerciseId id, Verdict verdict) {
        return submit(id, verdict, "my attempt");
    }

    /// Advances the clock by a minute, and stores a judged submission.
    private static SubmissionId submit(ExerciseId id, Verdict verdict, String source) {
        Language language = language(id);
        var code = new Submission(
                id, language, Submission.of(id.slug(), language, source).files(), Optional.empty());
        boolean accepted = verdict == Verdict.ACCEPTED;
        var judgement = new Judgement(
                verdict,
                id,
                language,
                accepted ? 1 : 0,
                1,
                accepted ? Optional.empty() : Optional.of(Judgement.Failure.of("wrong result", Optional.of(1))),
                List.of(),
                List.of(),
                Optional.empty(),
                Judgement.Timings.NONE,
                0,
                "");
        clock.pass(Duration.ofMinutes(1));
        SubmissionId submission = SubmissionId.next(clock.instant(), random);
        Store store = server.store();
        // In one transaction, so that the server never finds it waiting for a judge.
        store.inTransaction(() -> {
            store.submissions().accept(PersonId.LOCAL, submission, code, new TestScope.All(), clock.instant());
            store.submissions().judged(submission, judgement, clock.instant());
        });
        return submission;
    }

    /// Passes every stage, and returns the last submission.
    private static SubmissionId solve(ExerciseId exercise) throws Exception {
        int last = stages(exercise);
        for (int stage = 1; stage < last; stage++) {
            submit(new ExerciseStage(exercise, stage).id(), Verdict.ACCEPTED);
        }
        return submit(exercise, Verdict.ACCEPTED);
    }

    /// A round has its own editor for problems, which records each submission in the round's log.
    private static void solveIn(SessionId round, ExerciseId exercise) throws Exception {
        SubmissionId accepted = solve(exercise);
        if (exercise.is(ExerciseId.PROBLEM)) {
            var body = JsonNodeFactory.instance.objectNode().put("item", 0).put("submission", accepted.text());
            rounds().append(round, Kind.SUBMITTED, body, clock.instant());
        }
    }

    /// Returns the round's result.
    private static String solveInARound(Type type, ExerciseId exercise) throws Exception {
        SessionId round = startRound(type.round, exercise);
        solveIn(round, exercise);
        return endRound(round);
    }

    private static MockEventLog rounds() {
        return server.store().journal().sessions();
    }

    /// Goes through the store, because the pages draw a round's exercise at random.
    private static SessionId startRound(RoundType type, ExerciseId exercise) {
        SessionId round = SessionId.next(random);
        clock.pass(Duration.ofMinutes(2));
        rounds().append(round, Kind.ROUND, RoundPlan.single(type, exercise, 15).json(), clock.instant());
        return round;
    }

    /// Ends a round late enough for it to count, and returns the result in its debrief.
    private static String endRound(SessionId round) throws Exception {
        clock.pass(Duration.ofMinutes(6));
        post(address(round) + "/end");
        post(address(round) + "/predict", Map.of("guess", "yes"));
        return first("<h2 id=\"score\">(.*?)</h2>", get(address(round)));
    }

    private static String address(SessionId round) {
        return "/interview/session/" + round;
    }
}
