package onsite.codebase;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import onsite.exercise.Judgement.CaseResult;
import onsite.exercise.Judgement.CompilerMessage;
import onsite.exercise.Verdict;
import onsite.exercise.text.HumanFormat;
import onsite.runner.ExecutionSlot;
import onsite.runner.language.Compilation;
import onsite.runner.language.StdioProgram;
import onsite.runner.run.LaunchSpec;
import onsite.runner.run.RunLimits;
import onsite.runner.run.StdioRun;

/// A compiled [Codebase]. Each test gets a fresh process in the sandbox, which never sees the
/// expected output.
public final class CompiledCodebase implements AutoCloseable {
    /// Generous, because these exercises aren't about speed.
    private static final RunLimits ALLOWANCE =
            new RunLimits(Duration.ofSeconds(10), Duration.ofSeconds(60), 512L << 20, 32L << 20, 8);

    private static final int SHOWN_CHARACTERS_MAX = 8_000;

    private final ExecutionSlot slot;
    private final Codebase code;
    private final StdioProgram program;

    /// The result of one test.
    ///
    /// @param result with long input and output truncated
    /// @param crashedAt the line at which the program crashed, if it did
    public record TestResult(CaseResult result, Optional<CompilerMessage> crashedAt) {
        public boolean passed() {
            return result.verdict() == Verdict.ACCEPTED;
        }
    }

    private CompiledCodebase(ExecutionSlot slot, Codebase code, StdioProgram program) {
        this.slot = slot;
        this.code = code;
        this.program = program;
    }

    /// @throws IOException if the program runner failed, or the language isn't installed
    public static Compilation<CompiledCodebase> of(ExecutionSlot slot, Codebase code)
            throws IOException, InterruptedException {
        if (code.sources().isEmpty()) {
            return Compilation.Rejected.because(
                    "", "The program has no ." + code.language().extension() + " files.");
        }
        return switch (slot.languages()
                .of(code.language())
                .build(code.sources(), Optional.empty(), ALLOWANCE.memoryBytes())) {
            case Compilation.Done<StdioProgram>(var program) ->
                new Compilation.Done<>(new CompiledCodebase(slot, code, program));
            case Compilation.Rejected<StdioProgram>(var messages) -> new Compilation.Rejected<>(messages);
        };
    }

    /// A test without an expected output passes unless the program crashes.
    public TestResult run(StdioTestCase test) throws IOException, InterruptedException {
        byte[] input;
        Optional<String> wanted;
        try {
            input = test.expandedInput().getBytes(StandardCharsets.UTF_8);
            wanted = test.normalizedExpected();
        } catch (IllegalArgumentException e) {
            return tooLong(test, String.valueOf(e.getMessage()));
        }
        var launch = new LaunchSpec(program, List.of(), List.of(), Optional.empty(), ALLOWANCE);
        StdioRun run = slot.runner().run(launch, out -> out.write(input));
        String output = StdioTestCase.normalizeOutput(run.output().text());
        Optional<ProgramCrash> crash = ProgramCrash.of(run, ALLOWANCE, code);
        Optional<String> difference =
                wanted.filter(text -> !text.equals(output)).map(text -> difference(text, output));
        return new TestResult(
                new CaseResult(
                        test.name(),
                        crash.map(ProgramCrash::verdict)
                                .orElse(difference.isPresent() ? Verdict.WRONG_ANSWER : Verdict.ACCEPTED),
                        run.cpuMicros(),
                        Optional.of(shown(test.input().stripTrailing())),
                        wanted.map(CompiledCodebase::shown),
                        Optional.of(shown(output)),
                        run.errors().beginning(SHOWN_CHARACTERS_MAX),
                        crash.map(ProgramCrash::message).or(() -> difference).orElse("")),
                crash.flatMap(ProgramCrash::place));
    }

    private static TestResult tooLong(StdioTestCase test, String message) {
        Optional<String> input = Optional.of(shown(test.input().stripTrailing()));
        return new TestResult(
                new CaseResult(
                        test.name(),
                        Verdict.MEMORY_LIMIT_EXCEEDED,
                        0,
                        input,
                        Optional.empty(),
                        Optional.empty(),
                        "",
                        message),
                Optional.empty());
    }

    private static String difference(String expected, String output) {
        List<String> wanted = expected.lines().toList();
        List<String> printed = output.lines().toList();
        int same = 0;
        while (same < Math.min(wanted.size(), printed.size())
                && wanted.get(same).equals(printed.get(same))) {
            same++;
        }
        if (same == printed.size()) {
            return "The output ends too early.";
        }
        return same == wanted.size()
                ? "The output has more lines than expected."
                : "Line " + (same + 1) + " of the output is wrong.";
    }

    private static String shown(String text) {
        return HumanFormat.truncate(text, SHOWN_CHARACTERS_MAX);
    }

    @Override
    public void close() {
        program.close();
    }
}
