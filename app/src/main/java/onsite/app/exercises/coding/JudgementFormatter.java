package onsite.app.exercises.coding;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;
import onsite.app.platform.report.TerminalWriter;
import onsite.app.platform.text.ComplexityDescriber;
import onsite.app.platform.text.Terminal;
import onsite.app.platform.text.TerminalColors;
import onsite.app.platform.text.TextLayout;
import onsite.catalog.InputNotation;
import onsite.exercise.ComplexityClass;
import onsite.exercise.Judgement;
import onsite.exercise.Judgement.CaseResult;
import onsite.exercise.Judgement.Counterexample;
import onsite.exercise.Judgement.Failure;
import onsite.exercise.Judgement.MeasuredComplexity;
import onsite.exercise.Problem;
import onsite.exercise.Submission;
import onsite.exercise.TestAuthor;
import onsite.exercise.Verdict;

/// Formats a coding problem's judgement for the terminal: a one-line verdict, then the evidence, most useful first.
public final class JudgementFormatter {
    private static final int LABEL = 12;
    private static final int VALUE_LINES_MAX = 12;
    private static final int MESSAGE_LINES_MAX = 5;

    private final Problem problem;
    private final Submission submission;
    private final TerminalColors paint;
    private final TerminalWriter out;
    private final ComplexityDescriber describer;

    private JudgementFormatter(Problem problem, Submission submission, TerminalColors paint) {
        this.problem = problem;
        this.submission = submission;
        this.paint = paint;
        out = new TerminalWriter(submission, paint);
        describer = new ComplexityDescriber(ComplexityClass::notation).about(Optional.of(problem));
    }

    /// @return lines of at most 80 columns
    public static List<String> lines(
            Judgement judgement, Problem problem, Submission submission, TerminalColors paint) {
        var text = new JudgementFormatter(problem, submission, paint);
        text.out.line(headline(judgement, paint));
        text.out.messages(
                judgement.diagnostics().stream()
                        .filter(message -> message.error() || judgement.verdict() != Verdict.ACCEPTED)
                        .toList(),
                MESSAGE_LINES_MAX);
        judgement.failure().ifPresent(failure -> text.failure(judgement, failure));
        judgement.followUp().ifPresent(followUp -> text.followUp(judgement, followUp));
        judgement.complexity().ifPresentOrElse(complexity -> text.complexity(judgement, complexity), text::uncompared);
        judgement.evidence(TestAuthor.class).ifPresent(author -> {
            text.out.gap();
            text.out.wrap("  ", author.caveat(), UnaryOperator.identity());
        });
        judgement.fallback().ifPresent(text.out::paragraph);
        text.out.gap();
        text.out.line(TerminalWriter.circumstances(judgement, problem.name(), paint));
        return text.out.lines();
    }

    /// The first of the [#lines]. An explanation doesn't change it.
    public static String headline(Judgement judgement, TerminalColors paint) {
        var facts = new StringBuilder();
        if (judgement.testsTotal() > 0 && judgement.verdict() != Verdict.COMPILE_ERROR) {
            facts.append(TextLayout.padded(judgement.testsPassed() + " of " + judgement.testsTotal() + " tests", 18));
            facts.append(
                    TextLayout.right(TerminalWriter.duration(judgement.timings().run()), 8));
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

    private void followUp(Judgement judgement, Judgement.FollowUp followUp) {
        out.gap();
        out.wrap("  ", "Follow-up: " + followUp.question(), paint::strong);
        followUp.failure().ifPresent(failure -> failure(judgement, failure));
    }

    private void failure(Judgement judgement, Failure failure) {
        if (judgement.verdict() == Verdict.COMPILE_ERROR
                && !judgement.diagnostics().isEmpty()) {
            return;
        }
        out.gap();
        if (!failure.firstMessage().isBlank()) {
            sentence(failure.firstMessage());
            out.gap();
        }
        failure.smallest().ifPresent(this::counterexample);
        if (!failure.test().isBlank()) {
            value("Test", failure.test());
        }
        failure.input().ifPresent(input -> value("Input", input(input)));
        failure.expected().ifPresent(answer -> value("Expected", answer(failure, answer)));
        failure.actual().ifPresent(answer -> value("Actual", answer(failure, answer)));
        judgement.cases().stream()
                .filter(result -> result.name().equals(failure.test()))
                .map(CaseResult::printed)
                .filter(printed -> !printed.isBlank())
                .findFirst()
                .ifPresent(printed -> value("Printed", printed));
        failure.firstLine().ifPresent(line -> {
            out.gap();
            out.source(submission.files().firstKey(), line, 0);
        });
    }

    private void complexity(Judgement judgement, MeasuredComplexity complexity) {
        out.gap();
        boolean saidAlready = judgement.verdict() == Verdict.TIME_LIMIT_EXCEEDED;
        if (!saidAlready && !complexity.points().isEmpty()) {
            sentence(describer.time(complexity));
        }
        complexity.statement().ifPresent(statement -> {
            String words = describer.statement(statement);
            switch (statement.outcome()) {
                case CONFIRMED -> out.wrap("  ", "✓ " + words, paint::good);
                case REFUTED -> out.wrap("  ", "✗ " + words, paint::bad);
                case NOT_CLEAR -> out.wrap("  ", "? " + words, paint::warning);
            }
            out.wrap("    ", describer.reason(statement), line -> line);
        });
        complexity.memory().ifPresent(memory -> sentence(describer.memory(memory)));
    }

    private void uncompared() {
        submission.statedTime().ifPresent(stated -> {
            out.gap();
            sentence(describer.uncompared(stated));
        });
    }

    private void sentence(String words) {
        out.wrap("  ", words, line -> line);
    }

    private void counterexample(Counterexample smallest) {
        value("Smallest", input(smallest.input()));
        value("Expected", answer(smallest.input(), smallest.expected()));
        smallest.answer().ifPresent(answer -> value("Actual", answer(smallest.input(), answer)));
        out.gap();
    }

    private String input(String canonicalJson) {
        return InputNotation.showInput(problem.signature(), canonicalJson);
    }

    private String answer(Failure failure, String answer) {
        return failure.input().map(input -> answer(input, answer)).orElse(answer);
    }

    private String answer(String input, String answer) {
        return InputNotation.showAnswer(problem.signature(), input, answer);
    }

    private void value(String label, String value) {
        value(label, value, paint).forEach(out::line);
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

    /// Such as `820 KB` or `3.1 MB`.
    static String bytes(long bytes) {
        return bytes < 1_000_000
                ? String.format(Locale.ROOT, "%.0f KB", bytes / 1e3)
                : String.format(Locale.ROOT, "%.1f MB", bytes / 1e6);
    }
}
