package onsite.exercise.interview;

import java.util.Map;

/// A group of related questions of one round type.
///
/// @param id a slug
/// @param frequencies how often it's asked at each level; defaults to medium
public record QuestionTheme(RoundType round, String id, String label, Map<Level, QuestionFrequency> frequencies) {
    public QuestionTheme {
        frequencies = Map.copyOf(frequencies);
    }

    public QuestionFrequency frequency(Level level) {
        return frequencies.getOrDefault(level, QuestionFrequency.MEDIUM);
    }
}
