package onsite.exercise;

import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A verdict with its evidence. Accepted means that every test of the standard version of the problem passed.
///
/// @param testsPassed of those that were run
/// @param testsTotal in the set, run or not
/// @param cases one for each test that was run, in order, unless it's [#abridged]
/// @param diagnostics compiler messages, with the line numbers of the candidate's source
/// @param memoryBytesMax above the baseline of the warm process; 0 if it couldn't be measured
/// @param sandbox how the run was isolated, such as `bubblewrap+cgroup1`
/// @param followUp for accepted code that doesn't handle everything beyond the standard version
/// @param evidence in a record that the grader owns
/// @param fallback names the version that ran and says why, if it isn't the one that the terminal uses
/// @param abridgedFrom the totals of all tests that were run, if `cases` has only some
public record Judgement(
        Verdict verdict,
        ExerciseId exercise,
        Language language,
        int testsPassed,
        int testsTotal,
        Optional<Failure> failure,
        List<CaseResult> cases,
        List<CompilerMessage> diagnostics,
        Optional<MeasuredComplexity> complexity,
        Timings timings,
        long memoryBytesMax,
        String sandbox,
        Optional<FollowUp> followUp,
        Optional<Evidence> evidence,
        Optional<String> fallback,
        Optional<TestTotals> abridgedFrom)
        implements JudgeResult {
    /// The message prefix for code that compiles but doesn't match the problem's signature.
    public static final String SIGNATURE_MISMATCH = "Your code compiles, but it doesn't fit this problem: ";

    private static final int PRINTING_CASES_MAX = 3;

    public Judgement {
        cases = List.copyOf(cases);
        diagnostics = List.copyOf(diagnostics);
        if (testsPassed < 0 || testsPassed > testsTotal) {
            throw new IllegalArgumentException(testsPassed + " of " + testsTotal + " tests can't have passed");
        }
        if (verdict == Verdict.ACCEPTED && (failure.isPresent() || testsPassed != testsTotal)) {
            throw new IllegalArgumentException("accepted needs every test passed and no failure");
        }
    }

    /// A judgement without a follow-up or evidence.
    public Judgement(
            Verdict verdict,
            ExerciseId exercise,
            Language language,
            int testsPassed,
            int testsTotal,
            Optional<Failure> failure,
            List<CaseResult> cases,
            List<CompilerMessage> diagnostics,
            Optional<MeasuredComplexity> complexity,
            Timings timings,
            long memoryBytesMax,
            String sandbox) {
        this(
                verdict,
                exercise,
                language,
                testsPassed,
                testsTotal,
                failure,
                cases,
                diagnostics,
                complexity,
                timings,
                memoryBytesMax,
                sandbox,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    /// The question that an interviewer would ask next.
    ///
    /// @param question such as `What if the list is empty?`
    /// @param slow whether the code needs to be faster
    /// @param failure the input or the line that raises the question; empty if only the measured
    ///   growth does
    /// @param bruteForce whether the code is slow because its complexity is worse than the usual solution's
    public record FollowUp(String question, boolean slow, Optional<Failure> failure, boolean bruteForce) {
        public FollowUp(String question, boolean slow, Optional<Failure> failure) {
            this(question, slow, failure, false);
        }
    }

    /// A Judge Error: Onsite or the machine failed, so the submission has no real verdict.
    public static Judgement error(Submission submission, String message, String sandbox) {
        return withoutCases(
                submission, Verdict.JUDGE_ERROR, 0, Failure.of(message, Optional.empty()), Timings.NONE, sandbox);
    }

    /// A failure that has no results of single tests.
    public static Judgement withoutCases(
            Submission submission, Verdict verdict, int testsTotal, Failure failure, Timings timings, String sandbox) {
        return of(submission, verdict, 0, testsTotal, Optional.of(failure), List.of(), List.of(), timings, sandbox);
    }

    /// A judgement that has measured neither complexity nor memory.
    public static Judgement of(
            Submission submission,
            Verdict verdict,
            int passed,
            int total,
            Optional<Failure> failure,
            List<CaseResult> cases,
            List<CompilerMessage> messages,
            Timings timings,
            String sandbox) {
        return new Judgement(
                verdict,
                submission.exercise(),
                submission.language(),
                passed,
                total,
                failure,
                cases,
                messages,
                Optional.empty(),
                timings,
                0,
                sandbox);
    }

    /// @param messages at least one; the first becomes the failure
    public static Judgement compileError(
            Submission submission, List<CompilerMessage> messages, int testsTotal, Timings timings, String sandbox) {
        Optional<Failure> failure = Optional.of(Failure.of(messages.getFirst()));
        return of(submission, Verdict.COMPILE_ERROR, 0, testsTotal, failure, List.of(), messages, timings, sandbox);
    }

    public TestTotals totals() {
        return abridgedFrom.orElseGet(() -> TestTotals.of(cases));
    }

    /// Keeps the totals, and only the tests that someone will look at: the first one, those with an input, those that
    /// a failure names, the slowest one, and the first few that printed.
    public Judgement abridged() {
        Set<String> failing = Stream.concat(failure.stream(), followUp.flatMap(FollowUp::failure).stream())
                .map(Failure::test)
                .collect(Collectors.toSet());
        Set<CaseResult> notable = Collections.newSetFromMap(new IdentityHashMap<>());
        cases.stream().findFirst().ifPresent(notable::add);
        cases.stream().max(Comparator.comparingLong(CaseResult::cpuMicros)).ifPresent(notable::add);
        cases.stream()
                .filter(test -> !test.printed().isEmpty())
                .limit(PRINTING_CASES_MAX)
                .forEach(notable::add);
        List<CaseResult> kept = cases.stream()
                .filter(test -> test.input().isPresent() || failing.contains(test.name()) || notable.contains(test))
                .toList();
        return kept.size() == cases.size() ? this : with(failure, kept, diagnostics, Optional.of(totals()));
    }

    public Judgement withoutComplexity() {
        return new Judgement(
                verdict,
                exercise,
                language,
                testsPassed,
                testsTotal,
                failure,
                cases,
                diagnostics,
                Optional.empty(),
                timings,
                memoryBytesMax,
                sandbox,
                followUp,
                evidence,
                fallback,
                abridgedFrom);
    }

    /// The evidence, if it has this type.
    public <E extends Evidence> Optional<E> evidence(Class<E> type) {
        return evidence.filter(type::isInstance).map(type::cast);
    }

    public Judgement withEvidence(Evidence found) {
        return new Judgement(
                verdict,
                exercise,
                language,
                testsPassed,
                testsTotal,
                failure,
                cases,
                diagnostics,
                complexity,
                timings,
                memoryBytesMax,
                sandbox,
                followUp,
                Optional.of(found),
                fallback,
                abridgedFrom);
    }

    public Judgement withFallback(String note) {
        return new Judgement(
                verdict,
                exercise,
                language,
                testsPassed,
                testsTotal,
                failure,
                cases,
                diagnostics,
                complexity,
                timings,
                memoryBytesMax,
                sandbox,
                followUp,
                evidence,
                Optional.of(note),
                abridgedFrom);
    }

    public Judgement withCases(List<CaseResult> others) {
        return with(failure, others, diagnostics, abridgedFrom);
    }

    private Judgement with(
            Optional<Failure> failure,
            List<CaseResult> cases,
            List<CompilerMessage> diagnostics,
            Optional<TestTotals> abridgedFrom) {
        return new Judgement(
                verdict,
                exercise,
                language,
                testsPassed,
                testsTotal,
                failure,
                cases,
                diagnostics,
                complexity,
                timings,
                memoryBytesMax,
                sandbox,
                followUp,
                evidence,
                fallback,
                abridgedFrom);
    }

    /// The verdict's display name. A signature mismatch shows as Wrong Signature, although scripts see a Compile
    /// Error. Passing nothing but examples isn't called Accepted.
    public String label() {
        Optional<TestAuthor> ofExamples = evidence(TestAuthor.class).filter(author -> !author.runsGeneratedCode());
        if (verdict == Verdict.ACCEPTED && ofExamples.isPresent()) {
            return (ofExamples.get() == TestAuthor.CANDIDATE ? "Passed your " : "Passed the ")
                    + (testsTotal == 1 ? "example" : testsTotal + " examples");
        }
        boolean misfit = verdict == Verdict.COMPILE_ERROR
                && !diagnostics.isEmpty()
                && diagnostics.getFirst().message().startsWith(SIGNATURE_MISMATCH);
        return misfit ? "Wrong Signature" : verdict.label();
    }

    /// The first failure. Inputs and answers are canonical JSON, truncated if they're too long.
    ///
    /// @param test the name of the test; empty if no test had started
    /// @param expected empty if it doesn't apply, as for a compile error
    /// @param smallest the shrunk counterexample, with its own message and line
    /// @param message one sentence about `input`
    /// @param line in the candidate's source, 1-based
    public record Failure(
            String test,
            Optional<String> input,
            Optional<String> expected,
            Optional<String> actual,
            Optional<Counterexample> smallest,
            String message,
            Optional<Integer> line) {

        /// One sentence about the input that is shown first: the smallest one, if there is one.
        public String firstMessage() {
            return explained().map(Counterexample::message).orElse(message);
        }

        /// The line at which the submission fails on the input that is shown first.
        public Optional<Integer> firstLine() {
            return explained().map(Counterexample::line).orElse(line);
        }

        /// The smallest input may have no message.
        private Optional<Counterexample> explained() {
            return smallest.filter(each -> !each.message().isEmpty());
        }

        /// A failure that isn't tied to a test, such as a compile error.
        public static Failure of(String message, Optional<Integer> line) {
            return new Failure(
                    "", Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), message, line);
        }

        public static Failure of(CompilerMessage error) {
            return of(error.message(), Optional.of(error.line()).filter(line -> line > 0));
        }

        /// The failure of this test, without a line.
        public static Failure of(CaseResult test) {
            return new Failure(
                    test.name(),
                    test.input(),
                    test.expected(),
                    test.actual(),
                    Optional.empty(),
                    test.message(),
                    Optional.empty());
        }

        public Failure withSmallest(Counterexample found) {
            return new Failure(test, input, expected, actual, Optional.of(found), message, line);
        }
    }

    /// A shrunk input on which the submission also fails.
    ///
    /// @param size the total number of elements in the input
    /// @param message one sentence about this input; may be empty
    /// @param line in the candidate's source, 1-based, if the failure has one
    public record Counterexample(
            String input, String expected, String actual, int size, String message, Optional<Integer> line) {

        /// The submission's answer; empty if `actual` only repeats the error message.
        public Optional<String> answer() {
            return actual.equals(message) ? Optional.empty() : Optional.of(actual);
        }
    }

    /// The result of one test. Input, expected and actual are kept for samples and custom input, and are empty
    /// otherwise.
    ///
    /// @param cpuMicros measured around the call
    /// @param printed the submission's output during this test, truncated
    /// @param stage the 1-based level or part that this test counts toward, if any
    public record CaseResult(
            String name,
            Verdict verdict,
            long cpuMicros,
            Optional<String> input,
            Optional<String> expected,
            Optional<String> actual,
            String printed,
            String message,
            Optional<Integer> stage) {
        /// The result of a test that belongs to no stage.
        public CaseResult(
                String name,
                Verdict verdict,
                long cpuMicros,
                Optional<String> input,
                Optional<String> expected,
                Optional<String> actual,
                String printed,
                String message) {
            this(name, verdict, cpuMicros, input, expected, actual, printed, message, Optional.empty());
        }

        /// A result that has only a verdict and a message.
        public static CaseResult of(String name, Verdict verdict, String message) {
            return new CaseResult(name, verdict, 0, Optional.empty(), Optional.empty(), Optional.empty(), "", message);
        }

        public boolean passed() {
            return verdict == Verdict.ACCEPTED;
        }

        public CaseResult withValues(Optional<String> input, Optional<String> expected, Optional<String> actual) {
            return new CaseResult(name, verdict, cpuMicros, input, expected, actual, printed, message, stage);
        }

        public CaseResult withStage(int number) {
            return new CaseResult(
                    name, verdict, cpuMicros, input, expected, actual, printed, message, Optional.of(number));
        }
    }

    /// @param line 1-based
    /// @param column 1-based, or 0 if unknown
    public record CompilerMessage(String file, int line, int column, boolean error, String message) {
        /// An error that belongs to no file.
        public static CompilerMessage general(String message) {
            return new CompilerMessage("", 0, 0, true, message);
        }
    }

    /// The measured growth of the running time in the input size n, with related measurements.
    ///
    /// @param measured empty if the measurement was inconclusive
    /// @param statement the check of the complexity that the candidate stated, if any
    /// @param memory empty if it wasn't measured
    /// @param timesReference the running time as a multiple of the reference solution's, if that is more than
    ///     usually allowed
    public record MeasuredComplexity(
            ComplexityClass expected,
            Optional<ComplexityClass> measured,
            double exponent,
            List<Point> points,
            Optional<ComplexityClaim> statement,
            Optional<MeasuredMemory> memory,
            Optional<Double> timesReference) {
        public MeasuredComplexity {
            points = List.copyOf(points);
        }

        /// Creates a result with time measurements only.
        public MeasuredComplexity(
                ComplexityClass expected, Optional<ComplexityClass> measured, double exponent, List<Point> points) {
            this(expected, measured, exponent, points, Optional.empty(), Optional.empty(), Optional.empty());
        }

        /// Whether the time grows as expected, or more slowly.
        public boolean isAsExpected() {
            return measured.filter(growth -> growth.compareTo(expected) <= 0).isPresent();
        }

        public MeasuredComplexity withExpected(ComplexityClass other) {
            return new MeasuredComplexity(other, measured, exponent, points, statement, memory, timesReference);
        }

        public MeasuredComplexity withStatement(Optional<ComplexityClaim> found) {
            return new MeasuredComplexity(expected, measured, exponent, points, found, memory, timesReference);
        }

        public MeasuredComplexity withMemory(Optional<MeasuredMemory> found) {
            return new MeasuredComplexity(expected, measured, exponent, points, statement, found, timesReference);
        }

        public MeasuredComplexity withTimesReference(double times) {
            return new MeasuredComplexity(expected, measured, exponent, points, statement, memory, Optional.of(times));
        }

        /// @param size n
        public record Point(long size, long cpuMicros) {}
    }

    /// The result of checking the candidate's stated complexity against the measurements.
    ///
    /// @param others the complexities that also fit if it's confirmed, or that fit instead if it's refuted
    public record ComplexityClaim(ComplexityClass stated, Outcome outcome, List<ComplexityClass> others) {
        public ComplexityClaim {
            others = List.copyOf(others);
        }

        public enum Outcome {
            CONFIRMED("confirmed"),
            REFUTED("refuted"),
            NOT_CLEAR("not clear");

            private final String words;

            Outcome(String words) {
                this.words = words;
            }

            public String words() {
                return words;
            }
        }
    }

    /// The measured growth of heap usage in the input size n. Includes the input and the answer, but not stacks.
    ///
    /// @param expected the larger of the required extra space and the memory that any solution has to hold
    /// @param measured empty if the measurement was inconclusive
    /// @param extra the same without the input; empty if it wasn't measured, and in the nested value
    public record MeasuredMemory(
            ComplexityClass expected,
            Optional<ComplexityClass> measured,
            Kind kind,
            List<Amount> amounts,
            Optional<MeasuredMemory> extra) {
        public MeasuredMemory {
            amounts = List.copyOf(amounts);
        }

        public MeasuredMemory(
                ComplexityClass expected, Optional<ComplexityClass> measured, Kind kind, List<Amount> amounts) {
            this(expected, measured, kind, amounts, Optional.empty());
        }

        public MeasuredMemory withExtra(MeasuredMemory found) {
            return new MeasuredMemory(expected, measured, kind, amounts, Optional.of(found));
        }

        /// The memory metric.
        public enum Kind {
            /// Peak live memory.
            HELD("held"),
            /// Total allocations, including freed memory: an upper bound on the peak.
            ALLOCATED("allocated");

            private final String word;

            Kind(String word) {
                this.word = word;
            }

            public String word() {
                return word;
            }
        }

        /// @param size n
        public record Amount(long size, long bytes) {}
    }

    public record Timings(Duration compile, Duration run, Duration total) {
        public static final Timings NONE = new Timings(Duration.ZERO, Duration.ZERO, Duration.ZERO);

        /// The time until now, for graders that don't time the compiler separately.
        ///
        /// @param start a value of [System#nanoTime]
        public static Timings since(long start) {
            Duration took = Duration.ofNanos(System.nanoTime() - start);
            return new Timings(Duration.ZERO, took, took);
        }
    }
}
