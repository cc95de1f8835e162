package onsite.judge.verify;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import onsite.exercise.Card;
import onsite.exercise.Card.Code;
import onsite.exercise.Judgement.CompilerMessage;
import onsite.exercise.JudgingListener;
import onsite.exercise.Language;
import onsite.exercise.text.HumanFormat;
import onsite.runner.ExecutionSlot;
import onsite.runner.ProgramRunner;
import onsite.runner.language.Compilation;
import onsite.runner.language.StdioLanguage;
import onsite.runner.language.StdioProgram;
import onsite.runner.run.LaunchSpec;
import onsite.runner.run.RunLimits;
import onsite.runner.run.StdioRun;

/// Runs the code on flashcards, and reports any whose output differs from what the card claims. Thread-safe.
public record FlashcardCodeCheck(ProgramRunner runner) {
    private static final long MEMORY_BYTES = 256L << 20;
    private static final RunLimits ALLOWANCE =
            new RunLimits(Duration.ofSeconds(10), Duration.ofSeconds(60), MEMORY_BYTES, 1 << 16, 64);
    private static final int SHOWN_CHARACTERS = 400;

    /// Describes the problem with a card's code; empty if it's correct or the card has none.
    ///
    /// @throws IOException if Onsite itself failed
    public Optional<String> fault(Card card) throws IOException, InterruptedException {
        if (card.code().isEmpty()) {
            return Optional.empty();
        }
        try (ExecutionSlot slot = runner.acquire(JudgingListener.NONE)) {
            return fault(slot, card.code().get());
        }
    }

    private static Optional<String> fault(ExecutionSlot slot, Code code) throws IOException, InterruptedException {
        StdioLanguage language = slot.languages().of(code.language());
        Optional<String> missing = language.missing();
        if (missing.isPresent()) {
            return Optional.of("its code can't be run: " + code.language().label() + ": " + missing.get());
        }
        var files = new TreeMap<>(Map.of(fileName(code.language()), code.source() + "\n"));
        return switch (language.build(files, Optional.empty(), MEMORY_BYTES)) {
            case Compilation.Rejected(List<CompilerMessage> messages) ->
                Optional.of("its code does not compile: " + shown(messages));
            case Compilation.Done(StdioProgram program) -> {
                try (program) {
                    yield fault(code, run(slot, program));
                }
            }
        };
    }

    private static String fileName(Language language) {
        return switch (language) {
            case JAVA -> "Main.java"; // a class without a name is called like its file
            case PYTHON -> "main.py";
            case GO -> "main.go";
            default -> throw language.notCore();
        };
    }

    private static StdioRun run(ExecutionSlot slot, StdioProgram program) throws IOException, InterruptedException {
        var launch = new LaunchSpec(program, ALLOWANCE);
        return slot.runner().run(launch, out -> {});
    }

    private static Optional<String> fault(Code code, StdioRun run) {
        String said = run.errors().text().strip();
        if (!run.endedByItself()) {
            return Optional.of("its code was killed for using too much "
                    + switch (run.ending()) {
                        case CPU, WALL, FAILED -> "time";
                        case OUTPUT, ANSWERS -> "output";
                        case MEMORY, COMPLETE, DIED -> "memory";
                    });
        }
        if (run.exit().status() != 0) {
            return Optional.of("its code ends with status " + run.exit().status() + ": "
                    + HumanFormat.truncate(said, SHOWN_CHARACTERS));
        }
        if (!said.isEmpty()) {
            return Optional.of("its code writes to the standard error, which the card does not show: "
                    + HumanFormat.truncate(said, SHOWN_CHARACTERS));
        }
        String printed = run.output().text().replaceFirst("\n+$", "");
        return printed.equals(code.prints())
                ? Optional.empty()
                : Optional.of("its code prints\n" + HumanFormat.truncate(printed, SHOWN_CHARACTERS)
                        + "\nand the card says\n" + code.prints());
    }

    private static String shown(List<CompilerMessage> messages) {
        return messages.stream()
                .limit(3)
                .map(message -> "line " + message.line() + ": " + message.message())
                .collect(Collectors.joining("; "));
    }
}
