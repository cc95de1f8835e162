package onsite.app.lab;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import onsite.app.context.TerminalExercise;
import onsite.app.terminal.BadInputException;
import onsite.app.terminal.Terminal;
import onsite.app.terminal.TerminalColors;
import onsite.app.text.TextLayout;
import onsite.exercise.ExerciseId;
import onsite.exercise.Judgement;
import onsite.exercise.Judgement.CompilerMessage;
import onsite.exercise.Language;
import onsite.exercise.TestScope;
import onsite.exercise.Verdict;
import onsite.labs.Lab;
import onsite.labs.LabCatalog;
import onsite.labs.world.Benchmark;

/// Adapts a lab to the terminal commands, and formats its results.
record LabTerminalView(Lab lab, Path content) implements TerminalExercise {
    private static final int TIME = 11;
    private static final int MESSAGES_MAX = 5;

    @Override
    public ExerciseId id() {
        return LabStageRef.exercise(lab);
    }

    @Override
    public String name() {
        return lab.name();
    }

    @Override
    public int stages() {
        return lab.stages().size();
    }

    @Override
    public SortedMap<String, String> starter(Language language) {
        if (!lab.languages().contains(language)) {
            throw new BadInputException(name() + " isn't available in " + language.label() + ".");
        }
        return new TreeMap<>(
                Map.of(lab.file(language), Objects.requireNonNull(lab.starters().get(language))));
    }

    @Override
    public Path statement(int stage) {
        return LabType.folder(content, lab.slug()).resolve("stage-" + stage).resolve("statement.md");
    }

    @Override
    public List<String> lines(Judgement judgement, TerminalColors paint) {
        return lines(judgement, new TestScope.All(), paint);
    }

    List<String> lines(Judgement judgement, TestScope scope, TerminalColors paint) {
        LabStageRef task = LabStageRef.of(judgement.exercise(), List.of(lab)).orElseThrow();
        LabOutcome outcome = LabOutcome.of(judgement, scope);
        var lines = new ArrayList<String>();
        lines.add(verdict(outcome, paint) + "   " + task.name());
        for (CompilerMessage message :
                judgement.diagnostics().stream().limit(MESSAGES_MAX).toList()) {
            lines.add("");
            String place = message.line() > 0 ? "Line " + message.line() + ": " : "";
            (place + message.message()).lines().forEach(line -> wrap("  ", line, it -> it, lines));
        }
        paragraph(outcome.sentence().isEmpty() ? outcome.gist() : outcome.sentence(), paint::strong, lines);
        outcome.replay()
                .map(replay -> StoryNarrative.of(replay, OptionalInt.empty()))
                .ifPresent(story -> {
                    if (outcome.verdict() == Verdict.WRONG_ANSWER
                            && !story.needs().isEmpty()) {
                        wrap("  ", story.needs(), it -> it, lines);
                    }
                    lines.add("");
                    story.rows().forEach(row -> row(row, paint, lines));
                });
        paragraph(outcome.caveat(), it -> it, lines);
        grades(outcome, task.stage().benchmarks(), paint, lines);
        if (outcome.verdict() == Verdict.ACCEPTED && scope instanceof TestScope.All) {
            task.next().ifPresent(next -> {
                paragraph(
                        "Up next, with --stage "
                                + next.number()
                                + ": "
                                + next.stage().title(),
                        it -> it,
                        lines);
                lines.add("  " + statement(next.number()));
            });
            if (task.next().isEmpty()) {
                nextLab().ifPresent(next -> paragraph(next, it -> it, lines));
            }
        }
        return lines;
    }

    private Optional<String> nextLab() {
        return LabOrder.of(LabCatalog.read(content)).stream()
                .filter(next -> LabOrder.place(next.slug()) > LabOrder.place(lab.slug()))
                .findFirst()
                .map(next ->
                        "Up next: ./onsite start " + LabStageRef.exercise(next).text());
    }

    private static String verdict(LabOutcome outcome, TerminalColors paint) {
        return switch (outcome.verdict()) {
            case ACCEPTED -> paint.good("✓ " + outcome.label());
            case JUDGE_ERROR -> paint.warning("? " + outcome.label());
            default -> paint.bad("✗ " + outcome.label());
        };
    }

    private static void grades(LabOutcome outcome, List<Benchmark> others, TerminalColors paint, List<String> lines) {
        if (!outcome.grades().isEmpty()) {
            lines.add("");
            lines.add(paint.faint(columns("Lower is better", "Yours", "Ours")));
            for (LabOutcome.Grade grade : outcome.grades()) {
                lines.add(columns(grade.label(), grade.yours(), grade.ours()));
                for (Benchmark other : others) {
                    lines.add(paint.faint(columns("  " + other.name(), "", grade.of(other))));
                }
            }
        }
    }

    private static String columns(String label, String yours, String ours) {
        return "  " + TextLayout.padded(TextLayout.cut(label, 48), 48) + TextLayout.right(yours, 14)
                + TextLayout.right(ours, 14);
    }

    private static void row(StoryNarrative.Row row, TerminalColors paint, List<String> lines) {
        boolean wrong = row.words().has(StyledSentence.Tone.WRONG);
        UnaryOperator<String> color = row.folded() ? paint::faint : it -> it;
        if (wrong || row.words().has(StyledSentence.Tone.FAULT)) {
            color = wrong ? paint::bad : paint::warning;
        }
        String margin = TextLayout.right(StyledSentence.millis(row.at()), TIME) + (wrong ? " ✗ " : "   ");
        wrap(margin, row.words().text(), color, lines);
        row.notes().forEach(note -> wrap(" ".repeat(margin.length() + 2), note, paint::faint, lines));
    }

    private static void paragraph(String text, UnaryOperator<String> color, List<String> lines) {
        if (!text.isEmpty()) {
            lines.add("");
            wrap("  ", text, color, lines);
        }
    }

    /// @param margin the prefix of the first line
    private static void wrap(String margin, String text, UnaryOperator<String> color, List<String> lines) {
        String before = margin;
        for (String line : TextLayout.wrapped(text, Terminal.WIDTH - margin.length())) {
            lines.add(before + color.apply(line));
            before = " ".repeat(margin.length());
        }
    }
}
