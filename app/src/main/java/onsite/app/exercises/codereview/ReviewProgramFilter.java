package onsite.app.exercises.codereview;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import onsite.catalog.ExampleSubmission;
import onsite.codebase.review.ProgramReview;
import onsite.codebase.review.ProgramUnderReview;
import onsite.codebase.review.ProgramUnderReview.Flaw;
import onsite.concurrency.Kata;
import onsite.exercise.ComplexityClass;
import onsite.exercise.Difficulty;
import onsite.exercise.Judgement;
import onsite.exercise.Judgement.Counterexample;
import onsite.exercise.Judgement.MeasuredComplexity;
import onsite.exercise.JudgingListener;
import onsite.exercise.Problem;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;
import onsite.exercise.Verdict;
import onsite.judge.Judge;
import onsite.judge.source.SourceText;
import onsite.judge.tests.BrokenPackageException;

/// Selects the solutions that make a good review: short ones that a careful colleague could have sent, and whose flaw a
/// reader can prove in two minutes.
final class ReviewProgramFilter {
    private static final int LINES_MAX = 30;
    private static final int INPUT_MAX = 60;
    private static final Pattern LOOP = Pattern.compile("^\\s*(for|while|do)\\b");
    private static final Pattern LOOP_OR_COMPREHENSION = Pattern.compile("\\bfor\\b|^\\s*(while|do)\\b");
    private static final Pattern TELLING = Pattern.compile("(?i)wrong|naive|brute|\\bbug");
    private static final Pattern CAVEAT = Pattern.compile("Don't (ship|submit) it:");

    /// Topics whose solutions can't be reviewed without a theorem that the statement doesn't give, or a game tree
    /// on paper.
    private static final Set<String> BEYOND_READING = Set.of("suffix-array", "game-theory");

    private ReviewProgramFilter() {}

    /// Excludes bug hunts: their statement says that "this code" hangs, which would be untrue of the code under
    /// review.
    static boolean suits(Kata kata) {
        return !kata.name().startsWith("Find the ");
    }

    /// Excludes a correct version whose first comment warns against it, such as one that spins. It passes the tests,
    /// but a reviewer would be right to send it back.
    static boolean isFitToMerge(Kata.Version version) {
        return !CAVEAT.matcher(version.about()).find();
    }

    /// The solutions that pass the static criteria. The correct ones are the reference solutions, which have the
    /// expected complexity.
    static List<ProgramUnderReview> readable(Problem problem) {
        if (problem.difficulty() == Difficulty.HARD || problem.topics().stream().anyMatch(BEYOND_READING::contains)) {
            return List.of();
        }
        List<ProgramUnderReview> all = new ArrayList<>();
        for (ExampleSubmission each : ExampleSubmission.list(problem.directory())) {
            Path file = each.file();
            String name = each.expected().folder() + "/" + file.getFileName();
            Optional<Flaw> flaw = flaw(each, file);
            if (flaw.isEmpty()) {
                continue;
            }
            CommentStrippedSource code = CommentStrippedSource.of(read(file), each.language());
            String about = flaw.get() == Flaw.NONE ? "" : code.about();
            var specimen =
                    new ProgramUnderReview(problem.id(), name, each.language(), code.source(), flaw.get(), about, "");
            all.add(specimen);
        }
        return all.stream()
                .filter(it ->
                        it.source().lines().filter(line -> !line.isBlank()).count() <= LINES_MAX)
                .filter(it -> !TELLING.matcher(it.source()).find())
                .filter(it -> it.flaw() != Flaw.SLOW || !isPlainlySlow(it))
                .filter(it -> it.flaw() != Flaw.WRONG || !mayBeSlowToo(it, problem, all))
                .toList();
    }

    /// "It's slow" counts as a miss for a wrong program, so it must not be true. Wrong programs aren't measured;
    /// the heuristic is whether the loops nest deeper than both the reference solution's and the expected
    /// complexity allow.
    private static boolean mayBeSlowToo(ProgramUnderReview program, Problem problem, List<ProgramUnderReview> all) {
        int expected = all.stream()
                .filter(it -> it.flaw() == Flaw.NONE && it.language() == program.language())
                .mapToInt(it -> nesting(it.source(), LOOP_OR_COMPREHENSION))
                .max()
                .orElse(0);
        int allowed = Math.max(1, ProgramReview.degree(problem.complexity().time()));
        return nesting(program.source(), LOOP_OR_COMPREHENSION) > Math.max(allowed, expected);
    }

    /// The maximum loop nesting depth, based on indentation.
    private static int nesting(String source, Pattern loop) {
        var open = new ArrayDeque<Integer>();
        int most = 0;
        for (String line : source.lines().filter(it -> !it.isBlank()).toList()) {
            int indent = line.length() - line.stripLeading().length();
            open.removeIf(outer -> outer >= indent);
            if (loop.matcher(line).find()) {
                open.push(indent);
                most = Math.max(most, open.size());
            }
        }
        return most;
    }

    private static Optional<Flaw> flaw(ExampleSubmission each, Path file) {
        return switch (each.expected()) {
            case ACCEPTED -> {
                boolean isReference =
                        each.solvesEverything() && file.endsWith(each.language().fileName());
                yield isReference ? Optional.of(Flaw.NONE) : Optional.empty();
            }
            case WRONG_ANSWER -> Optional.of(Flaw.WRONG);
            case TIME_LIMIT_EXCEEDED -> Optional.of(Flaw.SLOW);
            default -> Optional.empty();
        };
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Nested loops and recursion are too easy to spot. A good review hides its cost in a call.
    static boolean isPlainlySlow(ProgramUnderReview program) {
        if (nesting(program.source(), LOOP) > 1) {
            return true;
        }
        return SourceText.of(program.with(program.source())).functions().stream()
                .anyMatch(it -> Pattern.compile("(?<![\\w.])(self\\.|this\\.)?" + it.name() + "\\(")
                        .matcher(it.body())
                        .find());
    }

    /// Runs a flawed program to get evidence of its flaw.
    ///
    /// @param known the existing evidence, which is kept if it still holds
    /// @return a short failing input, or its measured time complexity; empty if it fails an example, which its
    ///     author would have noticed, or if there's no such evidence
    static Optional<String> evidence(Judge judge, Problem problem, ProgramUnderReview program, Optional<String> known)
            throws InterruptedException {
        Submission code = program.with(program.source());
        if (judge.judge(problem, code, new TestScope.Samples(), JudgingListener.NONE)
                        .verdict()
                != Verdict.ACCEPTED) {
            return Optional.empty();
        }
        if (program.flaw() == Flaw.WRONG && known.isPresent() && fails(judge, problem, code, known.get())) {
            return known;
        }
        Judgement all = judge.judge(problem, code, new TestScope.All(), JudgingListener.NONE);
        if (program.flaw() == Flaw.SLOW) {
            if (all.verdict() != Verdict.TIME_LIMIT_EXCEEDED
                    && all.followUp().filter(Judgement.FollowUp::slow).isEmpty()) {
                return Optional.empty();
            }
            return all.complexity()
                    .flatMap(MeasuredComplexity::measured)
                    .filter(growth -> ProgramReview.degree(growth)
                            > ProgramReview.degree(problem.complexity().time()))
                    .map(ComplexityClass::notation);
        }
        if (all.verdict() != Verdict.WRONG_ANSWER) {
            return Optional.empty();
        }
        return all.failure().stream()
                .flatMap(it -> Stream.concat(it.smallest().map(Counterexample::input).stream(), it.input().stream()))
                .filter(input -> input.length() <= INPUT_MAX)
                .findFirst();
    }

    private static boolean fails(Judge judge, Problem problem, Submission code, String input)
            throws InterruptedException {
        try {
            return judge.validate(problem, input).isEmpty()
                    && judge.judge(problem, code, new TestScope.Custom(List.of(input)), JudgingListener.NONE)
                                    .verdict()
                            == Verdict.WRONG_ANSWER;
        } catch (IOException | BrokenPackageException _) {
            return false; // the run on all tests says what's wrong
        }
    }
}
