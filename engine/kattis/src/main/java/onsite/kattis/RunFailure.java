package onsite.kattis;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import onsite.exercise.Language;
import onsite.exercise.Verdict;
import onsite.exercise.text.HumanFormat;
import onsite.runner.run.RunLimits;
import onsite.runner.run.StdioRun;

/// An abnormal end of a run: an exceeded limit or a crash.
///
/// @param line in the submission; empty if the stack trace names none
record RunFailure(Verdict verdict, String message, Optional<Integer> line) {
    private static final Pattern JAVA =
            Pattern.compile("^\\s+at (?!java\\.|jdk\\.)[^/\\n]*\\(\\w+\\.java:(\\d+)\\)", Pattern.MULTILINE);
    private static final Pattern PYTHON =
            Pattern.compile("File \"[^\"]*/(?:program|python\\d+)/[^\"/]+\", line (\\d+)");
    private static final Pattern GO = Pattern.compile("src/[\\w.-]+\\.go:(\\d+)");
    private static final List<String> OUT_OF_MEMORY =
            List.of("java.lang.OutOfMemoryError", "MemoryError", "runtime: out of memory");

    /// Empty for a run that ended normally.
    static Optional<RunFailure> of(StdioRun run, RunLimits allowance, Language language) {
        return switch (run.ending()) {
            case COMPLETE -> tooSlow(run, allowance);
            case CPU, FAILED -> Optional.of(slow(allowance.cpu()));
            case WALL ->
                Optional.of(new RunFailure(
                        Verdict.TIME_LIMIT_EXCEEDED,
                        "it had not ended after " + shown(allowance.wall()) + ", most of which it waited",
                        Optional.empty()));
            case OUTPUT, ANSWERS ->
                Optional.of(new RunFailure(
                        Verdict.OUTPUT_LIMIT_EXCEEDED,
                        "it wrote more than " + (allowance.outputBytes() >> 20) + " MiB",
                        Optional.empty()));
            case MEMORY -> Optional.of(tooLarge(allowance));
            case DIED -> Optional.of(died(run, allowance, language));
        };
    }

    /// Appends to the message.
    RunFailure with(String more) {
        return new RunFailure(verdict, message + more, line);
    }

    private static Optional<RunFailure> tooSlow(StdioRun run, RunLimits allowance) {
        return run.cpuMicros() > allowance.cpu().toNanos() / 1_000
                ? Optional.of(slow(allowance.cpu()))
                : Optional.empty();
    }

    private static RunFailure slow(Duration limit) {
        return new RunFailure(
                Verdict.TIME_LIMIT_EXCEEDED, "it used more than " + shown(limit) + " of CPU time", Optional.empty());
    }

    private static RunFailure tooLarge(RunLimits allowance) {
        return new RunFailure(
                Verdict.MEMORY_LIMIT_EXCEEDED,
                "it used more than " + (allowance.memoryBytes() >> 20) + " MiB",
                Optional.empty());
    }

    private static RunFailure died(StdioRun run, RunLimits allowance, Language language) {
        String said = run.errors().text();
        if (run.exit().outOfMemory() || OUT_OF_MEMORY.stream().anyMatch(said::contains)) {
            return tooLarge(allowance);
        }
        String how = run.exit().signalled()
                ? "it was ended by signal " + run.exit().signal()
                : "it ended with status " + run.exit().status();
        return new RunFailure(Verdict.RUN_TIME_ERROR, how + reason(said, language), line(said, language));
    }

    private static String reason(String said, Language language) {
        List<String> lines =
                said.lines().map(String::strip).filter(line -> !line.isEmpty()).toList();
        if (lines.isEmpty()) {
            return "";
        }
        String telling = switch (language) {
            case PYTHON -> lines.getLast();
            case JAVA ->
                lines.stream()
                        .filter(line -> line.startsWith("Exception in thread"))
                        .findFirst()
                        .orElse(lines.getFirst());
            case GO ->
                lines.stream()
                        .filter(line -> line.startsWith("panic:") || line.startsWith("fatal error:"))
                        .findFirst()
                        .orElse(lines.getFirst());
            default -> throw language.notCore();
        };
        return ": " + HumanFormat.truncate(telling, 300);
    }

    private static Optional<Integer> line(String said, Language language) {
        Matcher matcher = switch (language) {
            case JAVA -> JAVA.matcher(said);
            case PYTHON -> PYTHON.matcher(said);
            case GO -> GO.matcher(said);
            default -> throw language.notCore();
        };
        Optional<Integer> line = Optional.empty();
        while (matcher.find() && (line.isEmpty() || language == Language.PYTHON)) {
            String digits = matcher.group(1);
            line = digits.length() > 9 ? line : Optional.of(Integer.parseInt(digits));
        }
        return line;
    }

    static String shown(Duration duration) {
        return DecimalNumbers.shown(duration.toMillis() / 1e3) + " s";
    }
}
