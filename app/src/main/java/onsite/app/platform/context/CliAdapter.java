package onsite.app.platform.context;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import onsite.exercise.ExerciseId;
import onsite.exercise.Judgement;
import onsite.exercise.Language;

/// Adapts an exercise that isn't a coding problem to the `start`, `judge` and `watch` commands.
public interface CliAdapter {
    ExerciseId id();

    String name();

    /// At least 1.
    default int stages() {
        return 1;
    }

    /// What the exercise calls a stage, such as `level`.
    default String stageNoun() {
        return "stage";
    }

    /// Such as `Like counter, stage 2 of 3`.
    default String title(int stage) {
        return name() + (stages() == 1 ? "" : ", " + stageNoun() + " " + stage + " of " + stages());
    }

    /// Empty if the candidate chooses the language.
    default Optional<Language> language() {
        return Optional.empty();
    }

    /// How a solution is laid out on disk.
    enum Layout {
        FILE,
        /// A folder of source files, or any of them. It may have packages and Maven's layout.
        FOLDER,
        /// A folder with one whole program. Naming any of its files means all of them.
        PROGRAM
    }

    default Layout layout() {
        return Layout.FILE;
    }

    /// Names of the files that are submitted although they aren't source code.
    default Set<String> extraFiles() {
        return Set.of();
    }

    /// The starter files, by name.
    SortedMap<String, String> starter(Language language);

    /// The read-only files that the interviewer provides at a stage. Empty if all stages use the [#starter].
    default SortedMap<String, String> handout(Language language, int stage) {
        return new TreeMap<>();
    }

    /// Prepares the file with the language's default name for a later stage, such as by adding stubs.
    default String carriedForward(String code, Language language, int stage) {
        return code;
    }

    /// The statement's path: a content file, or the name of a file in the [#starter].
    ///
    /// @param stage 1-based
    Path statement(int stage);

    /// The commands to suggest after `start`, one per line; empty for the defaults, `judge` and `watch`.
    default List<String> commands(Path folder) {
        return List.of();
    }

    /// @throws onsite.app.platform.text.BadInputException if this file or folder mustn't be judged yet
    default void requireJudgeable(Path file) {}

    /// Says how to go on after passing a stage, in a line or two.
    default Optional<String> next(int passed, Language language) {
        return Optional.empty();
    }

    /// Says how to go on after a wrong answer.
    ///
    /// @param home Onsite's data folder
    default Optional<String> afterFailure(Judgement judgement, Supplier<Path> home) {
        return Optional.empty();
    }
}
