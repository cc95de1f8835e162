package onsite.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.ZoneId;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import onsite.app.RecordedCandidate.MovedClock;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.lifecycle.ExerciseTypeFeature;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.registry.ExerciseStage;
import onsite.app.platform.registry.ExercisesOfType;
import onsite.app.platform.rounds.MockEventLog;
import onsite.app.platform.rounds.RoundPlan;
import onsite.app.platform.store.GroupScope;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.store.SessionId;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.SubmissionId;
import onsite.app.toy.ToyType;
import onsite.catalog.snapshot.LoadedContent;
import onsite.coach.memory.StudyDay;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.Judgement;
import onsite.exercise.Language;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;
import onsite.exercise.Verdict;
import onsite.exercise.interview.RoundType;
import onsite.labs.LabResult;
import org.jsoup.Jsoup;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/// The fixture for the promises that hold for every [ContractType].
///
/// The tests of a class share one server, so each works on its own copy of an exercise. Verdicts go straight into the
/// store, and no solution runs.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
public abstract class ExerciseContract {
    /// At least one for each test of a class that calls [#fresh].
    private static final int COPIES = 10;

    private static final LabResult.Passed PASSED_LAB = new LabResult.Passed(1, 0, List.of(), Optional.empty());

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
              - {phase: onsite, type: debugging, minutes: 45, lookedFor: [Method.]}
              - {phase: onsite, type: integration, minutes: 45, lookedFor: [Care.]}
              - {phase: onsite, type: assisted, minutes: 45, lookedFor: [Judgment.]}
              - {phase: onsite, type: levels, minutes: 45, lookedFor: [Pace.]}
              - {phase: onsite, type: behavioral, minutes: 45, lookedFor: [Teamwork.]}
            tips: [Think out loud.]
            """;

    public final MovedClock clock = new MovedClock();
    private final Random random = new Random(1);
    private final Map<ContractType, Integer> copiesUsed = new EnumMap<>(ContractType.class);

    public List<ExercisesOfType> registered;
    public ExerciseRegistry exercises;
    public CommandContext context;
    public LoadedContent content;
    public Server server;
    public ApiClient api;
    public Store elsewhere;

    @BeforeAll
    void start(@TempDir Path home) throws Exception {
        CommandContext usual = TestContext.of(home, System.err);
        context = new CommandContext(
                usual.terminal(),
                usual.environment(),
                usual.userHome(),
                writeContent(home.resolve("content")),
                Optional.of(home.resolve("content.snapshot")),
                clock,
                Stream.concat(FeatureRegistry.ALL.stream(), Stream.of(new ExerciseTypeFeature<>(new ToyType())))
                        .toList());
        server = Server.start(context, 0);
        api = new ApiClient(server);
        elsewhere = Store.open(home.resolve("elsewhere.db"));
        content = context.loadContent();
        registered = context.features().stream()
                .map(feature -> feature.exercisesOfType(content, server.store().journal()))
                .toList();
        exercises = new ExerciseRegistry(registered);
        String date = StudyDay.of(clock.instant(), ZoneId.systemDefault())
                .plusWeeks(1)
                .toString();
        post("/plan", Map.of("company", "acme", "date", date, "hours", "2", "level", "senior"));
    }

    @AfterAll
    void stop() {
        elsewhere.close();
        server.close();
    }

    private static Path writeContent(Path content) throws IOException {
        ToyType.writeGreeting(content);
        Files.writeString(Files.createDirectories(content.resolve("companies")).resolve("acme.yaml"), COMPANY);
        copy(TestContent.FEW.resolve("interview"), content.resolve("interview"));
        for (ContractType type : ContractType.values()) {
            String original = type.folderOf(type.original());
            if (type != ContractType.TOY) {
                copy(TestContent.FEW.resolve(original), content.resolve(original));
            }
            for (int number = 1; number <= COPIES; number++) {
                String copy = type.folderOf(type.copy(number));
                Path from = type == ContractType.LAB ? TestContent.ALL.resolve(copy) : content.resolve(original);
                copy(from, content.resolve(copy));
                if (type == ContractType.INTEGRATION) {
                    Files.writeString(
                            content.resolve(copy).resolve("exercise.yaml"),
                            "\nrules: night-billing\n",
                            StandardOpenOption.APPEND);
                }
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

    /// An exercise that no test has touched.
    public ExerciseId fresh(ContractType type) {
        int number = copiesUsed.merge(type, 1, Integer::sum);
        assertThat(number).as("A new test needs one more of COPIES").isLessThanOrEqualTo(COPIES);
        return type.copy(number);
    }

    /// Follows redirects.
    public String get(String address) throws Exception {
        HttpResponse<String> response = api.get(address);
        Optional<String> target = response.headers().firstValue("Location");
        if (target.isPresent()) {
            return get(target.get());
        }
        assertThat(response.statusCode()).as(address).isEqualTo(200);
        return response.body();
    }

    public void post(String address) throws Exception {
        post(address, Map.of());
    }

    public void post(String address, Map<String, String> fields) throws Exception {
        assertThat(api.form(address, fields).statusCode()).as(address).isEqualTo(303);
    }

    /// The first group of each match.
    public static List<String> all(String regex, String html) {
        return Pattern.compile(regex, Pattern.DOTALL)
                .matcher(html)
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    public static String first(String regex, String html) {
        List<String> matches = all(regex, html);
        assertThat(matches).as(regex).isNotEmpty();
        return matches.getFirst();
    }

    public String page(ExerciseId exercise) throws Exception {
        return get(ExerciseRegistry.address(exercise));
    }

    /// The selector for links to an exercise.
    public static String link(ExerciseId exercise) {
        return "a[href='" + ExerciseRegistry.address(exercise) + "']";
    }

    public String list(ExerciseId exercise) throws Exception {
        return get(exercises
                .exercisesOfType(exercise.kind())
                .orElseThrow()
                .listing()
                .address());
    }

    /// The recommended exercise has a panel instead of a list item.
    public boolean isListedAsDone(ExerciseId exercise) throws Exception {
        return Jsoup.parse(list(exercise))
                .select("li > " + link(exercise))
                .text()
                .contains("Done");
    }

    int stages(ExerciseId exercise) throws Exception {
        return Math.max(1, Jsoup.parse(page(exercise)).select("#stages > li").size());
    }

    public ExerciseId firstStage(ExerciseId exercise) throws Exception {
        return new ExerciseStage(exercise, 1).idAmong(stages(exercise));
    }

    public Language language(ExerciseId id) {
        ExerciseInfo exercise = exercises.find(ExerciseStage.whole(id)).orElseThrow();
        return exercise.languages().getFirst();
    }

    public SubmissionId submit(ExerciseId id, Verdict verdict) {
        return submit(id, verdict, "my attempt");
    }

    /// Advances the clock by a minute, and stores a judged submission.
    public SubmissionId submit(ExerciseId id, Verdict verdict, String source) {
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
        store.inTransaction(GroupScope.EVERYTHING, () -> {
            store.submissions().accept(PersonId.LOCAL, submission, code, new TestScope.All(), clock.instant());
            store.submissions()
                    .judged(
                            submission,
                            accepted && id.is("lab") ? judgement.withEvidence(PASSED_LAB) : judgement,
                            clock.instant());
        });
        return submission;
    }

    /// Passes every stage, and returns the last submission.
    public SubmissionId solve(ExerciseId exercise) throws Exception {
        int last = stages(exercise);
        for (int stage = 1; stage < last; stage++) {
            submit(new ExerciseStage(exercise, stage).id(), Verdict.ACCEPTED);
        }
        return submit(exercise, Verdict.ACCEPTED);
    }

    public MockEventLog rounds() {
        return new MockEventLog(server.store().journal());
    }

    /// Goes through the store, because the pages draw a round's exercise at random.
    public SessionId startRound(RoundType type, ExerciseId exercise) {
        SessionId round = SessionId.next(random);
        clock.pass(Duration.ofMinutes(2));
        rounds().append(round, RoundPlan.single(type, exercise, 15), clock.instant());
        return round;
    }

    /// Ends a round late enough for it to count, and returns the result in its debrief.
    public String endRound(SessionId round) throws Exception {
        clock.pass(Duration.ofMinutes(6));
        post(address(round) + "/end");
        return Jsoup.parse(get(address(round))).expectFirst("#result").text();
    }

    public static String address(SessionId round) {
        return "/interview/session/" + round;
    }
}
