package onsite.rubrics;

import java.util.List;
import java.util.Optional;

/// What a model decided after the candidate's message, as far as [TurnRequest#check] could verify it.
///
/// @param facts the ids of the prepared questions that the message asks
/// @param speech empty only in [#NONE]
/// @param heard what it noted, each with a quote that is the candidate's
/// @param movesOn whether it takes the round to its next stage or question
/// @param examined whether its notes count without a click, because the model has passed its check
public record Turn(List<String> facts, Optional<Speech> speech, List<Heard> heard, boolean movesOn, boolean examined) {
    /// The turn without a model.
    public static final Turn NONE = new Turn(List.of(), Optional.empty(), List.of(), false, false);

    /// What the interviewer said, in older stored conversations, to a question that had no prepared answer.
    public static final String UNSPECIFIED = "I haven't specified that. What would you assume?";

    /// The same, after it had answered a part of the question.
    public static final String REST_UNSPECIFIED = "If that leaves anything open, tell me what you'd assume.";

    /// A follow-up question.
    ///
    /// @param question empty in a stored proposal that wasn't usable
    public record Probe(String topic, String question) {}

    /// A model's own words.
    ///
    /// @param words plain text; empty to keep quiet
    /// @param help 0 if they give nothing away, 1 for a nudge, and 2 if they name the technique, the bug or the fix
    /// @param topic one of the request's; may be empty
    public record Speech(String words, int help, String topic) {}

    /// One of [TurnRequest#listenFor]. The quote is real, but nothing says that it supports the value.
    public record Heard(String about, String value, String quote) {}

    public Turn {
        facts = List.copyOf(facts);
        heard = List.copyOf(heard);
    }

    /// The same turn, by a model whose notes count.
    public Turn asExamined() {
        return new Turn(facts, speech, heard, movesOn, true);
    }
}
