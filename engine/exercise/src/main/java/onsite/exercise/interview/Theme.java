package onsite.exercise.interview;

import java.util.Map;

/// A group of related questions of one round type.
///
/// @param id a slug
/// @param frequencies how often it's asked at each level; defaults to medium
public record Theme(RoundType round, String id, String label, Map<Level, Frequency> frequencies) {
    public Theme {
        frequencies = Map.copyOf(frequencies);
    }

    public Frequency frequency(Level level) {
        return frequencies.getOrDefault(level, Frequency.MEDIUM);
    }
}
