package onsite.app.squash;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import onsite.app.context.TerminalExercise;
import onsite.app.submissions.VerdictSummary;
import onsite.app.terminal.TerminalColors;
import onsite.app.text.DisplaySanitizer;
import onsite.app.web.CodeDiff;
import onsite.codebase.squash.BugSquash;
import onsite.exercise.ExerciseId;
import onsite.exercise.Judgement;
import onsite.exercise.Judgement.CaseResult;
import onsite.exercise.Judgement.CompilerMessage;
import onsite.exercise.Language;
import onsite.exercise.Verdict;

/// Adapts a bug squash to the terminal commands, and formats its results.
record SquashTerminalView(BugSquash squash) implements TerminalExercise {
    private static final String REPORT = "REPORT.md";
    private static final int MESSAGES_MAX = 5;
    private static final int LINES_MAX = 30;

    @Override
    public ExerciseId id() {
        return squash.id();
    }

    @Override
    public String name() {
        return squash.about().name();
    }

    @Override
    public int stages() {
        return 1;
    }

    @Override
    public Optional<Language> language() {
        return Optional.of(squash.about().language());
    }

    @Override
    public Layout layout() {
        return Layout.PROGRAM;
    }

    @Override
    public Set<String> extraFiles() {
        return Set.of(BugSquash.TESTS);
    }

    @Override
    public SortedMap<String, String> starter(Language language) {
        var files = new TreeMap<>(squash.starter());
        files.put("README.md", squash.readme());
        files.put(REPORT, "# " + name() + "\n\n" + squash.report());
        return files;
    }

    @Override
    public Path statement(int stage) {
        return Path.of(REPORT);
    }

    @Override
    public List<String> lines(Judgement judgement, TerminalColors paint) {
        var lines = new ArrayList<String>();
        String verdict = switch (judgement.verdict()) {
            case ACCEPTED -> paint.good("✓ " + judgement.label());
            case JUDGE_ERROR -> paint.warning("? " + judgement.label());
            default -> paint.bad("✗ " + judgement.label());
        };
        lines.add(verdict + "   " + name());
        paragraph(VerdictSummary.passed(judgement, "test"), lines);
        paragraph(SquashReport.finding(judgement, true), lines);
        for (CompilerMessage message :
                judgement.diagnostics().stream().limit(MESSAGES_MAX).toList()) {
            String place = message.line() > 0 ? message.file() + ":" + message.line() + ": " : "";
            paragraph(place + message.message(), lines);
        }
        judgement.cases().forEach(test -> test(test, paint, lines));
        return lines;
    }

    private static void test(CaseResult test, TerminalColors paint, List<String> lines) {
        String output = test.actual().orElse("");
        String name = DisplaySanitizer.of(test.name()) + " (" + BugSquash.TESTS + ")";
        lines.add("");
        if (test.verdict() != Verdict.ACCEPTED) {
            lines.add("  " + paint.bad("✗ " + name) + " " + DisplaySanitizer.of(test.message()));
        } else {
            lines.add("  " + (test.expected().isEmpty() ? name : paint.good("✓ " + name)));
        }
        if (test.expected().isEmpty()) {
            block(output.lines().toList(), lines);
        } else if (test.verdict() == Verdict.WRONG_ANSWER) {
            lines.add(paint.faint("    - expected, + yours"));
            block(
                    CodeDiff.between(test.expected().get(), output).rows().stream()
                            .map(row -> row.sign() + " " + row.text())
                            .toList(),
                    lines);
        }
        if (!test.printed().isEmpty()) {
            lines.add(paint.faint("    standard error:"));
            block(test.printed().lines().toList(), lines);
        }
    }

    private static void block(List<String> text, List<String> lines) {
        text.stream().limit(LINES_MAX).forEach(line -> lines.add("    " + DisplaySanitizer.of(line)));
        if (text.size() > LINES_MAX) {
            lines.add("    …");
        }
    }

    private static void paragraph(String text, List<String> lines) {
        if (!text.isEmpty()) {
            lines.add("");
            DisplaySanitizer.of(text).lines().forEach(line -> lines.add("  " + line));
        }
    }
}
