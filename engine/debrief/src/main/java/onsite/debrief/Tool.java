package onsite.debrief;

import java.util.function.UnaryOperator;

/// Something that the coach or the interviewer can run.
///
/// @param name one word, such as `judge`
/// @param usage what it does, and what it takes, for the model
/// @param run turns the model's input into a result in sentences. It explains bad input instead of throwing
public record Tool(String name, String usage, UnaryOperator<String> run) {}
