package onsite.localmodels.speech;

/// Transcribed text with its time range.
public record Utterance(TimeRange time, String text) {}
