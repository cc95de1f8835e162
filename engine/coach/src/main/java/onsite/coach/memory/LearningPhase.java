package onsite.coach.memory;

/// The FSRS phase of an item: initial learning steps, reviews at intervals of days, or relearning steps after a lapse.
public enum LearningPhase {
    LEARNING,
    REVIEW,
    RELEARNING
}
