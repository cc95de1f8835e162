package onsite.app.practice;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import onsite.exercise.ExerciseId;
import onsite.exercise.Slug;

/// A part of an object design or a lab that people submit on its own. Submissions for it have an id
/// such as `object:parking-lot-stage-2`. Those for the last stage have the id of the exercise
/// itself, because they finish it.
///
/// @param exercise that it belongs to
/// @param number from 1
public record Stage(ExerciseId exercise, int number) {
    private static final int MAX = 9;
    private static final Pattern FORM = Pattern.compile("(.+)-stage-([1-9])");

    /// Whether exercises of this kind come in stages.
    public static boolean divides(ExerciseId id) {
        return id.is(Exercises.OBJECT) || id.is(Exercises.LAB);
    }

    /// Empty if the id names a whole exercise.
    public static Optional<Stage> of(ExerciseId id) {
        Matcher form = FORM.matcher(id.slug().text());
        return divides(id) && form.matches()
                ? Optional.of(
                        new Stage(new ExerciseId(id.kind(), new Slug(form.group(1))), Integer.parseInt(form.group(2))))
                : Optional.empty();
    }

    /// The exercise that somebody practiced who submitted code under this id.
    public static ExerciseId whole(ExerciseId id) {
        return of(id).map(Stage::exercise).orElse(id);
    }

    /// The interview question about the same design.
    public static ExerciseId question(Slug design) {
        // A question about the system behind a chat has the plain name.
        return ExerciseId.question(design.text().equals("chat") ? new Slug("chat-objects") : design);
    }

    /// All ids under which people submit code for an exercise.
    public static List<ExerciseId> ids(ExerciseId exercise) {
        return divides(exercise)
                ? Stream.concat(
                                Stream.of(exercise),
                                IntStream.rangeClosed(1, MAX).mapToObj(number -> new Stage(exercise, number).id()))
                        .toList()
                : List.of(exercise);
    }

    public ExerciseId id() {
        return new ExerciseId(exercise.kind(), new Slug(exercise.slug() + "-stage-" + number));
    }

    /// The id of its submissions and drafts, if the exercise has so many stages.
    public ExerciseId idAmong(int stages) {
        return number == stages ? exercise : id();
    }
}
