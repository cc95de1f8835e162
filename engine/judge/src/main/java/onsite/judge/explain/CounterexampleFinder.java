package onsite.judge.explain;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import onsite.exercise.Judgement.Counterexample;
import onsite.exercise.Language;
import onsite.exercise.Problem;
import onsite.judge.check.AnswerChecker;
import onsite.judge.tests.BrokenPackageException;
import onsite.judge.tests.TestCase;
import onsite.judge.tests.TestSuitePool;
import onsite.judge.tests.TestSuiteProcess;
import onsite.runner.language.LanguageDefinition.Crash;
import onsite.runner.language.LanguageRegistry;
import onsite.runner.language.Program;
import onsite.runner.run.ExceptionMessages;
import onsite.runner.run.FunctionSubmissionRunner;
import onsite.runner.run.HarnessSession;
import onsite.runner.run.RunLog;

/// Finds the smallest input on which a submission fails. Thread-safe.
///
/// The reference solution and the submission each run in one process for the whole search, and a fresh process confirms
/// the result. So state that leaks between calls may mislead the search, but never the candidate.
///
/// @param budget wall time for one search; a quarter of it while other submissions are queued
/// @param othersWait whether other submissions are queued
public record CounterexampleFinder(
        TestSuitePool suites,
        AnswerChecker checker,
        FunctionSubmissionRunner runner,
        References references,
        Duration budget,
        BooleanSupplier othersWait) {
    private static final Duration CPU_PER_GUESS = Duration.ofMillis(500);
    private static final int COMPARED_MAX = 32;
    private static final int STARTS_MAX = 8;
    private static final int CONFIRMATIONS_MAX = 3;

    /// Provides a package's reference solution.
    public interface References {
        Program reference(Problem problem) throws IOException, InterruptedException, BrokenPackageException;
    }

    /// The kind of failure to preserve while shrinking.
    public enum Kind {
        WRONG_ANSWER,
        RUN_TIME_ERROR
    }

    /// A submission's program, and the kind of its failure.
    public record Suspect(Program program, Language language, Kind kind) {}

    /// The result of a search.
    ///
    /// @param passesAlone whether the first failing test passes in a fresh process: then the cause is leaked state
    ///     or randomness, not a single input
    /// @param smallest simpler than the first failing test
    public record Finding(boolean passesAlone, Optional<Counterexample> smallest) {}

    /// Searches only within the problem's standard version, or within the follow-up that the failed tests belong
    /// to.
    ///
    /// @param failed the tests with this kind of failure, in order; at least one
    public Finding of(Problem problem, Suspect suspect, List<TestCase> failed)
            throws IOException, InterruptedException, BrokenPackageException {
        long began = System.nanoTime();
        BooleanSupplier late = () -> isOver(System.nanoTime() - began);
        String followUp = failed.getFirst().followUp();
        try (var search = new Search(problem, followUp, suspect, late)) {
            String first = failed.getFirst().input();
            Optional<ShrinkCandidateRunner.Failing> alone =
                    search.of(List.of(first)).getFirst();
            if (alone.isEmpty() && search.answered()) {
                return new Finding(true, Optional.empty());
            }
            if (alone.isPresent() && late.getAsBoolean()) { // a deadlock takes long
                int size = InputShrinker.size(problem.signature(), first);
                return new Finding(false, Optional.of(counterexample(problem, first, alone.get(), size)));
            }
            List<String> starts = InputShrinker.simplestFirst(
                            problem.signature(),
                            failed.stream()
                                    .map(TestCase::input)
                                    .sorted(Comparator.comparingInt(String::length))
                                    .limit(COMPARED_MAX)
                                    .toList())
                    .stream()
                    .limit(STARTS_MAX)
                    .toList();
            List<Optional<ShrinkCandidateRunner.Failing>> outcomes = search.of(starts);
            int start = 0;
            while (start < outcomes.size() && outcomes.get(start).isEmpty()) {
                start++;
            }
            if (start == outcomes.size()) {
                return new Finding(false, Optional.empty());
            }
            var shrinker = new InputShrinker(problem.signature(), search, () -> search.gaveUp() || late.getAsBoolean());
            List<InputShrinker.Found> notLarger = shrinker.from(starts.get(start)).stream()
                    .filter(each -> !InputShrinker.isSimpler(problem.signature(), first, each.input()))
                    .toList();
            return new Finding(false, confirmed(problem, followUp, suspect, notLarger));
        }
    }

    private boolean isOver(long nanos) {
        return nanos > (othersWait.getAsBoolean() ? budget.dividedBy(4) : budget).toNanos();
    }

    /// The simplest input that also fails in a fresh process.
    private Optional<Counterexample> confirmed(
            Problem problem, String followUp, Suspect suspect, List<InputShrinker.Found> found)
            throws IOException, InterruptedException, BrokenPackageException {
        List<InputShrinker.Found> simplestFirst = new ArrayList<>(found);
        Collections.reverse(simplestFirst);
        for (InputShrinker.Found each : simplestFirst.subList(0, Math.min(CONFIRMATIONS_MAX, simplestFirst.size()))) {
            try (var alone = new Search(problem, followUp, suspect, () -> false)) {
                Optional<ShrinkCandidateRunner.Failing> failing =
                        alone.of(List.of(each.input())).getFirst();
                if (failing.isPresent()) {
                    return Optional.of(counterexample(problem, each.input(), failing.get(), each.size()));
                }
            }
        }
        return Optional.empty();
    }

    /// Builds a counterexample whose message describes this input, not the test that failed first.
    private Counterexample counterexample(
            Problem problem, String input, ShrinkCandidateRunner.Failing failing, int size)
            throws IOException, InterruptedException, BrokenPackageException {
        String message = failing.message().isEmpty()
                ? checker.mismatch(problem, input, failing.expected(), failing.actual())
                        .orElse("")
                : failing.message();
        return new Counterexample(
                input,
                failing.expected(),
                failing.actual(),
                size,
                message,
                Optional.of(failing.line()).filter(line -> line > 0));
    }

    /// Tries inputs by running the reference solution and the submission.
    private final class Search implements ShrinkCandidateRunner, AutoCloseable {
        private static final int PROCESSES_MAX = 8;
        private static final int AT_ONCE_MIN = 4;
        private static final int AT_ONCE_MAX = 512;
        private static final Duration QUICK = Duration.ofMillis(50);
        private static final long ANSWERED_CHARACTERS_MAX = 16 << 20;

        private final Problem problem;
        private final String followUp;
        private final Kind kind;
        private final Language language;
        private final BooleanSupplier late;
        private final RestartingProcess reference;
        private final RestartingProcess candidate;
        private boolean answered;

        /// @param late whether the time is up
        Search(Problem problem, String followUp, Suspect suspect, BooleanSupplier late)
                throws IOException, InterruptedException, BrokenPackageException {
            this.problem = problem;
            this.followUp = followUp;
            this.kind = suspect.kind();
            this.language = suspect.language();
            this.late = late;
            this.reference = new RestartingProcess(references.reference(problem));
            this.candidate = new RestartingProcess(suspect.program());
        }

        /// Whether the submission answered every input of the last batch.
        boolean answered() {
            return answered;
        }

        /// Whether the limit on process restarts was reached.
        boolean gaveUp() {
            return candidate.started >= PROCESSES_MAX || reference.started >= PROCESSES_MAX;
        }

        @Override
        public List<Optional<Failing>> of(List<String> inputs)
                throws IOException, InterruptedException, BrokenPackageException {
            List<Optional<Failing>> failing = new ArrayList<>(Collections.nCopies(inputs.size(), Optional.empty()));
            if (inputs.isEmpty()) {
                return failing;
            }
            BitSet valid = suites.ask(problem, suite -> suite.validAmong(inputs));
            List<Integer> places = alike(inputs, valid.stream().boxed().toList());
            List<Optional<RunLog.Outcome>> right =
                    reference.answers(places.stream().map(inputs::get).toList());
            List<Integer> answered = new ArrayList<>();
            List<String> expected = new ArrayList<>();
            for (int i = 0; i < places.size(); i++) {
                if (right.get(i).orElse(null) instanceof RunLog.Answered answer) {
                    answered.add(places.get(i));
                    expected.add(answer.json());
                }
            }
            List<Optional<RunLog.Outcome>> given =
                    candidate.answers(answered.stream().map(inputs::get).toList());
            this.answered = given.size() == inputs.size()
                    && given.stream().allMatch(outcome -> outcome.orElse(null) instanceof RunLog.Answered);
            judge(inputs, answered, expected, given, failing);
            return failing;
        }

        /// The indices of the valid inputs that belong to the same follow-up as the failure, or to none if it
        /// has none.
        private List<Integer> alike(List<String> inputs, List<Integer> valid)
                throws IOException, InterruptedException, BrokenPackageException {
            List<String> asked = valid.stream().map(inputs::get).toList();
            List<String> questions = suites.ask(problem, suite -> suite.followUps(asked));
            return IntStream.range(0, valid.size())
                    .filter(i -> questions.get(i).equals(followUp))
                    .mapToObj(valid::get)
                    .toList();
        }

        private Failing thrown(String expected, RunLog.Threw threw) {
            String sentence = ExceptionMessages.sentence(threw, problem.limits());
            return new Failing(expected, sentence, sentence, threw.line());
        }

        private void judge(
                List<String> inputs,
                List<Integer> places,
                List<String> expected,
                List<Optional<RunLog.Outcome>> given,
                List<Optional<Failing>> failing)
                throws IOException, InterruptedException, BrokenPackageException {
            var toCheck = new ArrayList<TestSuiteProcess.Answered>();
            var checked = new ArrayList<Integer>();
            for (int i = 0; i < places.size(); i++) {
                switch (given.get(i).orElse(null)) {
                    case RunLog.Answered(String json, long cpuMicros)
                    when kind == Kind.WRONG_ANSWER -> {
                        toCheck.add(new TestSuiteProcess.Answered(inputs.get(places.get(i)), expected.get(i), json));
                        checked.add(places.get(i));
                    }
                    case RunLog.Malformed(String message, long cpuMicros)
                    when kind == Kind.WRONG_ANSWER ->
                        failing.set(places.get(i), Optional.of(new Failing(expected.get(i), message, message, 0)));
                    case RunLog.Threw threw
                    when kind == Kind.RUN_TIME_ERROR && !ExceptionMessages.isAboutMemory(threw) ->
                        failing.set(places.get(i), Optional.of(thrown(expected.get(i), threw)));
                    case null, default -> {
                        // passes, or fails in another way
                    }
                }
            }
            BitSet wrong = checker.wrongAmong(problem, toCheck);
            wrong.stream()
                    .forEach(i -> failing.set(
                            checked.get(i),
                            Optional.of(new Failing(
                                    toCheck.get(i).expected(), toCheck.get(i).actual()))));
        }

        @Override
        public void close() {
            reference.close();
            candidate.close();
        }

        /// A program's process, restarted whenever it dies.
        private final class RestartingProcess implements AutoCloseable {
            private final Program program;
            private Optional<HarnessSession> conversation = Optional.empty();
            private int started;
            private long charactersAnswered;

            /// The batch size, which shrinks if inputs are slow, so that time and memory are checked often
            /// enough.
            private int atOnce = AT_ONCE_MIN;

            RestartingProcess(Program program) {
                this.program = program;
            }

            /// @return empty for each input that wasn't answered
            List<Optional<RunLog.Outcome>> answers(List<String> inputs) throws IOException, InterruptedException {
                var outcomes = new ArrayList<Optional<RunLog.Outcome>>();
                while (outcomes.size() < inputs.size()
                        && started <= PROCESSES_MAX
                        && (outcomes.isEmpty() || !late.getAsBoolean())) {
                    HarnessSession open = open();
                    long began = System.nanoTime();
                    int end = Math.min(inputs.size(), outcomes.size() + atOnce);
                    for (RunLog.Outcome outcome : open.ask(inputs.subList(outcomes.size(), end))) {
                        outcomes.add(Optional.of(outcome));
                        charactersAnswered += outcome instanceof RunLog.Answered answered
                                ? answered.json().length()
                                : 0;
                    }
                    atOnce = System.nanoTime() - began < QUICK.toNanos()
                            ? Math.min(AT_ONCE_MAX, 2 * atOnce)
                            : Math.max(1, atOnce / 4);
                    if (open.hasEnded()) {
                        if (outcomes.size() < end) {
                            outcomes.add(died(open));
                        }
                        close();
                    } else if (charactersAnswered > ANSWERED_CHARACTERS_MAX) {
                        close(); // a conversation remembers every answer
                    }
                }
                while (outcomes.size() < inputs.size()) {
                    outcomes.add(Optional.empty());
                }
                return outcomes;
            }

            private Optional<RunLog.Outcome> died(HarnessSession open) throws InterruptedException {
                if (open.ending() != RunLog.Ending.DIED) {
                    return Optional.empty();
                }
                Optional<Crash> crash = LanguageRegistry.of(language).crash(open.printed());
                String message = crash.map(Crash::message).orElse("the process ended before it answered");
                return Optional.of(
                        new RunLog.Threw(message, "", crash.flatMap(Crash::line).orElse(0), 0));
            }

            private HarnessSession open() throws IOException, InterruptedException {
                if (conversation.isEmpty()) {
                    started++;
                    conversation = Optional.of(runner.openSession(program, problem.limits(), CPU_PER_GUESS));
                }
                return conversation.get();
            }

            @Override
            public void close() {
                conversation.ifPresent(HarnessSession::close);
                conversation = Optional.empty();
                charactersAnswered = 0;
            }
        }
    }
}
