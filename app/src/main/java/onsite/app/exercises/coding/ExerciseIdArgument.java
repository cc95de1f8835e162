package onsite.app.exercises.coding;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.command.ProblemFinder;
import onsite.app.platform.context.CliAdapter;
import onsite.app.platform.registry.ExerciseStage;
import onsite.app.platform.text.BadInputException;
import onsite.exercise.ExerciseId;
import onsite.exercise.Slug;
import onsite.exercise.text.HumanFormat;
import org.jspecify.annotations.Nullable;

/// A command-line reference to an exercise that isn't a coding problem.
///
/// @param id of the submission, such as `lab:like-counter-stage-2`
/// @param text empty if its type has no terminal formatting of its own
record ExerciseIdArgument(ExerciseId id, Optional<CliAdapter> text) {
    static final String STAGE_HELP =
            "of an exercise with stages or levels; by default the one that --problem names (a name without a stage"
                    + " means the last), or the first without --problem";

    CliAdapter.Layout layout() {
        return text.map(CliAdapter::layout).orElse(CliAdapter.Layout.FILE);
    }

    /// Empty if the arguments refer to a coding problem.
    ///
    /// @param name the value of `--problem`, or empty
    /// @param stage the value of `--stage`
    static Optional<ExerciseIdArgument> find(CommandContext context, String name, Path file, @Nullable Integer stage) {
        Optional<ExerciseIdArgument> found = name.isEmpty() ? around(context, file) : named(context, name);
        found.flatMap(ExerciseIdArgument::text).ifPresent(text -> text.requireJudgeable(file));
        if (stage == null) {
            return found;
        }
        return Optional.of(at(
                found.flatMap(ExerciseIdArgument::text)
                        .orElseThrow(() -> new BadInputException(
                                "--stage is for exercises with stages. Name one, such as --problem lab:like-counter.")),
                stage));
    }

    static Optional<ExerciseIdArgument> named(CommandContext context, String name) {
        if (!name.contains(":")) {
            return Optional.empty();
        }
        ExerciseId id;
        try {
            id = ExerciseId.of(name);
        } catch (IllegalArgumentException e) {
            throw new BadInputException(e.getMessage() + ".", e);
        }
        if (id.is(ExerciseId.PROBLEM)) {
            return Optional.empty();
        }
        ExerciseId whole = ExerciseStage.whole(id);
        return Optional.of(text(context, whole.slug())
                .filter(text -> text.id().equals(whole))
                .map(text ->
                        at(text, ExerciseStage.of(id).map(ExerciseStage::number).orElse(text.stages())))
                .orElse(new ExerciseIdArgument(id, Optional.empty())));
    }

    /// Infers the exercise from the name of the file's folder, which `start` names after it.
    private static Optional<ExerciseIdArgument> around(CommandContext context, Path file) {
        Path path = file.toAbsolutePath().normalize();
        if (!ProblemFinder.packageOf(file).isEmpty()) {
            return Optional.empty();
        }
        return Optional.ofNullable(Files.isDirectory(path) ? path : path.getParent())
                .map(Path::getFileName)
                .map(Path::toString)
                .filter(Slug::isSlug)
                .filter(slug ->
                        !Files.isDirectory(context.content().resolve("problems").resolve(slug)))
                .flatMap(slug -> text(context, new Slug(slug)))
                .map(text -> at(text, 1));
    }

    private static Optional<CliAdapter> text(CommandContext context, Slug slug) {
        return context.features().stream()
                .flatMap(feature -> feature.inTerminal(slug, context.content()).stream())
                .findFirst();
    }

    static ExerciseIdArgument at(CliAdapter text, int stage) {
        if (stage < 1 || stage > text.stages()) {
            throw new BadInputException("%s has %s, so there's no stage %s."
                    .formatted(text.name(), HumanFormat.count(text.stages(), "stage"), stage));
        }
        return new ExerciseIdArgument(new ExerciseStage(text.id(), stage).idAmong(text.stages()), Optional.of(text));
    }
}
