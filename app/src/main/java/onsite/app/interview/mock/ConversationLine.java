package onsite.app.interview.mock;

import java.util.List;
import java.util.Optional;
import onsite.app.platform.rounds.InterviewerReply;
import onsite.app.platform.web.Html;
import onsite.app.platform.web.Markdown;
import onsite.interviewer.Dialogue;
import onsite.interviewer.Move;
import onsite.interviewer.Reply;

/// One message of an [InterviewConversation].
///
/// @param seq the sequence number of its event
/// @param id its HTML element id
/// @param words the source of `text`: plain text, or Markdown if Onsite wrote it
/// @param choices the interviewer's guesses at what the candidate meant
/// @param move what the interviewer does with it
/// @param topic as in [Reply]
public record ConversationLine(
        int seq,
        String id,
        String speaker,
        String words,
        Html text,
        List<Choice> choices,
        Role role,
        Move move,
        String topic) {
    private static final String CANDIDATE = "You";
    private static final String INTERVIEWER = "Interviewer";

    public record Choice(int number, String question) {}

    /// Decides who else gets to see a line.
    public enum Role {
        /// Part of the answer that a reader judges, or the question that led to it.
        ANSWER,
        /// Of no use to a reader, such as a clarifying question or a hint.
        ASIDE
    }

    public ConversationLine {
        choices = List.copyOf(choices);
    }

    static ConversationLine candidate(int seq, String text) {
        return plain(seq, "said-" + seq, CANDIDATE, text);
    }

    /// An answer that the candidate didn't type.
    static ConversationLine aloud(int seq) {
        return new ConversationLine(
                seq, "said-" + seq, CANDIDATE, "", Html.escaped("(out loud)"), List.of(), Role.ANSWER, Move.ANSWER, "");
    }

    /// Only for Onsite's own words and the content's.
    static ConversationLine scripted(int seq, String id, String markdown) {
        return new ConversationLine(
                seq, id, INTERVIEWER, markdown, Markdown.render(markdown), List.of(), Role.ANSWER, Move.ANSWER, "");
    }

    static ConversationLine interviewer(int seq, String id, String text) {
        return plain(seq, id, INTERVIEWER, text);
    }

    static ConversationLine model(int seq, String id, String model, String text) {
        return plain(seq, id, INTERVIEWER + " (AI: " + model + ")", text);
    }

    private static ConversationLine plain(int seq, String id, String speaker, String text) {
        return new ConversationLine(
                seq, id, speaker, text, Html.escaped(text), List.of(), Role.ANSWER, Move.ANSWER, "");
    }

    ConversationLine withId(String other) {
        return new ConversationLine(seq, other, speaker, words, text, choices, role, move, topic);
    }

    ConversationLine withChoices(List<Choice> offered) {
        return new ConversationLine(seq, id, speaker, words, text, offered, role, move, topic);
    }

    ConversationLine as(Role other) {
        return new ConversationLine(seq, id, speaker, words, text, choices, other, move, topic);
    }

    ConversationLine aside() {
        return as(Role.ASIDE);
    }

    /// Whether the candidate said it.
    public boolean mine() {
        return speaker.equals(CANDIDATE);
    }

    /// Whether a language model worded it.
    public boolean byModel() {
        return !mine() && !speaker.equals(INTERVIEWER);
    }

    ConversationLine making(Move made, String about) {
        return new ConversationLine(seq, id, speaker, words, text, choices, role, made, about);
    }

    /// A line of the built-in interviewer.
    static ConversationLine of(int seq, String id, Reply reply) {
        return scripted(seq, id, reply.words()).making(reply.move(), reply.topic());
    }

    /// The facts and the words of a stored reply; empty if the interviewer kept quiet. A model's words stay plain text.
    static Optional<ConversationLine> stored(int seq, InterviewerReply reply) {
        return reply.spoken()
                .map(spoken -> {
                    String id = "reply-" + seq;
                    String all = (spoken.answer() + "\n\n" + spoken.words()).strip();
                    if (reply.model().isEmpty() || spoken.words().isEmpty()) {
                        return scripted(seq, id, all).making(spoken.move(), spoken.topic());
                    }
                    ConversationLine own = model(seq, id, reply.model(), spoken.words());
                    var text = new Html(Markdown.render(spoken.answer()).text() + "<p>"
                            + own.text().text() + "</p>");
                    return new ConversationLine(
                            seq, id, own.speaker(), all, text, List.of(), Role.ANSWER, spoken.move(), spoken.topic());
                })
                .filter(line -> !line.words().isEmpty());
    }

    /// The interviewer's side of these lines.
    static Dialogue dialogue(List<ConversationLine> lines) {
        return new Dialogue(lines.stream()
                .filter(line -> !line.mine())
                .map(line -> Reply.about(line.move, line.topic, line.words))
                .toList());
    }
}
