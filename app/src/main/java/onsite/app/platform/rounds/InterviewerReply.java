package onsite.app.platform.rounds;

import java.util.List;
import java.util.Optional;
import onsite.interviewer.Move;
import onsite.interviewer.Reply;
import onsite.interviewer.Topic;

/// What the interviewer did at one event of a round. The components are the stored fields.
///
/// @param facts the numbers of the prepared questions that it answers
/// @param model that worded it; empty for a prepared line
/// @param failure why the model in Setup didn't reply; may be empty
/// @param transcribed whether the event's message came from speech recognition
/// @param spoken empty if the words are among the round's saved lines
public record InterviewerReply(
        List<Integer> facts, String model, String failure, boolean transcribed, Optional<Spoken> spoken) {
    public static final InterviewerReply NONE = new InterviewerReply(List.of(), "", "", false, Optional.empty());

    /// What the interviewer said; see [Reply].
    ///
    /// @param answer the facts, in Markdown; may be empty
    public record Spoken(Move move, Topic topic, String answer, String words, int help) {}

    public InterviewerReply {
        facts = List.copyOf(facts);
    }

    public static InterviewerReply of(Reply reply) {
        var spoken = new Spoken(reply.move(), reply.topic(), reply.answer(), reply.words(), reply.help());
        return new InterviewerReply(reply.factNumbers(), reply.model(), "", false, Optional.of(spoken));
    }

    /// For a message, whose reply is an event of its own.
    public static InterviewerReply listening(boolean transcribed) {
        return new InterviewerReply(
                List.of(), "", "", transcribed, of(Reply.SILENCE).spoken());
    }

    public static InterviewerReply failed(String sentence) {
        return new InterviewerReply(
                List.of(), "", sentence, false, of(Reply.SILENCE).spoken());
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

    /// Whether a model took this turn, or tried to.
    public boolean isModels() {
        return !model.isEmpty() || !failure.isEmpty();
    }
}
