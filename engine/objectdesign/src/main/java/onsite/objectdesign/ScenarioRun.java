package onsite.objectdesign;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import onsite.exercise.Judgement.CompilerMessage;
import onsite.exercise.Language;
import onsite.exercise.Verdict;
import onsite.objectdesign.StageResult.Failure;
import onsite.runner.ExecutionSlot;
import onsite.runner.language.StdioProgram;
import onsite.runner.run.LaunchSpec;
import onsite.runner.run.RunLimits;
import onsite.runner.run.RunLog;
import onsite.runner.run.StdioRun;

/// The result of running a program on a list of scenarios.
///
/// @param played the scenarios that it began, in order
/// @param ending why the program ended
/// @param rejection why Python code can't run at all; usually empty
record ScenarioRun(List<ScenarioOutput> played, RunLog.Ending ending, List<CompilerMessage> rejection) {
    static final long MEMORY_BYTES = 256L << 20;

    /// The CPU limit stops an infinite loop. The wall-clock limit is much longer, for busy machines.
    private static final RunLimits ALLOWANCE =
            new RunLimits(Duration.ofSeconds(5), Duration.ofSeconds(60), MEMORY_BYTES, 8 << 20, 32);

    static ScenarioRun of(ExecutionSlot slot, Language language, StdioProgram program, List<Scenario> scenarios)
            throws IOException, InterruptedException {
        var input = new StringBuilder();
        for (Scenario scenario : scenarios) {
            input.append('>').append(scenario.setup()).append('\n');
            scenario.steps().forEach(step -> input.append('-').append(step).append('\n'));
        }
        ScenarioRun run = of(slot, language, program, input.toString());
        int last = run.played().size() - 1;
        if (last + 1 < scenarios.size()
                && (last < 0
                        || run.played().get(last).said().size()
                                == scenarios.get(last).steps().size())) {
            run.played().add(ScenarioOutput.NOTHING); // it ended between two scenarios
        }
        return run;
    }

    /// @param input as `Acts.java` reads it
    static ScenarioRun of(ExecutionSlot slot, Language language, StdioProgram program, String input)
            throws IOException, InterruptedException {
        var launch = new LaunchSpec(program, ALLOWANCE);
        StdioRun run = slot.runner().run(launch, out -> out.write(input.getBytes(StandardCharsets.UTF_8)));
        String output = run.output().text();
        String lines = switch (language) {
            case JAVA -> output;
            case PYTHON -> DriverOutputParser.unmarked(output);
            case GO ->
                DriverOutputParser.unmarked(output)
                        + (run.ending() == RunLog.Ending.DIED
                                ? DriverOutputParser.fatal(run.errors().text())
                                : "");
            default -> throw language.notCore();
        };
        return new ScenarioRun(
                ScenarioOutput.read(lines),
                run.ending(),
                language == Language.PYTHON ? DriverOutputParser.rejection(output) : List.of());
    }

    /// Compares the actual outcomes with the expected ones. If the program was stopped, the last scenario that it
    /// began failed.
    List<Failure> failures(List<Scenario> scenarios) {
        var failures = new ArrayList<Failure>();
        for (int i = 0; i < scenarios.size() && i < played.size(); i++) {
            failure(scenarios.get(i), played.get(i), ending).ifPresent(failures::add);
        }
        return failures;
    }

    private static Optional<Failure> failure(Scenario scenario, ScenarioOutput played, RunLog.Ending ending) {
        List<String> steps = scenario.steps();
        for (int i = 0; i < steps.size(); i++) {
            boolean finished = i < played.said().size();
            String actual = finished ? played.said().get(i) : played.ended().orElse(stopped(ending));
            if (!actual.equals(steps.get(i))) {
                Verdict verdict = finished || !played.possible()
                        ? Verdict.WRONG_ANSWER
                        : played.ended().isPresent() ? Verdict.RUN_TIME_ERROR : verdict(ending);
                return Optional.of(
                        new Failure(scenario.withSteps(steps.subList(0, i + 1)), verdict, actual, played.printed()));
            }
        }
        return Optional.empty();
    }

    private static Verdict verdict(RunLog.Ending ending) {
        return switch (ending) {
            case CPU, WALL -> Verdict.TIME_LIMIT_EXCEEDED;
            case MEMORY -> Verdict.MEMORY_LIMIT_EXCEEDED;
            case OUTPUT, ANSWERS -> Verdict.OUTPUT_LIMIT_EXCEEDED;
            case COMPLETE, DIED, FAILED -> Verdict.RUN_TIME_ERROR;
        };
    }

    private static String stopped(RunLog.Ending ending) {
        return switch (ending) {
            case CPU, WALL -> "Your code didn't finish in time";
            case MEMORY -> "Your code used more than " + (MEMORY_BYTES >> 20) + " MB";
            case OUTPUT, ANSWERS -> "Your code printed too much";
            case COMPLETE, DIED, FAILED -> "Your code ended the program";
        };
    }
}
