package onsite.exercise;

/// The hook question and thumbnail that lists show for an exercise.
///
/// @param question about what could go wrong; empty if the exercise has none
/// @param picture SVG shapes on a 160 by 80 canvas, safe to inline in a page; empty if the exercise shares the picture
///     of its chapter or kind
public record ExerciseTeaser(String question, String picture) {
    public static final int QUESTION_CHARACTERS_MAX = 60;
    public static final ExerciseTeaser NONE = new ExerciseTeaser("", "");
}
