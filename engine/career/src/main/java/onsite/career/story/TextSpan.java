package onsite.career.story;

/// A range of characters in a text.
///
/// @param start inclusive
/// @param end exclusive
public record TextSpan(int start, int end) {}
