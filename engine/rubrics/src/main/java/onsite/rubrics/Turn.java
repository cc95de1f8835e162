package onsite.rubrics;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/// What a model decided after the candidate's message, as far as [TurnRequest#check] could verify it.
///
/// @param facts the ids of the prepared questions that the message asks
/// @param unknown whether it asks something that isn't prepared
/// @param hint whether it asks for help
/// @param covered the topics that the candidate has already dealt with
/// @param speech empty if the reply has no `say`. Apps that were written for earlier versions send `covered` and
///     `probe` instead, and the built-in interviewer speaks for them
/// @param heard what it noted, each with a quote that is the candidate's
/// @param movesOn whether it takes the round to its next stage or question
/// @param examined whether its notes count without a click; see [InterviewerExam]
public record Turn(
        List<String> facts,
        boolean unknown,
        boolean hint,
        Set<String> covered,
        Optional<Probe> probe,
        Optional<Speech> speech,
        List<Heard> heard,
        boolean movesOn,
        boolean examined) {
    /// The turn without a model.
    public static final Turn NONE = new Turn(List.of(), false, false, Set.of(), Optional.empty());

    /// What the interviewer says to a question that has no prepared answer.
    public static final String UNSPECIFIED = "I haven't specified that. What would you assume?";

    /// The same, after it has answered a part of the question.
    public static final String REST_UNSPECIFIED = "If that leaves anything open, tell me what you'd assume.";

    /// @param question empty if the model's own wasn't usable
    public record Probe(String topic, String question) {}

    /// A model's own words.
    ///
    /// @param words plain text; empty to keep quiet
    /// @param help 0 if they give nothing away, 1 for a nudge, and 2 if they name the technique, the bug or the fix
    /// @param topic one of the request's; may be empty
    public record Speech(String words, int help, String topic) {}

    /// One of [TurnRequest#listenFor]. The quote is real, but nothing says that it supports the value.
    public record Heard(String about, String value, String quote) {}

    /// A turn without notes.
    public Turn(
            List<String> facts,
            boolean unknown,
            boolean hint,
            Set<String> covered,
            Optional<Probe> probe,
            Optional<Speech> speech) {
        this(facts, unknown, hint, covered, probe, speech, List.of(), false, false);
    }

    /// A turn without words of the model's own.
    public Turn(List<String> facts, boolean unknown, boolean hint, Set<String> covered, Optional<Probe> probe) {
        this(facts, unknown, hint, covered, probe, Optional.empty());
    }

    public Turn {
        facts = List.copyOf(facts);
        covered = Set.copyOf(covered);
        heard = List.copyOf(heard);
    }

    /// Whether the message asked the interviewer something.
    public boolean isQuestion() {
        return !facts.isEmpty() || unknown || hint;
    }

    Turn noting(List<Heard> notes, boolean moves) {
        return new Turn(facts, unknown, hint, covered, probe, speech, notes, moves, examined);
    }

    /// The same turn, by a model whose notes count.
    public Turn asExamined() {
        return new Turn(facts, unknown, hint, covered, probe, speech, heard, movesOn, true);
    }
}
