package onsite.interviewer;

import onsite.exercise.KebabCaseEnum;

/// One message of a conversation. The components are part of the data format.
///
/// @param move [Move#SPEAK] for the candidate
/// @param words empty if the candidate answered out loud
/// @param help as in [Reply]
/// @param model that worded it; empty for the candidate and for prepared words
/// @param aside whether it's of no use to a reader, such as a clarifying question or a hint
public record Line(Speaker speaker, Move move, Topic topic, String words, int help, String model, boolean aside) {
    static final Line SILENCE = of(Reply.SILENCE);

    public enum Speaker implements KebabCaseEnum {
        CANDIDATE,
        INTERVIEWER
    }

    public static Line candidate(String words) {
        return new Line(Speaker.CANDIDATE, Move.SPEAK, Topic.NONE, words, 0, "", false);
    }

    /// The reply's answer and its words, as paragraphs.
    public static Line of(Reply reply) {
        return of(reply, "\n\n");
    }

    /// @param separator goes between the reply's answer and its words
    public static Line of(Reply reply, String separator) {
        String words = (reply.answer() + separator + reply.words()).strip();
        String model = reply.words().isEmpty() ? "" : reply.model();
        return new Line(Speaker.INTERVIEWER, reply.move(), reply.topic(), words, reply.help(), model, false);
    }

    public Line asAside() {
        return new Line(speaker, move, topic, words, help, model, true);
    }

    public boolean byCandidate() {
        return speaker == Speaker.CANDIDATE;
    }

    public boolean byModel() {
        return !model.isEmpty();
    }

    /// The speaker's name, as the candidate sees it.
    public String label() {
        if (byCandidate()) {
            return "You";
        }
        return byModel() ? "Interviewer (AI: " + model + ")" : "Interviewer";
    }
}
