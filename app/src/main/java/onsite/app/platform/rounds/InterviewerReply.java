package onsite.app.platform.rounds;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import java.util.List;
import java.util.Optional;
import onsite.interviewer.Move;
import onsite.interviewer.Reply;
import onsite.rubrics.Turn;

/// The interviewer's decision about a candidate's message, stored with the message so that a replay needs no model. The
/// components are the stored fields.
///
/// @param facts the numbers of the prepared questions that a model found in the message
/// @param unknown whether a model found a question that has no prepared answer
/// @param hint whether a model found a request for help
/// @param covered the topics that a model found dealt with
/// @param topic of `question`
/// @param question the interviewer's next one; empty if there's none
/// @param model that worded `question` or `spoken`; empty for the built-in interviewer
/// @param failure why the model in Setup didn't decide; may be empty
/// @param correctable whether the candidate may turn the message from a question into an explanation, or back
/// @param spoken empty in earlier versions, whose words follow from the other fields
public record InterviewerReply(
        @JsonInclude(Include.NON_EMPTY) List<Integer> facts,
        @JsonInclude(Include.NON_DEFAULT) boolean unknown,
        @JsonInclude(Include.NON_DEFAULT) boolean hint,
        @JsonInclude(Include.NON_EMPTY) List<String> covered,
        @JsonInclude(Include.NON_EMPTY) String topic,
        @JsonInclude(Include.NON_EMPTY) String question,
        @JsonInclude(Include.NON_EMPTY) String model,
        @JsonInclude(Include.NON_EMPTY) String failure,
        @JsonInclude(Include.NON_DEFAULT) boolean correctable,
        Optional<Spoken> spoken) {
    public static final InterviewerReply NONE =
            new InterviewerReply(List.of(), false, false, List.of(), "", "", "", "", false, Optional.empty());

    /// What the interviewer said; see [Reply].
    ///
    /// @param answer the facts, in Markdown; may be empty
    /// @param plan whether the candidate's message described a plan
    public record Spoken(
            Move move,
            @JsonInclude(Include.NON_EMPTY) String topic,
            @JsonInclude(Include.NON_EMPTY) String answer,
            @JsonInclude(Include.NON_EMPTY) String words,
            @MockEventCodec.Default(0) int help,
            @JsonInclude(Include.NON_DEFAULT) boolean plan) {}

    public InterviewerReply {
        facts = List.copyOf(facts);
        covered = List.copyOf(covered);
    }

    /// @param turn whose facts are numbers
    public static InterviewerReply of(Turn turn, String failure, boolean correctable) {
        return new InterviewerReply(
                turn.facts().stream().map(Integer::valueOf).toList(),
                turn.unknown(),
                turn.hint(),
                turn.covered().stream().sorted().toList(),
                "",
                "",
                "",
                failure,
                correctable,
                Optional.empty());
    }

    /// @param author the model that worded the probe; empty for a prepared one
    public InterviewerReply asking(Turn.Probe probe, String author) {
        return new InterviewerReply(
                facts,
                unknown,
                hint,
                covered,
                probe.topic(),
                probe.question(),
                author,
                failure,
                correctable,
                Optional.empty());
    }

    public Optional<Turn.Probe> probe() {
        return question.isEmpty() ? Optional.empty() : Optional.of(new Turn.Probe(topic, question));
    }

    /// @param answer the text of the reply's facts
    public static InterviewerReply saying(Reply reply, String answer, boolean plan, String model, String failure) {
        var spoken = new Spoken(reply.move(), reply.topic(), answer, reply.words(), reply.help(), plan);
        return new InterviewerReply(
                reply.facts(), false, false, List.of(), "", "", model, failure, true, Optional.of(spoken));
    }

    /// How much it gave away, from 0 to 2.
    public int help() {
        return spoken.map(Spoken::help).orElse(0);
    }
}
