package onsite.app.platform.rounds;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import onsite.exercise.interview.Company;
import onsite.interviewer.Interviewer;
import onsite.interviewer.Reply;

/// The conversation about one exercise of a round, as it was when it was read. The runner decides who speaks and when.
/// This stores what they say, and knows what's prepared for the exercise.
public interface Conversation {
    /// A clarifying question that the candidate can pick.
    ///
    /// @param keywords all its wordings, to search
    record PreparedQuestion(String id, String text, String keywords) {}

    /// How far the conversation had come at some moment.
    record Mark(int events, int verdicts) {}

    /// How a model's turn ended.
    ///
    /// @param model empty if it failed
    /// @param words empty if it kept quiet, or failed
    /// @param failure why it didn't reply, as a sentence; may be empty
    record Turn(String model, String words, String failure) {
        public static Turn by(String model, String words) {
            return new Turn(model, words, "");
        }

        public static Turn failed(String sentence) {
            return new Turn("", "", sentence);
        }
    }

    /// What the runner adds to a model's briefing.
    ///
    /// @param brief how to hold this kind of round
    /// @param left on the round's clock; negative in overtime
    record Setting(String brief, Optional<Company> company, Duration left) {}

    /// In order; the interviewer has at least one.
    List<ConversationLine> lines();

    /// Why the model failed between a line and the next one, as sentences.
    List<String> failuresAfter(ConversationLine line);

    Optional<Turn> latestTurn();

    Mark mark();

    /// Whether a message or a verdict has come since a model last took a turn.
    boolean hasNews();

    boolean hasNewsSince(Mark mark);

    /// Stores the candidate's message. Nothing reads its words.
    void hear(String text, boolean transcribed);

    /// Takes back the candidate's latest message.
    ///
    /// @param line its [ConversationLine#seq]
    /// @return false if that's too late
    boolean withdraw(int line);

    /// Stores a prepared line.
    void say(Reply reply);

    /// @param seen where the conversation was when the turn began
    void store(Turn turn, Mark seen);

    /// Those that the candidate hasn't picked yet.
    List<PreparedQuestion> questions();

    /// Whether the candidate's latest step was to pick a question.
    boolean isBrowsing();

    /// @return false if there's no such question
    boolean answer(String question);

    /// Empty once they've all been asked.
    Optional<Reply> nextProbe();

    boolean hasHint();

    int hintsGiven();

    /// Gives the next hint, because the candidate asked for one.
    void giveHint();

    /// What a model needs for its turn; empty if nothing is prepared for the exercise.
    Optional<Interviewer> interviewer(Setting setting);

    /// The interviewer's latest line.
    default ConversationLine latest() {
        return lines().reversed().stream()
                .filter(line -> !line.mine())
                .findFirst()
                .orElseThrow();
    }
}
