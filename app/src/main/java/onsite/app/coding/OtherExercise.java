package onsite.app.coding;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import onsite.app.command.Surroundings;
import onsite.app.desk.InTerminal;
import onsite.app.practice.Stage;
import onsite.app.terminal.BadInput;
import onsite.app.text.Words;
import onsite.exercise.ExerciseId;
import onsite.exercise.Slug;
import org.jspecify.annotations.Nullable;

/// A command-line reference to an exercise that isn't a coding problem.
///
/// @param id of the submission, such as `lab:like-counter-stage-2`
/// @param text empty if its type has no terminal formatting of its own
record OtherExercise(ExerciseId id, Optional<InTerminal> text) {
    static final String STAGE_HELP =
            "of a lab or an object design; by default the first, or the one that --problem names (lab:SLUG is the last)";

    InTerminal.Layout layout() {
        return text.map(InTerminal::layout).orElse(InTerminal.Layout.FILE);
    }

    /// Empty if the arguments refer to a coding problem.
    ///
    /// @param name the value of `--problem`, or empty
    /// @param stage the value of `--stage`
    static Optional<OtherExercise> find(Surroundings surroundings, String name, Path file, @Nullable Integer stage) {
        Optional<OtherExercise> found = name.isEmpty() ? around(surroundings, file) : named(surroundings, name);
        found.flatMap(OtherExercise::text).ifPresent(text -> text.requireJudgeable(file));
        if (stage == null) {
            return found;
        }
        return Optional.of(at(
                found.flatMap(OtherExercise::text)
                        .orElseThrow(() -> new BadInput(
                                "--stage is for labs and object designs. Add --problem lab:SLUG or object:SLUG.")),
                stage));
    }

    static Optional<OtherExercise> named(Surroundings surroundings, String name) {
        if (!name.contains(":")) {
            return Optional.empty();
        }
        ExerciseId id;
        try {
            id = ExerciseId.of(name);
        } catch (IllegalArgumentException e) {
            throw new BadInput(e.getMessage() + ".", e);
        }
        if (id.is(ExerciseId.PROBLEM)) {
            return Optional.empty();
        }
        ExerciseId whole = Stage.whole(id);
        return Optional.of(text(surroundings, whole.slug())
                .filter(text -> text.id().equals(whole))
                .map(text -> at(text, Stage.of(id).map(Stage::number).orElse(text.stages())))
                .orElse(new OtherExercise(id, Optional.empty())));
    }

    /// Infers the exercise from the name of the file's folder, which `start` names after it.
    private static Optional<OtherExercise> around(Surroundings surroundings, Path file) {
        Path path = file.toAbsolutePath().normalize();
        return Optional.ofNullable(Files.isDirectory(path) ? path : path.getParent())
                .map(Path::getFileName)
                .map(Path::toString)
                .filter(Slug::isSlug)
                .filter(slug -> !Files.isDirectory(
                        surroundings.content().resolve("problems").resolve(slug)))
                .filter(_ -> ProblemFinder.packageOf(file).isEmpty())
                .flatMap(slug -> text(surroundings, new Slug(slug)))
                .map(text -> at(text, 1));
    }

    private static Optional<InTerminal> text(Surroundings surroundings, Slug slug) {
        return surroundings.features().stream()
                .flatMap(feature -> feature.inTerminal(slug, surroundings.content()).stream())
                .findFirst();
    }

    static OtherExercise at(InTerminal text, int stage) {
        if (stage < 1 || stage > text.stages()) {
            throw new BadInput("%s has %s, so there's no stage %s."
                    .formatted(text.name(), Words.count(text.stages(), "stage", "stages"), stage));
        }
        return new OtherExercise(new Stage(text.id(), stage).idAmong(text.stages()), Optional.of(text));
    }
}
