package onsite.app.platform.registry;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import onsite.exercise.ExerciseId;
import onsite.exercise.Slug;

/// A separately submitted stage of an exercise. Its submissions have an id such as `object:parking-lot-stage-2`. Those
/// for the last stage have the id of the exercise itself, because they finish it.
///
/// @param number 1-based
public record ExerciseStage(ExerciseId exercise, int number) {
    private static final int MAX = 9;
    private static final Pattern FORM = Pattern.compile("(.+)-stage-([1-9])");

    /// Kinds whose slugs may end in `-stage-2` without meaning a stage.
    private static final Set<String> UNSTAGED =
            Set.of(ExerciseId.PROBLEM, ExerciseId.QUESTION, ExerciseId.CARD, ExerciseId.OWN);

    private static boolean divides(ExerciseId id) {
        return !UNSTAGED.contains(id.kind());
    }

    /// The stage that a submission with this id is for; empty if the exercise has no such stage.
    ///
    /// @param stages the number of stages that the exercise has
    public static Optional<Integer> number(ExerciseId id, int stages) {
        Optional<ExerciseStage> stage = of(id);
        return stage.isEmpty()
                ? Optional.of(stages)
                : stage.map(ExerciseStage::number).filter(number -> number < stages);
    }

    /// Empty if the id names a whole exercise.
    public static Optional<ExerciseStage> of(ExerciseId id) {
        Matcher form = FORM.matcher(id.slug().text());
        return divides(id) && form.matches()
                ? Optional.of(new ExerciseStage(
                        new ExerciseId(id.kind(), new Slug(form.group(1))), Integer.parseInt(form.group(2))))
                : Optional.empty();
    }

    /// The id of the whole exercise, without a stage suffix.
    public static ExerciseId whole(ExerciseId id) {
        return of(id).map(ExerciseStage::exercise).orElse(id);
    }

    /// The interview question about the same design.
    public static ExerciseId question(Slug design) {
        // The slug "chat" belongs to the system design question.
        return ExerciseId.question(design.text().equals("chat") ? new Slug("chat-objects") : design);
    }

    /// All possible submission ids of an exercise: its own, and those of its stages.
    public static List<ExerciseId> ids(ExerciseId exercise) {
        return divides(exercise)
                ? Stream.concat(
                                Stream.of(exercise),
                                IntStream.rangeClosed(1, MAX)
                                        .mapToObj(number -> new ExerciseStage(exercise, number).id()))
                        .toList()
                : List.of(exercise);
    }

    public ExerciseId id() {
        return new ExerciseId(exercise.kind(), new Slug(exercise.slug() + "-stage-" + number));
    }

    /// The id of its submissions and drafts, given the exercise's number of stages.
    public ExerciseId idAmong(int stages) {
        return number == stages ? exercise : id();
    }
}
