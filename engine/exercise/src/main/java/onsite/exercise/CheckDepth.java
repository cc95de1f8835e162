package onsite.exercise;

/// How much of an exercise `onsite content check` runs.
public enum CheckDepth {
    /// The reference solutions, plus the known wrong answers for exercise types where that's quick. CI runs this
    /// for every exercise.
    SOLUTIONS,
    /// Everything that the author wrote and claims, such as slow programs, mutants, the brute
    /// force, and every action of a drill.
    PROOF
}
