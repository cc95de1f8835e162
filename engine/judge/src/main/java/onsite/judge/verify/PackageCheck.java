package onsite.judge.verify;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import onsite.catalog.ExampleSubmission;
import onsite.exercise.AnswerCheckerType;
import onsite.exercise.BannedTechnique;
import onsite.exercise.Judgement;
import onsite.exercise.JudgingListener;
import onsite.exercise.Language;
import onsite.exercise.Problem;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;
import onsite.exercise.Verdict;
import onsite.exercise.text.HumanFormat;
import onsite.judge.Judge;
import onsite.judge.ReferenceSolutionRunner;
import onsite.judge.SignatureAdapters;
import onsite.judge.check.AnswerChecker;
import onsite.judge.tests.BrokenPackageException;
import onsite.judge.tests.CpuLimitCalibrator;
import onsite.judge.tests.TestCase;
import onsite.judge.tests.TestCaseCache;
import onsite.runner.language.Program;
import onsite.runner.run.FunctionSubmissionRunner;

/// Verifies a problem package by running everything in it.
public final class PackageCheck {
    private static final int WRONG_ANSWERS_MIN = 4;
    private static final long VISIBLY_SLOW_MICROS = 15_000;

    private final Judge judge;
    private final TestCaseCache tests;
    private final ReferenceSolutionRunner solutions;
    private final AnswerChecker checker;
    private final CpuLimitCalibrator limits;
    private final FunctionSubmissionRunner runner;
    private final MutationTesting mutation;
    private final DeclaredComplexityCheck complexityCheck;

    /// Notified before each step.
    public interface Listener {
        void step(String what);
    }

    public PackageCheck(Judge judge) {
        Judge.Components components = judge.components();
        this.judge = judge;
        this.tests = components.tests();
        this.solutions = components.solutions();
        this.checker = components.checker();
        this.limits = components.limits();
        this.runner = components.runner();
        this.mutation = new MutationTesting(judge, components.java(), runner, checker);
        this.complexityCheck = new DeclaredComplexityCheck(judge, solutions);
    }

    /// @param mutants whether the tests have to kill mutants of the reference, too
    public PackageReport check(Problem problem, boolean mutants, Listener listener) throws InterruptedException {
        var faults = new ArrayList<String>();
        var warnings = new ArrayList<String>();
        var costs = new EnumMap<Language, SlowestSolutionTime>(Language.class);
        Optional<MutationReport> mutation = Optional.empty();
        List<ExampleSubmission> submissions = ExampleSubmission.list(problem.directory());
        int testCount = 0;
        try {
            listener.step("tests");
            List<TestCase> cases = tests.of(problem);
            testCount = cases.size();
            examples(problem, "statement.md", cases, faults);
            bruteForce(problem, cases, faults);
            var spare = new DifferentialTester(problem, tests, runner, checker);
            try (Program bruteForce = solutions.bruteForce(problem)) {
                spare.difference(bruteForce)
                        .ifPresent(input -> faults.add("the brute force and the reference disagree on " + input));
            }
            kinds(cases, faults);
            followUps(problem, cases, submissions, faults, warnings);
            presence(submissions, faults);
            faults.addAll(SignatureAdapters.missing(problem.directory()));
            for (String word : SpoilerCheck.givingAway(problem)) {
                warnings.add("statement.md says '" + word + "', which gives the answer away");
            }
            bans(problem, faults);
            drivers(problem, submissions, faults);
            Map<ExampleSubmission, Judgement> accepted = judgeAll(problem, submissions, listener, costs, faults);
            listener.step("growth");
            faults.addAll(complexityCheck.contradictions(problem, accepted));
            costs.values().stream()
                    .filter(SlowestSolutionTime::isMoreThanHalf)
                    .forEach(cost -> warnings.add("submissions/accepted in %s needs more than half of its CPU limit: %s"
                            .formatted(cost.language().label(), cost)));
            if (mutants) {
                listener.step("mutants");
                mutation = Optional.of(
                        this.mutation.test(problem, solutions.referenceFile(problem), cases, spare, faults));
            }
        } catch (BrokenPackageException e) {
            faults.add(String.valueOf(e.getMessage()));
        } catch (IOException e) {
            faults.add("could not be checked: " + e.getMessage());
        }
        return new PackageReport(
                faults, warnings, testCount, submissions.size(), List.copyOf(costs.values()), mutation);
    }

    /// Only the mutation testing of a [#check].
    MutationReport testMutants(Problem problem, List<String> faults)
            throws IOException, InterruptedException, BrokenPackageException {
        var spare = new DifferentialTester(problem, tests, runner, checker);
        return mutation.test(problem, solutions.referenceFile(problem), tests.of(problem), spare, faults);
    }

    /// Judges only the accepted solutions.
    public PackageReport checkSolutions(Problem problem, Listener listener) throws InterruptedException {
        var faults = new ArrayList<String>();
        var costs = new EnumMap<Language, SlowestSolutionTime>(Language.class);
        List<ExampleSubmission> all = ExampleSubmission.list(problem.directory());
        List<ExampleSubmission> accepted =
                all.stream().filter(ExampleSubmission::solvesEverything).toList();
        presence(all, faults);
        int testCount = 0;
        try {
            listener.step("tests");
            testCount = tests.of(problem).size();
            judgeAll(problem, accepted, listener, costs, faults);
        } catch (BrokenPackageException e) {
            faults.add(String.valueOf(e.getMessage()));
        } catch (IOException e) {
            faults.add("could not be checked: " + e.getMessage());
        }
        return new PackageReport(
                faults, List.of(), testCount, accepted.size(), List.copyOf(costs.values()), Optional.empty());
    }

    /// @return the judgements of those that were accepted
    private Map<ExampleSubmission, Judgement> judgeAll(
            Problem problem,
            List<ExampleSubmission> submissions,
            Listener listener,
            Map<Language, SlowestSolutionTime> costs,
            List<String> faults)
            throws IOException, InterruptedException, BrokenPackageException {
        listener.step("limits");
        var judged = new HashMap<ExampleSubmission, Judgement>();
        measureLimits(problem, submissions, judged);
        var accepted = new LinkedHashMap<ExampleSubmission, Judgement>();
        for (ExampleSubmission submission : submissions) {
            if (!ReferenceSolutionRunner.isBruteForce(submission)) {
                listener.step(problem.directory().relativize(submission.file()).toString());
                Optional<Judgement> judgement =
                        verdict(problem, submission, Optional.ofNullable(judged.get(submission)), costs, faults);
                boolean isAccepted = judgement.isPresent() && judgement.get().verdict() == Verdict.ACCEPTED;
                if (isAccepted && submission.solvesEverything()) {
                    accepted.put(submission, judgement.get());
                }
            }
        }
        listener.step("editorial");
        faults.addAll(new EditorialCodeCheck(judge).faults(problem));
        return accepted;
    }

    void examples(Problem problem, String file, List<TestCase> cases, List<String> faults)
            throws IOException, InterruptedException, BrokenPackageException {
        solutions.contradictedExample(problem).ifPresent(fault -> faults.add(file + ": " + fault));
        for (TestCase test : cases) {
            if (test.kind() == TestCase.Kind.SAMPLE) {
                judge.validate(problem, test.input())
                        .ifPresent(reason -> faults.add(file + ": " + test.name() + " is invalid: " + reason));
                judge.followUp(problem, test.input())
                        .ifPresent(question ->
                                faults.add(file + ": " + test.name() + " is beyond the known task: " + question));
            }
        }
    }

    private void bruteForce(Problem problem, List<TestCase> cases, List<String> faults)
            throws IOException, InterruptedException, BrokenPackageException {
        List<TestCase> small = cases.stream().filter(TestCase::isSmall).toList();
        List<String> answers = solutions.answerByBruteForce(
                problem, small.stream().map(TestCase::input).toList());
        for (int i = 0; i < small.size(); i++) {
            TestCase test = small.get(i);
            Optional<String> mismatch = checker.mismatch(problem, test.input(), test.expected(), answers.get(i));
            if (mismatch.isPresent()) {
                faults.add("the brute force answers %s to test '%s', the reference %s"
                        .formatted(shortened(answers.get(i)), test.name(), shortened(test.expected())));
                return; // one is enough to begin with
            }
        }
        if (problem.checker() instanceof AnswerCheckerType.AnyValid) {
            selfAgreement(problem, small, faults);
        }
    }

    /// Verifies that the custom checker accepts the reference's own answers. Otherwise it would reject everyone's.
    private void selfAgreement(Problem problem, List<TestCase> small, List<String> faults)
            throws IOException, InterruptedException, BrokenPackageException {
        for (TestCase test : small) {
            Optional<String> mismatch = checker.examined(problem, test.input(), test.expected(), test.expected());
            if (mismatch.isPresent()) {
                faults.add("check refuses the reference's answer to test '" + test.name() + "': " + mismatch.get());
                return;
            }
        }
    }

    private static String shortened(String text) {
        return HumanFormat.truncate(text, 120);
    }

    /// Only a solution proves a driver's call. JavaScript and TypeScript share theirs.
    private static void drivers(Problem problem, List<ExampleSubmission> submissions, List<String> faults) {
        for (Language language : List.of(Language.CPP, Language.TYPESCRIPT)) {
            boolean isSolved =
                    submissions.stream().anyMatch(each -> each.language() == language && each.solvesEverything());
            if (problem.driver(language).callsSolution() && !isSolved) {
                faults.add("submissions/accepted needs a solution in " + language.label() + ", to prove its driver");
            }
        }
    }

    private static void bans(Problem problem, List<String> faults) {
        String statement = problem.statement().replaceAll("\\s+", " ");
        for (BannedTechnique ban : BannedTechnique.values()) {
            if (problem.limits().bans().contains(ban) && !statement.contains(ban.words())) {
                faults.add("statement.md must state its ban with the words: " + ban.words());
            }
        }
    }

    private static void kinds(List<TestCase> cases, List<String> faults) {
        for (TestCase.Kind kind :
                EnumSet.of(TestCase.Kind.SAMPLE, TestCase.Kind.EDGE, TestCase.Kind.RANDOM, TestCase.Kind.SCALE)) {
            if (cases.stream().noneMatch(test -> test.kind() == kind && test.countsForVerdict())) {
                faults.add(
                        kind == TestCase.Kind.SAMPLE
                                ? "statement.md has no example block"
                                : "Tests.java has no "
                                        + kind.name().toLowerCase(Locale.ROOT)
                                        + " tests"
                                        + (cases.stream().allMatch(TestCase::countsForVerdict)
                                                ? ""
                                                : " inside the known task"));
            }
        }
    }

    private static void followUps(
            Problem problem,
            List<TestCase> cases,
            List<ExampleSubmission> submissions,
            List<String> faults,
            List<String> warnings) {
        List<String> questions = cases.stream()
                .filter(test -> !test.countsForVerdict())
                .map(TestCase::followUp)
                .toList();
        if (questions.isEmpty()
                && problem.complexity().usual().isEmpty()
                && problem.limits().followUpBans().isEmpty()) {
            return;
        }
        questions.stream()
                .filter(text -> !text.endsWith("?"))
                .findFirst()
                .ifPresent(text -> faults.add("Tests.java: known must ask a question, not '" + text + "'"));
        if (problem.statement().lines().noneMatch("## Follow-up"::equals)) {
            faults.add("statement.md must end with a section ## Follow-up");
        }
        if (submissions.stream().noneMatch(ExampleSubmission::expectsFollowUp)) {
            warnings.add("submissions/follow_up is empty: show what earns a follow-up");
        }
    }

    /// An error message if an accepted program got an unexpected follow-up, or missed an expected one.
    private Optional<String> followUpFault(Problem problem, ExampleSubmission packaged, Judgement judgement)
            throws IOException, InterruptedException {
        Optional<Judgement.FollowUp> followUp = judgement.followUp();
        if (packaged.solvesEverything()) {
            return followUp.map(asked -> " got a follow-up, so it belongs in follow_up: "
                    + asked.question()
                    + asked.failure().map(PackageCheck::cause).orElse(""));
        }
        if (!packaged.expectsFollowUp() || followUp.isPresent()) {
            return Optional.empty();
        }
        Submission code = ReferenceSolutionRunner.read(problem, packaged); // its growth may earn one
        return judge.judge(problem, code, new TestScope.All(), JudgingListener.NONE)
                        .followUp()
                        .isPresent()
                ? Optional.empty()
                : Optional.of(" was accepted without a follow-up");
    }

    static String cause(Judgement.Failure failure) {
        return ": " + (failure.test().isEmpty() ? "" : "test '" + failure.test() + "', ") + failure.message();
    }

    /// Every problem has a solution in each core language. Further languages are optional.
    static void languages(List<ExampleSubmission> submissions, List<String> faults) {
        var missing = new ArrayList<>(Language.CORE);
        submissions.stream()
                .filter(each -> each.solvesEverything() && !ReferenceSolutionRunner.isBruteForce(each))
                .forEach(each -> missing.remove(each.language()));
        missing.forEach(language -> faults.add("submissions/accepted has no solution in " + language.label()));
    }

    private static void presence(List<ExampleSubmission> submissions, List<String> faults) {
        languages(submissions, faults);
        List<Verdict> verdicts =
                submissions.stream().map(ExampleSubmission::expected).toList();
        int wrong = Collections.frequency(verdicts, Verdict.WRONG_ANSWER);
        if (wrong < WRONG_ANSWERS_MIN) {
            faults.add(
                    "submissions/wrong_answer has %s files; it needs at least %s".formatted(wrong, WRONG_ANSWERS_MIN));
        }
        // In a small known task, slow code only gets a follow-up.
        if (!verdicts.contains(Verdict.TIME_LIMIT_EXCEEDED)
                && submissions.stream().noneMatch(ExampleSubmission::expectsFollowUp)) {
            faults.add("submissions/time_limit_exceeded is empty: show what is too slow");
        }
    }

    /// @param known the judgement, if it was already judged
    /// @return empty if the language isn't installed
    private Optional<Judgement> verdict(
            Problem problem,
            ExampleSubmission packaged,
            Optional<Judgement> known,
            Map<Language, SlowestSolutionTime> costs,
            List<String> faults)
            throws IOException, InterruptedException, BrokenPackageException {
        if (!judge.toolchain(packaged.language()).isPresent()) {
            faults.add(packaged.language().label()
                    + " is not installed: "
                    + judge.toolchain(packaged.language()).advice());
            return Optional.empty();
        }
        Judgement judgement = known.isPresent()
                ? known.get()
                : judge.verdict(problem, ReferenceSolutionRunner.read(problem, packaged));
        Path file = problem.directory().relativize(packaged.file());
        if (judgement.verdict() == Verdict.ACCEPTED) {
            followUpFault(problem, packaged, judgement).ifPresent(fault -> faults.add(file + fault));
        }
        if (judgement.verdict() == Verdict.ACCEPTED && packaged.solvesEverything()) {
            costs.merge(
                    packaged.language(),
                    cost(problem, judgement),
                    (one, other) -> one.slowest().compareTo(other.slowest()) < 0 ? other : one);
        }
        if (judgement.verdict() != packaged.expected() && !isNarrowEscape(packaged, judgement)) {
            faults.add(file
                    + " earned "
                    + judgement.verdict().label()
                    + (judgement.followUp().isPresent() ? " with a follow-up" : "")
                    + ", its folder says "
                    + packaged.expected().label()
                    + judgement.failure().map(PackageCheck::cause).orElse(""));
        }
        return Optional.of(judgement);
    }

    /// Whether a program that should time out is visibly slow within the known task, and too slow beyond it. Which of
    /// the two stops it depends on the computer.
    private static boolean isNarrowEscape(ExampleSubmission packaged, Judgement judgement) {
        return packaged.expected() == Verdict.TIME_LIMIT_EXCEEDED
                && judgement.followUp().filter(Judgement.FollowUp::slow).isPresent()
                && slowestMicros(judgement) >= VISIBLY_SLOW_MICROS;
    }

    private SlowestSolutionTime cost(Problem problem, Judgement judgement)
            throws IOException, InterruptedException, BrokenPackageException {
        return new SlowestSolutionTime(
                judgement.language(),
                Duration.ofNanos(1_000 * slowestMicros(judgement)),
                limits.of(problem, judgement.language()));
    }

    /// If the limit for a language hasn't been measured yet, the run that judges its reference also
    /// measures it.
    private void measureLimits(
            Problem problem, List<ExampleSubmission> submissions, Map<ExampleSubmission, Judgement> judged)
            throws IOException, InterruptedException {
        for (ExampleSubmission submission : submissions) {
            Language language = submission.language();
            if (ReferenceSolutionRunner.isReference(submission)
                    && language.isCore()
                    && judge.toolchain(language).isPresent()
                    && !limits.isKnown(problem, language)) {
                Judgement found = judge.verdict(
                        problem,
                        ReferenceSolutionRunner.read(problem, submission),
                        problem.limits().cpuMax());
                if (found.verdict() == Verdict.ACCEPTED && found.followUp().isEmpty()) {
                    limits.remember(problem, language, slowestMicros(found));
                    judged.put(submission, found);
                }
            }
        }
    }

    private static long slowestMicros(Judgement judgement) {
        return judgement.cases().stream()
                .mapToLong(Judgement.CaseResult::cpuMicros)
                .max()
                .orElse(0);
    }
}
