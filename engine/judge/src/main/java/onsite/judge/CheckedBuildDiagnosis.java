package onsite.judge;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import onsite.exercise.Judgement.Counterexample;
import onsite.exercise.Judgement.Failure;
import onsite.exercise.Verdict;
import onsite.runner.language.Program;
import onsite.runner.run.ExceptionMessages;
import onsite.runner.run.RunLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs a failure's inputs in the [checked build][Program#checked], and adds the mistake that it finds, with its line.
/// That replaces the message of a crash, and follows that of a wrong answer. The verdict stays.
record CheckedBuildDiagnosis(VerdictExplainer.JudgedRun judged, Program checked) {
    private static final Logger LOG = LoggerFactory.getLogger(CheckedBuildDiagnosis.class);
    private static final Duration CPU_MAX = Duration.ofSeconds(3);

    /// @return whether it found a mistake
    static boolean add(VerdictExplainer.JudgedRun judged) throws InterruptedException {
        try {
            return diagnose(judged);
        } catch (IOException e) {
            LOG.warn("the checked build failed, so the verdict has no line: {}", e.getMessage());
            return false;
        }
    }

    private static boolean diagnose(VerdictExplainer.JudgedRun judged) throws IOException, InterruptedException {
        Optional<Program> built = judged.conclusion().failed().isEmpty()
                ? Optional.empty()
                : judged.program().checked();
        if (built.isEmpty()) {
            return false;
        }
        try (Program checked = built.get()) {
            Failure before = judged.conclusion().failure().orElseThrow();
            Failure after = new CheckedBuildDiagnosis(judged, checked).explained(before);
            judged.conclusion().overrule(judged.conclusion().verdict(), after);
            return !after.equals(before);
        }
    }

    private Failure explained(Failure failure) throws IOException, InterruptedException {
        Optional<Counterexample> smallest = failure.smallest();
        if (smallest.isPresent()) {
            Counterexample small = smallest.get();
            Failure found = mistake(small.input(), Failure.of(small.message(), small.line()));
            smallest = Optional.of(new Counterexample(
                    small.input(),
                    small.expected(),
                    small.answer().orElse(found.message()),
                    small.size(),
                    found.message(),
                    found.line()));
        }
        Failure found = mistake(judged.conclusion().failed().getFirst().input(), failure);
        return new Failure(
                failure.test(),
                failure.input(),
                failure.expected(),
                failure.actual(),
                smallest,
                found.message(),
                found.line());
    }

    /// @return a failure with the mistake's message and line; `known` if there is none
    private Failure mistake(String input, Failure known) throws IOException, InterruptedException {
        RunLog log = judged.repetition()
                .runner()
                .run(checked, judged.problem().limits(), CPU_MAX, List.of(input), (_, _) -> true);
        if (log.outcomes().isEmpty()
                || !(log.outcomes().getFirst() instanceof RunLog.Threw threw)
                || ExceptionMessages.isAboutMemory(threw)) {
            return known;
        }
        String message = ExceptionMessages.sentence(threw, judged.problem().limits());
        if (message.endsWith("stack overflow") && !known.message().startsWith(message)) {
            return known; // this build's calls need more stack
        }
        boolean replaces = known.message().isEmpty() || judged.conclusion().verdict() == Verdict.RUN_TIME_ERROR;
        return Failure.of(
                replaces ? message : known.message() + "; " + message,
                Optional.of(threw.line()).filter(line -> line > 0));
    }
}
