package onsite.app.assisted;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import onsite.app.context.TerminalExercise;
import onsite.app.submissions.VerdictSummary;
import onsite.app.terminal.BadInputException;
import onsite.app.terminal.TerminalColors;
import onsite.app.text.DisplaySanitizer;
import onsite.codebase.assisted.AssistedExercise;
import onsite.exercise.ExerciseId;
import onsite.exercise.Judgement;
import onsite.exercise.Language;
import onsite.exercise.Verdict;
import onsite.workshop.sandbox.ShellQuoting;

/// Adapts an assisted exercise to the `start` and `judge` commands.
record AssistedTerminalView(AssistedExercise exercise) implements TerminalExercise {

    @Override
    public ExerciseId id() {
        return exercise.id();
    }

    @Override
    public String name() {
        return exercise.about().name();
    }

    /// `judge` treats the exercise as one stage; only `assistant` steps through the stages.
    @Override
    public int stages() {
        return 1;
    }

    @Override
    public Optional<Language> language() {
        return Optional.of(exercise.about().language());
    }

    @Override
    public Layout layout() {
        return Layout.PROGRAM;
    }

    @Override
    public SortedMap<String, String> starter(Language language) {
        SortedMap<String, String> files = exercise.starter();
        files.putAll(exercise.given(1));
        files.put("README.md", exercise.readme());
        files.put(RoundFolder.TASK, RoundFolder.tasks(exercise, 1));
        files.put(RoundFolder.MARK, exercise.slug() + "\n");
        return files;
    }

    @Override
    public Path statement(int stage) {
        return Path.of(RoundFolder.TASK);
    }

    @Override
    public List<String> commands(Path folder) {
        return List.of("./onsite assistant --dir "
                + ShellQuoting.quote(folder.toString())
                + "    starts the clock, and shows what you can do");
    }

    @Override
    public void requireJudgeable(Path file) {
        Path folder = Files.isDirectory(file) ? file : file.toAbsolutePath().resolveSibling("");
        if (new RoundFolder(folder).isInRound()) {
            throw new BadInputException(
                    "The hidden tests wait until this round is over. To run the visible ones: ./onsite assistant --dir "
                            + ShellQuoting.quote(folder.toString())
                            + " test");
        }
    }

    @Override
    public List<String> lines(Judgement judgement, TerminalColors paint) {
        String verdict = switch (judgement.verdict()) {
            case ACCEPTED -> paint.good("✓ " + judgement.label());
            case JUDGE_ERROR -> paint.warning("? " + judgement.label());
            default -> paint.bad("✗ " + judgement.label());
        };
        var lines = new ArrayList<>(List.of(verdict + "   " + name(), ""));
        if (judgement.cases().isEmpty()) {
            judgement.failure().ifPresent(it -> lines.add("  " + DisplaySanitizer.of(it.message())));
            return lines;
        }
        lines.add("  " + VerdictSummary.passed(judgement, "test"));
        judgement.cases().stream()
                .filter(test -> test.verdict() != Verdict.ACCEPTED)
                .map(test -> "  " + paint.bad("✗ " + test.name()) + " " + DisplaySanitizer.of(test.message()))
                .forEach(lines::add);
        return lines;
    }
}
