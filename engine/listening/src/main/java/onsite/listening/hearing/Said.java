package onsite.listening.hearing;

/// Transcribed text with its time range.
public record Said(Span time, String text) {}
