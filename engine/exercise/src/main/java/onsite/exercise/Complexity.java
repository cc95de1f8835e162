package onsite.exercise;

import java.util.Optional;

/// What a good solution costs.
///
/// @param time growth of the running time over the scale family
/// @param space growth of the extra memory
/// @param sizeMeans what n counts, such as "vertices plus edges"; empty where it is plain
/// @param usual growth of the commonly taught solution, if that's slower than `time`. It's
///   accepted, and `time` is its follow-up.
public record Complexity(Growth time, Growth space, String sizeMeans, Optional<Growth> usual) {

    public Complexity {
        if (usual.filter(growth -> growth.compareTo(time) <= 0).isPresent()) {
            throw new IllegalArgumentException("usual must grow faster than time (" + time.notation() + "): remove it");
        }
    }

    /// The fastest growth of the running time that is accepted.
    public Growth acceptedTime() {
        return usual.orElse(time);
    }
}
