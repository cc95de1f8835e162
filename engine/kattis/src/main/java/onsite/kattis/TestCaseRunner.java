package onsite.kattis;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.exercise.Language;
import onsite.exercise.Verdict;
import onsite.runner.language.StdioProgram;
import onsite.runner.run.CapturedOutput;
import onsite.runner.run.LaunchSpec;
import onsite.runner.run.RunLimits;
import onsite.runner.run.RunLog;
import onsite.runner.run.StdinSource;
import onsite.runner.run.StdioRun;
import onsite.runner.run.StdioRunner;

/// Runs a submission on one test at a time, and validates each output.
record TestCaseRunner(
        KattisPackage.Contents pack,
        List<CustomValidator> validators,
        StdioRunner runner,
        StdioProgram program,
        Language language,
        RunLimits allowance) {
    private static final int SHOWN_BYTES = 2 << 10;

    TestOutcome run(KattisTestCase test) throws IOException, InterruptedException {
        var launch = new LaunchSpec(program, test.arguments(), List.of(), Optional.empty(), allowance);
        if (pack.interactive()) {
            return talk(test, launch);
        }
        StdioRun run = runner.run(launch, StdinSource.of(test.input()));
        Optional<RunFailure> crash = RunFailure.of(run, allowance, language);
        return crash.isPresent()
                ? crashed(test, run, crash.get(), Map.of())
                : outcome(test, run, verify(pack, validators, test, run.output()), Optional.empty());
    }

    /// The validators' result for one output.
    record Verification(Verdict verdict, String message, Map<String, String> feedback) {}

    /// All validators have to accept.
    static Verification verify(
            KattisPackage.Contents pack, List<CustomValidator> validators, KattisTestCase test, CapturedOutput output)
            throws IOException, InterruptedException {
        if (validators.isEmpty()) {
            return compared(pack, test, output);
        }
        String report = "";
        Map<String, String> feedback = Map.of();
        for (CustomValidator validator : validators) {
            CustomValidator.Finding finding = validator.judge(test, output.feed());
            if (finding.accepts().isEmpty()) {
                return new Verification(Verdict.JUDGE_ERROR, finding.sentence(), finding.feedback());
            }
            if (!finding.accepts().get()) {
                return new Verification(
                        Verdict.WRONG_ANSWER,
                        finding.sentence().isEmpty()
                                ? "the validator " + validator.name() + " rejects the output"
                                : finding.sentence(),
                        finding.feedback());
            }
            report = finding.sentence();
            feedback = finding.feedback();
        }
        return new Verification(Verdict.ACCEPTED, report, feedback);
    }

    private static Verification compared(KattisPackage.Contents pack, KattisTestCase test, CapturedOutput output)
            throws IOException {
        try {
            var answer = new CapturedOutput(Files.readAllBytes(test.answer()));
            Optional<String> mismatch = DefaultValidator.of(test.validatorArguments(""), pack.format())
                    .mismatch(output, answer);
            return new Verification(
                    mismatch.isEmpty() ? Verdict.ACCEPTED : Verdict.WRONG_ANSWER, mismatch.orElse(""), Map.of());
        } catch (UnusablePackageException e) {
            return new Verification(Verdict.JUDGE_ERROR, e.sentence(), Map.of());
        }
    }

    /// Runs an interactive test, and assigns blame by who exited first and how. A submission that timed out or
    /// crashed by itself gets that verdict; one whose validator exited first gets the validator's. If the validator
    /// fails because the submission crashed, the crash counts and the message mentions both.
    private TestOutcome talk(KattisTestCase test, LaunchSpec launch) throws IOException, InterruptedException {
        CustomValidator validator = validators.getFirst();
        InteractiveRun talk = validator.talk(test, launch);
        StdioRun run = talk.submission();
        CustomValidator.Finding finding = validator.finding(talk.validator());
        Optional<RunFailure> crash = RunFailure.of(run, allowance, language);
        boolean rejects = finding.accepts().isPresent() && !finding.accepts().get();
        boolean broken = finding.accepts().isEmpty();
        if (broken
                && (talk.validatorFirst()
                        || crash.isEmpty()
                        || !talk.validator().endedByItself())) {
            return outcome(test, run, Verdict.JUDGE_ERROR, finding.sentence(), finding.feedback());
        }
        if (talk.validatorFirst() && rejects) {
            return rejected(test, run, finding);
        }
        if (crash.isPresent()) {
            RunFailure told = explained(crash.get(), talk);
            return crashed(test, run, broken ? told.with("; then " + finding.sentence()) : told, finding.feedback());
        }
        return rejects
                ? rejected(test, run, finding)
                : outcome(test, run, Verdict.ACCEPTED, finding.sentence(), finding.feedback());
    }

    /// For a submission that hung, adds what it was waiting for.
    private static RunFailure explained(RunFailure crash, InteractiveRun talk) {
        if (talk.submission().ending() != RunLog.Ending.WALL) {
            return crash;
        }
        if (talk.validatorFirst()) {
            return crash.with("; the validator had ended and accepted what was said: does it end when its input does?");
        }
        return crash.with(
                switch (talk.lastWord()) {
                    case NOBODY -> "; neither it nor the validator had written anything: does it flush its output?";
                    case VALIDATOR ->
                        "; the validator had written last, and waited for an answer: does it flush its output?";
                    case SUBMISSION -> "; it had written last, and the validator waited for more: is every line ended?";
                });
    }

    private TestOutcome rejected(KattisTestCase test, StdioRun run, CustomValidator.Finding finding) {
        String message = finding.sentence().isEmpty() ? "the validator rejects what it said" : finding.sentence();
        return outcome(test, run, Verdict.WRONG_ANSWER, message, finding.feedback());
    }

    private TestOutcome crashed(KattisTestCase test, StdioRun run, RunFailure crash, Map<String, String> feedback) {
        return outcome(test, run, new Verification(crash.verdict(), crash.message(), feedback), crash.line());
    }

    private TestOutcome outcome(
            KattisTestCase test, StdioRun run, Verdict verdict, String message, Map<String, String> feedback) {
        return outcome(test, run, new Verification(verdict, message, feedback), Optional.empty());
    }

    private TestOutcome outcome(KattisTestCase test, StdioRun run, Verification result, Optional<Integer> line) {
        return new TestOutcome(
                test,
                result.verdict(),
                result.message(),
                line,
                pack.interactive() ? Optional.empty() : Optional.of(run.output().beginning(SHOWN_BYTES)),
                run.errors().beginning(SHOWN_BYTES),
                result.feedback(),
                run.cpuMicros(),
                run.memoryBytesMax());
    }
}
