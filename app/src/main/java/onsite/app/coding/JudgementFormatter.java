package onsite.app.coding;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;
import onsite.app.practice.ExerciseRegistry;
import onsite.app.terminal.Terminal;
import onsite.app.terminal.TerminalColors;
import onsite.app.text.ComplexityDescriber;
import onsite.app.text.TextLayout;
import onsite.catalog.InputNotation;
import onsite.exercise.Growth;
import onsite.exercise.JudgeResult;
import onsite.exercise.Judgement;
import onsite.exercise.Judgement.CaseResult;
import onsite.exercise.Judgement.CompilerMessage;
import onsite.exercise.Judgement.Counterexample;
import onsite.exercise.Judgement.Failure;
import onsite.exercise.Judgement.MeasuredComplexity;
import onsite.exercise.Problem;
import onsite.exercise.Submission;
import onsite.exercise.Verdict;
import onsite.explorer.Interleaving;

/// Formats a judgement for the terminal: a one-line verdict, then the evidence, most useful first.
public final class JudgementFormatter {
    private static final int LABEL = 12;
    private static final int VALUE_LINES_MAX = 12;
    private static final int DIAGNOSTICS_MAX = 5;
    private static final int MESSAGE_LINES_MAX = 5;
    private static final int PLACE_MAX = 40;
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final ComplexityDescriber WORDS = new ComplexityDescriber(Growth::notation);

    private final Optional<Problem> problem;
    private final Submission submission;
    private final TerminalColors paint;
    private final List<String> lines = new ArrayList<>();

    private JudgementFormatter(Optional<Problem> problem, Submission submission, TerminalColors paint) {
        this.problem = problem;
        this.submission = submission;
        this.paint = paint;
    }

    /// @param problem empty for another exercise type
    /// @return lines of at most 80 columns
    public static List<String> lines(
            Judgement judgement, Optional<Problem> problem, Submission submission, TerminalColors paint) {
        var text = new JudgementFormatter(problem, submission, paint);
        text.lines.add(headline(judgement, text.paint));
        // For other exercise types, warnings are advice, and come after the failure.
        boolean isAdvice = text.problem.isEmpty() && judgement.verdict() != Verdict.COMPILE_ERROR;
        if (!isAdvice) {
            text.diagnostics(judgement.diagnostics().stream()
                    .filter(message -> message.error() || judgement.verdict() != Verdict.ACCEPTED)
                    .toList());
        }
        judgement.failure().ifPresent(failure -> text.failure(judgement, failure));
        judgement.followUp().ifPresent(followUp -> text.followUp(judgement, followUp));
        if (isAdvice && !judgement.diagnostics().isEmpty()) {
            text.lines.add("");
            text.lines.add("  Advice");
            text.diagnostics(judgement.diagnostics());
        }
        judgement.complexity().ifPresentOrElse(complexity -> text.complexity(judgement, complexity), text::uncompared);
        text.lines.add("");
        text.lines.add(circumstances(
                judgement,
                text.problem
                        .map(Problem::name)
                        .orElseGet(() -> text.submission.exercise().text()),
                text.paint));
        return List.copyOf(text.lines);
    }

    /// The first of the [#lines]. An explanation doesn't change it.
    public static String headline(Judgement judgement, TerminalColors paint) {
        var facts = new StringBuilder();
        if (judgement.testsTotal() > 0 && judgement.verdict() != Verdict.COMPILE_ERROR) {
            facts.append(TextLayout.padded(judgement.testsPassed() + " of " + judgement.testsTotal() + " tests", 18));
            facts.append(TextLayout.right(duration(judgement.timings().run()), 8));
            facts.append(TextLayout.right(judgement.memoryBytesMax() > 0 ? bytes(judgement.memoryBytesMax()) : "", 10));
        }
        return (verdict(judgement.verdict(), judgement.label(), paint) + facts).stripTrailing();
    }

    /// The verdict with its symbol and color, padded to align the rest of the headline.
    static String verdict(Verdict verdict, String label, TerminalColors paint) {
        String words = (verdict == Verdict.ACCEPTED ? "✓ " : "✗ ") + label;
        String painted = verdict == Verdict.ACCEPTED
                ? paint.good(words)
                : verdict == Verdict.JUDGE_ERROR ? paint.warning(words) : paint.bad(words);
        return painted + " ".repeat(Math.max(2, 26 - words.length()));
    }

    private void diagnostics(List<CompilerMessage> shown) {
        for (CompilerMessage message : shown.subList(0, Math.min(DIAGNOSTICS_MAX, shown.size()))) {
            lines.add("");
            String place = place(message);
            List<String> sentence = message.message()
                    .lines()
                    .limit(MESSAGE_LINES_MAX)
                    .flatMap(line -> TextLayout.wrapped(line, Terminal.WIDTH - 2 - place.length()).stream())
                    .toList();
            lines.add("  " + paint.strong(place) + (sentence.isEmpty() ? "" : sentence.getFirst()));
            sentence.stream().skip(1).forEach(line -> lines.add(" ".repeat(place.length() + 2) + line));
            sourceLine(message.file(), message.line(), message.column());
        }
        if (shown.size() > DIAGNOSTICS_MAX) {
            lines.add("");
            lines.add("  and " + (shown.size() - DIAGNOSTICS_MAX) + " more");
        }
    }

    /// `file:line`, or empty for an error about the whole submission, such as a missing class.
    private static String place(CompilerMessage message) {
        return message.line() < 1 ? "" : TextLayout.cut(message.file() + ":" + message.line(), PLACE_MAX) + "  ";
    }

    private void sourceLine(String file, int line, int column) {
        if (line < 1) {
            return;
        }
        String text = submission.files().get(file);
        if (text == null && submission.files().size() == 1) {
            text = submission.files().get(submission.files().firstKey());
        }
        Optional<String> source =
                Optional.ofNullable(text).flatMap(t -> t.lines().skip(line - 1L).findFirst());
        if (source.isEmpty()) {
            return;
        }
        String gutter = TextLayout.right(String.valueOf(line), 6) + " | ";
        int room = Terminal.WIDTH - gutter.length();
        lines.add(paint.faint(gutter) + TextLayout.cut(source.get(), room));
        if (column >= 1 && column <= Math.min(room, source.get().length() + 1)) {
            lines.add(paint.faint("       | ") + " ".repeat(column - 1) + paint.bad("^"));
        }
    }

    private void followUp(Judgement judgement, Judgement.FollowUp followUp) {
        lines.add("");
        sentence("  ", "Follow-up: " + followUp.question(), paint::strong);
        followUp.failure().ifPresent(failure -> failure(judgement, failure));
    }

    private void failure(Judgement judgement, Failure failure) {
        if (judgement.verdict() == Verdict.COMPILE_ERROR
                && !judgement.diagnostics().isEmpty()) {
            return;
        }
        lines.add("");
        if (submission.exercise().is(ExerciseRegistry.KATA)) {
            Interleaving order = Interleaving.read(failure).orElse(null);
            if (order != null && order.account() != null) {
                lines.addAll(KataFailureFormatter.lines(failure.test(), order, order.account(), paint));
                return;
            }
        }
        if (!failure.firstMessage().isBlank()) {
            TextLayout.wrapped(failure.firstMessage(), Terminal.WIDTH - 2).forEach(line -> lines.add("  " + line));
            lines.add("");
        }
        failure.smallest().ifPresent(this::counterexample);
        if (!failure.test().isBlank()) {
            value("Test", failure.test());
        }
        // Other exercise types may store JSON for their own pages in this field.
        failure.input()
                .filter(input -> problem.isPresent() || !input.startsWith("{"))
                .ifPresent(input -> value("Input", input(input)));
        failure.expected().ifPresent(answer -> value("Expected", answer(failure, answer)));
        failure.actual().ifPresent(answer -> value("Actual", answer(failure, answer)));
        judgement.cases().stream()
                .filter(result -> result.name().equals(failure.test()))
                .map(CaseResult::printed)
                .filter(printed -> !printed.isBlank())
                .findFirst()
                .ifPresent(printed -> value("Printed", printed));
        failure.firstLine().ifPresent(line -> {
            lines.add("");
            sourceLine(submission.files().firstKey(), line, 0);
        });
        while (lines.getLast().isEmpty()) {
            lines.removeLast();
        }
    }

    private void complexity(Judgement judgement, MeasuredComplexity complexity) {
        lines.add("");
        boolean saidAlready = judgement.verdict() == Verdict.TIME_LIMIT_EXCEEDED;
        if (!saidAlready && !complexity.points().isEmpty()) {
            sentence(WORDS.time(complexity));
        }
        complexity.statement().ifPresent(statement -> {
            String words = WORDS.statement(statement);
            switch (statement.outcome()) {
                case CONFIRMED -> sentence("  ", "✓ " + words, paint::good);
                case REFUTED -> sentence("  ", "✗ " + words, paint::bad);
                case NOT_CLEAR -> sentence("  ", "? " + words, paint::warning);
            }
            sentence("    ", WORDS.reason(statement), line -> line);
        });
        complexity.memory().ifPresent(memory -> sentence(WORDS.memory(memory)));
        if (lines.getLast().isEmpty()) {
            lines.removeLast();
        }
    }

    private void uncompared() {
        submission.statedTime().ifPresent(stated -> {
            lines.add("");
            sentence(WORDS.uncompared(stated));
        });
    }

    private void sentence(String words) {
        sentence("  ", words, line -> line);
    }

    private void sentence(String margin, String words, UnaryOperator<String> painted) {
        TextLayout.wrapped(words, Terminal.WIDTH - margin.length())
                .forEach(line -> lines.add(margin + painted.apply(line)));
    }

    private void counterexample(Counterexample smallest) {
        value("Smallest", input(smallest.input()));
        value("Expected", answer(smallest.input(), smallest.expected()));
        smallest.answer().ifPresent(answer -> value("Actual", answer(smallest.input(), answer)));
        lines.add("");
    }

    private String input(String canonicalJson) {
        return problem.map(each -> InputNotation.showInput(each.signature(), canonicalJson))
                .orElseGet(() -> plain(canonicalJson));
    }

    private String answer(Failure failure, String answer) {
        return failure.input().map(input -> answer(input, answer)).orElse(answer);
    }

    private String answer(String input, String answer) {
        return problem.map(each -> InputNotation.showAnswer(each.signature(), input, answer))
                .orElseGet(() -> plain(answer));
    }

    /// Unquotes a JSON string, or an array of strings with one per line.
    private static String plain(String json) {
        try {
            JsonNode value = JSON.readTree(json);
            if (value.isTextual()) {
                return value.textValue();
            }
            var texts = new ArrayList<String>();
            value.forEach(each -> texts.add(each.asText()));
            return value.isArray() ? String.join("\n", texts) : json;
        } catch (JsonProcessingException e) {
            return json;
        }
    }

    private void value(String label, String value) {
        lines.addAll(value(label, value, paint));
    }

    /// Formats a multiline value, with the label in front of its first line.
    static List<String> value(String label, String value, TerminalColors paint) {
        List<String> lines = new ArrayList<>();
        List<String> all = value.lines().toList();
        String margin = "  " + TextLayout.padded(label, LABEL - 2);
        for (String line : all.subList(0, Math.min(VALUE_LINES_MAX, all.size()))) {
            lines.add(paint.faint(margin) + TextLayout.cut(line, Terminal.WIDTH - LABEL));
            margin = " ".repeat(LABEL);
        }
        if (all.isEmpty()) {
            lines.add(paint.faint(margin + "(nothing)"));
        }
        if (all.size() > VALUE_LINES_MAX) {
            lines.add(margin + paint.faint("… " + (all.size() - VALUE_LINES_MAX) + " more lines"));
        }
        return lines;
    }

    /// The footer: problem, language, compile time, and whether it ran without a sandbox.
    static String circumstances(JudgeResult judgement, String problem, TerminalColors paint) {
        String words = problem
                + " in "
                + judgement.language().label()
                + (judgement.timings().compile().isZero()
                        ? ""
                        : " · compiled in " + duration(judgement.timings().compile()))
                + (judgement.sandbox().startsWith("none") ? " · without a sandbox" : "");
        return "  " + paint.faint(TextLayout.cut(words, Terminal.WIDTH - 2));
    }

    /// Such as `0.4 ms`, `12 ms` or `1.24 s`.
    static String duration(Duration duration) {
        double millis = duration.toNanos() / 1e6;
        if (millis < 9.95) {
            return String.format(Locale.ROOT, "%.1f ms", millis);
        }
        return millis < 999.5
                ? String.format(Locale.ROOT, "%.0f ms", millis)
                : String.format(Locale.ROOT, "%.2f s", millis / 1e3);
    }

    /// Such as `820 KB` or `3.1 MB`.
    static String bytes(long bytes) {
        return bytes < 1_000_000
                ? String.format(Locale.ROOT, "%.0f KB", bytes / 1e3)
                : String.format(Locale.ROOT, "%.1f MB", bytes / 1e6);
    }
}
