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
import onsite.workshop.Workplace;
import onsite.workshop.language.Compilation;
import onsite.workshop.language.StandardLanguage;
import onsite.workshop.language.StandardProgram;
import onsite.workshop.run.Allowance;
import onsite.workshop.run.Feed;
import onsite.workshop.run.Launch;
import onsite.workshop.run.StandardRun;
import onsite.workshop.run.StandardRunner;
import onsite.workshop.sandbox.Confinement.Mount;

/// A package's custom validator, compiled and ready to run.
final class Validator implements AutoCloseable {
    static final int ACCEPTS = 42;
    private static final int REJECTS = 43;
    private static final Path INPUT = Path.of("/judge/test.in");
    private static final Path ANSWER = Path.of("/judge/test.ans");
    private static final int PROCESSES = 32;

    private final String name;
    private final StandardProgram program;
    private final StandardRunner runner;
    private final KattisLimits limits;
    private final Workplace place;

    private Validator(
            String name, StandardProgram program, StandardRunner runner, KattisLimits limits, Workplace place) {
        this.name = name;
        this.program = program;
        this.runner = runner;
        this.limits = limits;
        this.place = place;
    }

    /// @throws Unusable if its language isn't available here, or it doesn't compile
    static Validator build(ProgramSource source, KattisPackage.Contents pack, Workplace place)
            throws Unusable, IOException, InterruptedException {
        StandardLanguage language = switch (source.language()) {
            case ProgramSource.Spoken.Known(var known) -> place.languages().of(known);
            case ProgramSource.Spoken.C c -> place.languages().c();
            case ProgramSource.Spoken.Cpp cpp -> place.languages().cpp();
            case ProgramSource.Spoken.Other(String label) ->
                throw new Unusable("the validator " + source.name() + " is in " + label + ", which is not supported");
        };
        Optional<String> missing = language.missing();
        if (missing.isPresent()) {
            throw new Unusable("the validator "
                    + source.name()
                    + " is in "
                    + source.label()
                    + ", which is not supported on this machine: "
                    + missing.get());
        }
        return switch (language.build(
                pack.constants().in(source.files()),
                Optional.empty(),
                pack.limits().validationMemoryBytes())) {
            case Compilation.Done(StandardProgram program) ->
                new Validator(source.name(), program, place.runner(), pack.limits(), place);
            case Compilation.Rejected(List<CompilerMessage> messages) ->
                throw new Unusable("the validator "
                        + source.name()
                        + " can't be compiled: "
                        + messages.stream()
                                .limit(3)
                                .map(m -> m.file() + ":" + m.line() + ": " + m.message())
                                .collect(Collectors.joining("; ")));
        };
    }

    String name() {
        return name;
    }

    /// The validator's result for one output.
    ///
    /// @param accepts empty if the validator itself failed
    /// @param sentence why it failed, or else its report
    record Finding(Optional<Boolean> accepts, String sentence, Map<String, String> feedback) {}

    Finding judge(PackagedTest test, Feed output) throws IOException, InterruptedException {
        try (TestCopies copies = TestCopies.of(test, place)) {
            return finding(runner.run(launch(test, copies, Duration.ZERO), output));
        }
    }

    /// Runs interactively against a submission.
    Interaction talk(PackagedTest test, Launch submission) throws IOException, InterruptedException {
        try (TestCopies copies = TestCopies.of(test, place)) {
            return Interaction.of(
                    runner,
                    submission,
                    launch(test, copies, submission.allowance().wall()));
        }
    }

    /// Explains why this input validator rejects an input; empty if it accepts it.
    Optional<String> refusal(PackagedTest test) throws IOException, InterruptedException {
        var arguments = new ArrayList<>(test.inputArguments(ProgramSource.baseName(name)));
        arguments.addAll(test.arguments());
        var launch = new Launch(program, arguments, List.of(), Optional.empty(), allowance(Duration.ZERO));
        StandardRun run = runner.run(launch, Feed.of(test.input()));
        if (run.endedByItself() && run.exit().status() == ACCEPTS) {
            return Optional.empty();
        }
        String said = (run.errors().beginning(300) + " " + run.output().beginning(300)).strip();
        return Optional.of(how(run) + (said.isEmpty() ? "" : ": " + said));
    }

    private Launch launch(PackagedTest test, TestCopies copies, Duration besides) {
        var arguments = new ArrayList<>(List.of(INPUT.toString(), ANSWER.toString(), copies.feedback()));
        arguments.addAll(test.validatorArguments(ProgramSource.baseName(name)));
        return new Launch(
                program,
                arguments,
                List.of(new Mount(copies.input(), INPUT), new Mount(copies.answer(), ANSWER)),
                Optional.of(copies.feedback()),
                allowance(besides));
    }

    /// @param besides extra wall time for waiting on the submission
    private Allowance allowance(Duration besides) {
        Duration time = limits.validationTime();
        return new Allowance(
                time,
                besides.plus(time.multipliedBy(2)).plusSeconds(5),
                limits.validationMemoryBytes(),
                limits.validationOutputBytes(),
                PROCESSES);
    }

    /// Only exit codes 42 and 43 are verdicts. Any other, including 0, means that the validator failed.
    Finding finding(StandardRun run) {
        String report = report(run);
        if (run.endedByItself() && run.exit().status() == ACCEPTS) {
            return new Finding(Optional.of(true), report, run.feedback());
        }
        if (run.endedByItself() && run.exit().status() == REJECTS) {
            return new Finding(Optional.of(false), report, run.feedback());
        }
        String said = run.errors().beginning(400).strip();
        return new Finding(
                Optional.empty(),
                "the validator " + name + " " + how(run) + (said.isEmpty() ? "" : ": " + said),
                run.feedback());
    }

    private String how(StandardRun run) {
        return switch (run.ending()) {
            case COMPLETE, DIED ->
                run.exit().signalled()
                        ? "was ended by signal " + run.exit().signal()
                        : "ended with status " + run.exit().status() + ", and only 42 and 43 are answers";
            case CPU, WALL, FAILED -> "did not end within " + Crash.shown(limits.validationTime());
            case OUTPUT, ANSWERS -> "wrote more than " + (limits.validationOutputBytes() >> 20) + " MiB";
            case MEMORY -> "held more than " + (limits.validationMemoryBytes() >> 20) + " MiB";
        };
    }

    private static String report(StandardRun run) {
        String judge = run.feedback().getOrDefault("judgemessage.txt", "").strip();
        String team = run.feedback().getOrDefault("teammessage.txt", "").strip();
        String report = judge.isEmpty() ? team : judge;
        return report.length() <= 2_000 ? report : report.substring(0, 2_000) + "…";
    }

    @Override
    public void close() {
        program.close();
    }
}
