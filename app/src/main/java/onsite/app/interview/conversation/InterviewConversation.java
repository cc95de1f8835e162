package onsite.app.interview.conversation;

import java.util.List;
import onsite.app.interview.mock.MockUserContext;
import onsite.app.platform.rounds.ConversationLine;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.rounds.RoundState;
import onsite.interviewer.Move;
import onsite.interviewer.Topic;
import onsite.interviewer.Transcript;

/// The dialogue between the candidate and the interviewer about one exercise.
///
/// @param lines in chronological order; the interviewer has at least one
public record InterviewConversation(RoundExerciseState item, List<ConversationLine> lines) {
    public InterviewConversation {
        lines = List.copyOf(lines);
    }

    public static InterviewConversation of(MockUserContext mock, RoundState round, RoundExerciseState item) {
        return new InterviewConversation(item, new TranscriptKeeper(mock, round, item).lines());
    }

    /// Whether the candidate spoke last.
    public boolean endsWithMessage() {
        return lines.getLast().mine();
    }

    public Transcript transcript() {
        return ConversationLine.transcript(lines);
    }

    /// Whether the interviewer has said that it has no more questions.
    public boolean isExhausted() {
        return transcript().has(Move.CLOSE);
    }

    /// Whether the interviewer has asked the candidate about themselves, and not yet its first question.
    public boolean isIntroducing() {
        return transcript().has(new Topic.Introduction());
    }

    /// False during the introduction and the candidate's own questions.
    public boolean isGraded() {
        return !isIntroducing() && !(transcript().pending().topic() instanceof Topic.OwnQuestions);
    }
}
