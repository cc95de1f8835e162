package onsite.app.platform.rounds;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import java.util.List;
import java.util.Optional;
import onsite.interviewer.Move;
import onsite.interviewer.Observation;
import onsite.interviewer.Reply;
import onsite.interviewer.Topic;
import onsite.interviewer.TurnResult;

/// The interviewer's reply, stored with the candidate's message. The components are the stored fields.
///
/// @param facts the numbers of the prepared questions that it answers
/// @param covered the topics that a model found dealt with; only earlier versions stored any
/// @param model that worded it; empty for the built-in interviewer
/// @param failure why the model in Setup didn't decide; may be empty
/// @param correctable whether the candidate may turn the message from a question into an explanation, or back
/// @param transcribed whether the message came from speech recognition
/// @param spoken empty in earlier versions, whose replies `onsite.app.interview.compat` converts
/// @param observed what the interviewer noted in the message. If it's absent, an approach and its complexity count as
///     they are, as with a friend
public record InterviewerReply(
        @JsonInclude(Include.NON_EMPTY) List<Integer> facts,
        @JsonInclude(Include.NON_EMPTY) List<String> covered,
        @JsonInclude(Include.NON_EMPTY) String model,
        @JsonInclude(Include.NON_EMPTY) String failure,
        @JsonInclude(Include.NON_DEFAULT) boolean correctable,
        @JsonInclude(Include.NON_DEFAULT) boolean transcribed,
        Optional<Spoken> spoken,
        Optional<List<StoredObservation>> observed) {
    public static final InterviewerReply NONE =
            new InterviewerReply(List.of(), List.of(), "", "", false, false, Optional.empty(), Optional.empty());

    /// What the interviewer said; see [Reply].
    ///
    /// @param answer the facts, in Markdown; may be empty
    /// @param plan whether the candidate's message described a plan
    public record Spoken(
            Move move,
            Topic topic,
            @JsonInclude(Include.NON_EMPTY) String answer,
            @JsonInclude(Include.NON_EMPTY) String words,
            @MockEventCodec.Default(0) int help,
            @JsonInclude(Include.NON_DEFAULT) boolean plan) {}

    public InterviewerReply {
        facts = List.copyOf(facts);
        covered = List.copyOf(covered);
    }

    public static InterviewerReply of(TurnResult turn) {
        Reply reply = turn.reply();
        boolean plan = turn.heard().all(Observation.Plan.class).stream().anyMatch(Observation.Plan::clear);
        var spoken = new Spoken(reply.move(), reply.topic(), reply.answer(), reply.words(), reply.help(), plan);
        return new InterviewerReply(
                reply.factNumbers(),
                List.of(),
                reply.model(),
                turn.failure(),
                true,
                false,
                Optional.of(spoken),
                Optional.empty());
    }

    public InterviewerReply observing(List<StoredObservation> noted) {
        return new InterviewerReply(
                facts, covered, model, failure, correctable, transcribed, spoken, Optional.of(noted));
    }

    public InterviewerReply toSpeech() {
        return new InterviewerReply(facts, covered, model, failure, correctable, true, spoken, observed);
    }

    public Optional<Reply> said() {
        return spoken.map(it -> Reply.about(it.move(), it.topic(), it.words())
                .withFacts(facts)
                .withAnswer(it.answer())
                .withHelp(it.help())
                .by(model));
    }

    /// How much it gave away, from 0 to 2.
    public int help() {
        return spoken.map(Spoken::help).orElse(0);
    }
}
