package onsite.app.exercises.assisted;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import onsite.app.platform.context.CliAdapter;
import onsite.app.platform.text.BadInputException;
import onsite.codebase.assisted.AssistedExercise;
import onsite.exercise.ExerciseId;
import onsite.exercise.Language;
import onsite.runner.sandbox.ShellQuoting;

/// Adapts an assisted exercise to the `start` and `judge` commands.
/// `judge` treats the exercise as one stage; only `assistant` steps through the stages.
record AssistedCliAdapter(ExerciseId id, String name, Layout layout, AssistedExercise exercise) implements CliAdapter {
    AssistedCliAdapter(AssistedExercise exercise) {
        this(exercise.id(), exercise.about().name(), Layout.PROGRAM, exercise);
    }

    @Override
    public Optional<Language> language() {
        return Optional.of(exercise.about().language());
    }

    @Override
    public SortedMap<String, String> starter(Language language) {
        SortedMap<String, String> files = exercise.starter();
        files.putAll(exercise.given(1));
        files.put("README.md", exercise.readme());
        files.put(AssistedWorkingDirectory.TASK, AssistedWorkingDirectory.tasks(exercise, 1));
        files.put(AssistedWorkingDirectory.MARK, exercise.slug() + "\n");
        return files;
    }

    @Override
    public Path statement(int stage) {
        return Path.of(AssistedWorkingDirectory.TASK);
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
        if (new AssistedWorkingDirectory(folder).isInRound()) {
            throw new BadInputException(
                    "The hidden tests don't run until this round is over. To run the visible ones: ./onsite assistant --dir "
                            + ShellQuoting.quote(folder.toString())
                            + " test");
        }
    }
}
