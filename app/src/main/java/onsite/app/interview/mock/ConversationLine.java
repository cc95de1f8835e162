package onsite.app.interview.mock;

import java.util.List;
import onsite.app.platform.web.Html;
import onsite.app.platform.web.Markdown;

/// One message of an [InterviewConversation].
///
/// @param seq the sequence number of its event
/// @param id its HTML element id
/// @param words the source of `text`: plain text, or Markdown if Onsite wrote it
/// @param choices the interviewer's guesses at what the candidate meant
public record ConversationLine(
        int seq, String id, String speaker, String words, Html text, List<Choice> choices, Role role) {
    private static final String CANDIDATE = "You";
    private static final String INTERVIEWER = "Interviewer";

    public record Choice(int number, String question) {}

    /// Decides who else gets to see a line.
    public enum Role {
        /// Part of the answer that a reader judges, or the question that led to it.
        ANSWER,
        /// Of no use to a reader, such as a clarifying question or a hint.
        ASIDE,
        /// The reaction to a failed submission. It may show a hidden test, so no model gets its words.
        FAILURE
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
                seq, "said-" + seq, CANDIDATE, "", Html.escaped("(out loud)"), List.of(), Role.ANSWER);
    }

    /// Only for Onsite's own words and the content's.
    static ConversationLine scripted(int seq, String id, String markdown) {
        return new ConversationLine(seq, id, INTERVIEWER, markdown, Markdown.render(markdown), List.of(), Role.ANSWER);
    }

    static ConversationLine interviewer(int seq, String id, String text) {
        return plain(seq, id, INTERVIEWER, text);
    }

    static ConversationLine model(int seq, String id, String model, String text) {
        return plain(seq, id, INTERVIEWER + " (AI: " + model + ")", text);
    }

    private static ConversationLine plain(int seq, String id, String speaker, String text) {
        return new ConversationLine(seq, id, speaker, text, Html.escaped(text), List.of(), Role.ANSWER);
    }

    ConversationLine withId(String other) {
        return new ConversationLine(seq, other, speaker, words, text, choices, role);
    }

    ConversationLine withChoices(List<Choice> offered) {
        return new ConversationLine(seq, id, speaker, words, text, offered, role);
    }

    ConversationLine as(Role other) {
        return new ConversationLine(seq, id, speaker, words, text, choices, other);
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

    /// The words for a language model or a reader.
    String shared() {
        return role == Role.FAILURE ? "That submission failed. Where does your code go wrong?" : words;
    }
}
