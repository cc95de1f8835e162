package onsite.career.negotiation;

/// A line of the conversation.
///
/// @param day the day it was said, as in [NegotiationState]
/// @param mine whether the candidate said it
public record DialogueLine(int day, boolean mine, String text) {}
