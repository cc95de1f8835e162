package onsite.app.exercises.coding;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.platform.report.TerminalWriter;
import onsite.app.platform.text.Terminal;
import onsite.app.platform.text.TerminalColors;
import onsite.app.platform.text.TextLayout;
import onsite.exercise.Judgement.CompilerMessage;
import onsite.exercise.Judgement.Failure;
import onsite.exercise.Verdict;
import onsite.kattis.KattisJudgement;
import onsite.kattis.TestGroupResult;

/// Formats a Kattis judgement for the terminal: a one-line verdict, the failure, then the test groups with their
/// scores.
public final class KattisJudgementFormatter {
    private static final int VALUE_LINES_MAX = 12;
    private static final int DIAGNOSTICS_MAX = 5;
    private static final int REMARKS_MAX = 5;

    private final TerminalColors paint;
    private final List<String> lines = new ArrayList<>();

    private KattisJudgementFormatter(TerminalColors paint) {
        this.paint = paint;
    }

    /// @param remarks on the package, of which the first few are shown
    /// @param name of the problem
    /// @return lines of at most 80 columns
    public static List<String> lines(
            KattisJudgement judgement, List<String> remarks, String name, TerminalColors paint) {
        var text = new KattisJudgementFormatter(paint);
        text.headline(judgement);
        text.failedAllTheSame(judgement);
        judgement.diagnostics().stream().limit(DIAGNOSTICS_MAX).forEach(text::diagnostic);
        if (judgement.diagnostics().isEmpty()) {
            judgement.failure().ifPresent(text::failure);
        }
        judgement.score().ifPresent(score -> text.scores(judgement, score));
        text.notes(Stream.concat(judgement.notes().stream(), remarks.stream()).toList());
        text.lines.add("");
        text.lines.add(TerminalWriter.circumstances(judgement, name, paint));
        return List.copyOf(text.lines);
    }

    private void headline(KattisJudgement judgement) {
        String tests = judgement.testsPassed() + " of " + judgement.testsTotal() + " tests";
        lines.add(JudgementFormatter.verdict(
                        judgement.verdict(), judgement.verdict().label(), paint)
                + TextLayout.padded(tests, 18)
                + TextLayout.right(TerminalWriter.duration(judgement.timings().run()), 8));
    }

    /// A package's grading may accept a submission that fails some tests.
    private void failedAllTheSame(KattisJudgement judgement) {
        if (judgement.verdict() == Verdict.ACCEPTED && judgement.testsPassed() < judgement.testsTotal()) {
            note("accepted by the package's own grading, which does not ask for every test");
        }
    }

    private void diagnostic(CompilerMessage message) {
        String place = message.line() > 0 ? message.file() + ":" + message.line() + "  " : "";
        List<String> text = message.message().lines().limit(4).toList();
        lines.add("");
        for (String line : text) {
            lines.add("  " + TextLayout.cut((line.equals(text.getFirst()) ? place : "") + line, Terminal.WIDTH - 2));
        }
    }

    private void failure(Failure failure) {
        lines.add("");
        if (!failure.message().isBlank()) {
            failure.message()
                    .lines()
                    .limit(VALUE_LINES_MAX)
                    .flatMap(line -> TextLayout.wrapped(line, Terminal.WIDTH - 2).stream())
                    .forEach(line -> lines.add("  " + line));
            lines.add("");
        }
        value("Test", Optional.of(failure.test()).filter(test -> !test.isEmpty()));
        value("Line", failure.line().map(line -> Integer.toString(line)));
        value("Input", failure.input());
        value("Expected", failure.expected());
        value("Actual", failure.actual());
    }

    private void value(String label, Optional<String> value) {
        value.ifPresent(text -> lines.addAll(JudgementFormatter.value(label, text, paint)));
    }

    private void scores(KattisJudgement judgement, double score) {
        lines.add("");
        lines.add("  " + paint.strong("Score " + shown(score)));
        judgement.groups().forEach(group -> group(group, 2));
    }

    private void group(TestGroupResult group, int indent) {
        String points = group.score().isPresent()
                ? shown(group.score().getAsDouble())
                        + (group.scoreMax().isPresent()
                                ? " of " + shown(group.scoreMax().getAsDouble())
                                : "")
                : "";
        lines.add((" ".repeat(indent)
                        + TextLayout.padded(TextLayout.cut(group.name(), 30), 34 - indent)
                        + TextLayout.padded(group.run() ? group.verdict().label() : "not run", 24)
                        + points)
                .stripTrailing());
        group.groups().forEach(inner -> group(inner, indent + 2));
    }

    private static String shown(double number) {
        if (Double.isInfinite(number)) {
            return "any number";
        }
        return number == Math.rint(number) ? Long.toString((long) number) : String.format(Locale.ROOT, "%.3f", number);
    }

    private void notes(List<String> sentences) {
        if (sentences.isEmpty()) {
            return;
        }
        lines.add("");
        sentences.stream().limit(REMARKS_MAX).forEach(this::note);
        int more = sentences.size() - REMARKS_MAX;
        if (more > 0) {
            note(more + " more: ./onsite content check lists them");
        }
    }

    private void note(String sentence) {
        TextLayout.wrapped(sentence, Terminal.WIDTH - 2).forEach(line -> lines.add("  " + paint.faint(line)));
    }
}
