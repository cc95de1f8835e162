package onsite.app.platform.rounds;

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
/// @param model that worded it; empty for the built-in interviewer
/// @param failure why the model in Setup didn't decide; may be empty
/// @param correctable whether the candidate may turn the message from a question into an explanation, or back
/// @param transcribed whether the message came from speech recognition
/// @param spoken empty if the words are among the round's saved lines
/// @param observed what the interviewer noted in the message. If it's absent, an approach and its complexity count as
///     they are, as with a friend
public record InterviewerReply(
        List<Integer> facts,

        String model,
        String failure,
        boolean correctable,
        boolean transcribed,
        Optional<Spoken> spoken,
        Optional<List<StoredObservation>> observed) {
    public static final InterviewerReply NONE =
            new InterviewerReply(List.of(), "", "", false, false, Optional.empty(), Optional.empty());

    /// What the interviewer said; see [Reply].
    ///
    /// @param answer the facts, in Markdown; may be empty
    /// @param plan whether the candidate's message described a plan
    public record Spoken(Move move, Topic topic, String answer, String words, int help, boolean plan) {}

    public InterviewerReply {
        facts = List.copyOf(facts);
    }

    public static InterviewerReply of(TurnResult turn) {
        Reply reply = turn.reply();
        boolean plan = turn.heard().all(Observation.Plan.class).stream().anyMatch(Observation.Plan::clear);
        var spoken = new Spoken(reply.move(), reply.topic(), reply.answer(), reply.words(), reply.help(), plan);
        return new InterviewerReply(
                reply.factNumbers(), reply.model(), turn.failure(), true, false, Optional.of(spoken), Optional.empty());
    }

    public InterviewerReply observing(List<StoredObservation> noted) {
        return new InterviewerReply(facts, model, failure, correctable, transcribed, spoken, Optional.of(noted));
    }

    public InterviewerReply toSpeech() {
        return new InterviewerReply(facts, model, failure, correctable, true, spoken, observed);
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
