package onsite.coach.mastery;

import onsite.coach.memory.Rating;
import onsite.coach.memory.ReviewState;
import onsite.exercise.Difficulty;
import onsite.exercise.ExerciseInfo;

/// An exercise that was practiced.
///
/// @param last how the last attempt was rated
public record PracticedExercise(ExerciseInfo exercise, ReviewState memory, Rating last) {

    /// The weight of this observation.
    double weight() {
        return weight(exercise.difficulty());
    }

    public static double weight(Difficulty difficulty) {
        return switch (difficulty) {
            case EASY -> 0.5;
            case MEDIUM -> 1;
            case HARD -> 1.5;
        };
    }

    /// The success value of a rating, from 0 to 1.
    static double quality(Rating rating) {
        return switch (rating) {
            case AGAIN -> 0;
            case HARD -> 0.7;
            case GOOD -> 0.95;
            case EASY -> 1;
        };
    }
}
