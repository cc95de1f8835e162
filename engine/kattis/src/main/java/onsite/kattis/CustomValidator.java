package onsite.kattis;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import onsite.exercise.Judgement.CompilerMessage;
import onsite.exercise.text.HumanFormat;
import onsite.runner.ExecutionSlot;
import onsite.runner.language.Compilation;
import onsite.runner.language.StdioLanguage;
import onsite.runner.language.StdioProgram;
import onsite.runner.run.LaunchSpec;
import onsite.runner.run.RunLimits;
import onsite.runner.run.StdinSource;
import onsite.runner.run.StdioRun;
import onsite.runner.sandbox.SandboxSpec.Mount;

/// A package's custom validator, compiled and ready to run.
record CustomValidator(String name, StdioProgram program, KattisLimits limits, ExecutionSlot slot)
        implements AutoCloseable {
    static final int ACCEPTS = 42;
    private static final int REJECTS = 43;
    /// The folder for its reports: the sandbox's own temporary folder.
    private static final String FEEDBACK = "/tmp/";

    private static final Path INPUT = Path.of("/judge/test.in");
    private static final Path ANSWER = Path.of("/judge/test.ans");
    private static final int PROCESSES = 32;

    /// @throws UnusablePackageException if its language isn't available here, or it doesn't compile
    static CustomValidator build(ProgramSource source, KattisPackage.Contents pack, ExecutionSlot slot)
            throws UnusablePackageException, IOException, InterruptedException {
        StdioLanguage language = switch (source.language()) {
            case ProgramSource.SourceLanguage.Known(var known) ->
                slot.languages().of(known);
            case ProgramSource.SourceLanguage.C c -> slot.languages().c();
            case ProgramSource.SourceLanguage.Cpp cpp -> slot.languages().cpp();
            case ProgramSource.SourceLanguage.Other(String label) ->
                throw new UnusablePackageException(
                        "the validator " + source.name() + " is in " + label + ", which is not supported");
        };
        Optional<String> missing = language.missing();
        if (missing.isPresent()) {
            throw new UnusablePackageException("the validator %s is in %s, which is not supported on this machine: %s"
                    .formatted(source.name(), source.label(), missing.get()));
        }
        return switch (language.build(
                pack.constants().in(source.files()),
                Optional.empty(),
                pack.limits().validationMemoryBytes())) {
            case Compilation.Done(StdioProgram program) ->
                new CustomValidator(source.name(), program, pack.limits(), slot);
            case Compilation.Rejected(List<CompilerMessage> messages) ->
                throw new UnusablePackageException("the validator "
                        + source.name()
                        + " can't be compiled: "
                        + messages.stream()
                                .limit(3)
                                .map(m -> m.file() + ":" + m.line() + ": " + m.message())
                                .collect(Collectors.joining("; ")));
        };
    }

    /// The validator's result for one output.
    ///
    /// @param accepts empty if the validator itself failed
    /// @param sentence why it failed, or else its report
    record Finding(Optional<Boolean> accepts, String sentence, Map<String, String> feedback) {}

    Finding judge(KattisTestCase test, StdinSource output) throws IOException, InterruptedException {
        try (SandboxedTestFiles copies = SandboxedTestFiles.of(test, slot)) {
            return finding(slot.runner().run(launch(test, copies, Duration.ZERO), output));
        }
    }

    /// Runs interactively against a submission.
    InteractiveRun talk(KattisTestCase test, LaunchSpec submission) throws IOException, InterruptedException {
        try (SandboxedTestFiles copies = SandboxedTestFiles.of(test, slot)) {
            return InteractiveRun.of(
                    slot.runner(),
                    submission,
                    launch(test, copies, submission.allowance().wall()));
        }
    }

    /// Explains why this input validator rejects an input; empty if it accepts it.
    Optional<String> refusal(KattisTestCase test) throws IOException, InterruptedException {
        var arguments = new ArrayList<>(test.inputArguments(ProgramSource.baseName(name)));
        arguments.addAll(test.arguments());
        var launch = new LaunchSpec(program, arguments, List.of(), Optional.empty(), allowance(Duration.ZERO));
        StdioRun run = slot.runner().run(launch, StdinSource.of(test.input()));
        if (run.endedByItself() && run.exit().status() == ACCEPTS) {
            return Optional.empty();
        }
        String said = (run.errors().beginning(300) + " " + run.output().beginning(300)).strip();
        return Optional.of(how(run) + (said.isEmpty() ? "" : ": " + said));
    }

    private LaunchSpec launch(KattisTestCase test, SandboxedTestFiles copies, Duration besides) {
        var arguments = new ArrayList<>(List.of(INPUT.toString(), ANSWER.toString(), FEEDBACK));
        arguments.addAll(test.validatorArguments(ProgramSource.baseName(name)));
        return new LaunchSpec(
                program,
                arguments,
                List.of(new Mount(copies.input(), INPUT), new Mount(copies.answer(), ANSWER)),
                Optional.of(FEEDBACK),
                allowance(besides));
    }

    /// @param besides extra wall time for waiting on the submission
    private RunLimits allowance(Duration besides) {
        Duration time = limits.validationTime();
        return new RunLimits(
                time,
                besides.plus(time.multipliedBy(2)).plusSeconds(5),
                limits.validationMemoryBytes(),
                limits.validationOutputBytes(),
                PROCESSES);
    }

    /// Only exit codes 42 and 43 are verdicts. Any other, including 0, means that the validator failed.
    Finding finding(StdioRun run) {
        int status = run.exit().status();
        if (run.endedByItself() && (status == ACCEPTS || status == REJECTS)) {
            return new Finding(Optional.of(status == ACCEPTS), report(run), run.feedback());
        }
        String said = run.errors().beginning(400).strip();
        return new Finding(
                Optional.empty(),
                "the validator " + name + " " + how(run) + (said.isEmpty() ? "" : ": " + said),
                run.feedback());
    }

    private String how(StdioRun run) {
        return switch (run.ending()) {
            case COMPLETE, DIED ->
                run.exit().signalled()
                        ? "was ended by signal " + run.exit().signal()
                        : "ended with status " + run.exit().status() + ", and only 42 and 43 are answers";
            case CPU, WALL, FAILED -> "did not end within " + RunFailure.shown(limits.validationTime());
            case OUTPUT, ANSWERS -> "wrote more than " + (limits.validationOutputBytes() >> 20) + " MiB";
            case MEMORY -> "held more than " + (limits.validationMemoryBytes() >> 20) + " MiB";
        };
    }

    private static String report(StdioRun run) {
        String judge = run.feedback().getOrDefault("judgemessage.txt", "").strip();
        String team = run.feedback().getOrDefault("teammessage.txt", "").strip();
        return HumanFormat.truncate(judge.isEmpty() ? team : judge, 2_000);
    }

    @Override
    public void close() {
        program.close();
    }
}
