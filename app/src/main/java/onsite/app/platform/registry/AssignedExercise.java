package onsite.app.platform.registry;

import onsite.exercise.ExerciseId;

/// An exercise that a teacher assigned, and that a person should do before anything else.
///
/// @param note such as `Week 1, due on Friday`
public record AssignedExercise(ExerciseId exercise, String note) {}
