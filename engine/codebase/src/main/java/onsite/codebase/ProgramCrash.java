package onsite.codebase;

import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import onsite.exercise.Judgement.CompilerMessage;
import onsite.exercise.Language;
import onsite.exercise.Verdict;
import onsite.exercise.text.HumanFormat;
import onsite.runner.run.RunLimits;
import onsite.runner.run.StdioRun;

/// An abnormal end of a run: an exception, a nonzero exit status or an exceeded limit.
///
/// @param message a sentence for the candidate
/// @param place the line of the program at which it crashed, if its stack trace names one
public record ProgramCrash(Verdict verdict, String message, Optional<CompilerMessage> place) {
    private static final int REASON_CHARACTERS_MAX = 200;
    private static final Pattern FRAME = Pattern.compile("([\\w.-]{1,80}\\.(?:java|py|go))(?::|\", line )(\\d{1,9})");
    private static final Pattern REASON =
            Pattern.compile("(?m)^(?:Exception in thread \"[^\"]*\"|panic:|fatal error:) (.+)");
    private static final List<String> OUT_OF_MEMORY =
            List.of("java.lang.OutOfMemoryError", "MemoryError", "runtime: out of memory");

    /// Returns empty if the run completed normally.
    public static Optional<ProgramCrash> of(StdioRun run, RunLimits allowance, Codebase code) {
        return switch (run.ending()) {
            case COMPLETE -> Optional.empty();
            case CPU, FAILED ->
                limit(
                        Verdict.TIME_LIMIT_EXCEEDED,
                        "ran for more than " + allowance.cpu().toSeconds() + " seconds");
            case WALL ->
                limit(
                        Verdict.TIME_LIMIT_EXCEEDED,
                        "was still waiting after " + allowance.wall().toSeconds() + " seconds");
            case OUTPUT, ANSWERS ->
                limit(Verdict.OUTPUT_LIMIT_EXCEEDED, "printed more than " + (allowance.outputBytes() >> 20) + " MB");
            case MEMORY -> tooLarge(allowance);
            case DIED ->
                run.exit().outOfMemory()
                                || OUT_OF_MEMORY.stream().anyMatch(run.errors().text()::contains)
                        ? tooLarge(allowance)
                        : Optional.of(died(run, code));
        };
    }

    private static Optional<ProgramCrash> tooLarge(RunLimits allowance) {
        return limit(
                Verdict.MEMORY_LIMIT_EXCEEDED, "used more than " + (allowance.memoryBytes() >> 20) + " MB of memory");
    }

    private static Optional<ProgramCrash> limit(Verdict verdict, String what) {
        return Optional.of(new ProgramCrash(verdict, "The program " + what + ".", Optional.empty()));
    }

    private static ProgramCrash died(StdioRun run, Codebase code) {
        String errors = run.errors().text();
        boolean python = code.language() == Language.PYTHON;
        Optional<MatchResult> thrown = REASON.matcher(errors).results().findFirst();
        String trace = errors.substring(thrown.map(MatchResult::start).orElse(0));
        List<MatchResult> frames = FRAME.matcher(trace)
                .results()
                .filter(frame -> code.files().containsKey(frame.group(1)))
                // Skip JDK frames, whose file names may match the program's.
                .filter(frame -> !lineAt(trace, frame.start()).contains("java.base/"))
                .toList();
        // Python prints the innermost frame and the exception last.
        Optional<String> reason = (python && !frames.isEmpty()
                        ? errors.strip().lines().reduce((_, last) -> last)
                        : thrown.map(found -> found.group(1)))
                .map(text -> HumanFormat.truncate(text, REASON_CHARACTERS_MAX));
        return new ProgramCrash(
                Verdict.RUN_TIME_ERROR,
                reason.map(text -> "The program crashed: " + text)
                        .orElse("The program exited with status " + run.exit().status() + "."),
                (python ? frames.reversed() : frames)
                        .stream().findFirst().flatMap(frame -> reason.map(text -> place(frame, text))));
    }

    private static String lineAt(String text, int index) {
        return text.substring(text.lastIndexOf('\n', index) + 1, index);
    }

    private static CompilerMessage place(MatchResult frame, String reason) {
        return new CompilerMessage(frame.group(1), Integer.parseInt(frame.group(2)), 0, true, reason);
    }
}
