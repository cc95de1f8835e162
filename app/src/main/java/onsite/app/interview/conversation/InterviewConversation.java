package onsite.app.interview.conversation;

import java.util.List;
import onsite.app.interview.mock.MockUserContext;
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

    /// The interviewer's latest line.
    public ConversationLine latest() {
        return lines.reversed().stream()
                .filter(line -> !line.mine())
                .findFirst()
                .orElseThrow();
    }

    /// Whether the interviewer has just offered a hint in this line.
    public boolean offersHint(ConversationLine line) {
        return line.equals(latest()) && line.line().move() == Move.OFFER_HINT;
    }

    /// Whether the interviewer has just asked if it understood a question, in this line.
    public boolean offersGuess(ConversationLine line) {
        return line.equals(latest()) && line.line().topic() instanceof Topic.Guess;
    }

    /// Whether the interviewer let the candidate's last words pass without a reply.
    public boolean isListening() {
        return lines.getLast().mine();
    }

    /// Whether the interviewer is waiting for the judge.
    public boolean isReading() {
        return transcript().pending().move() == Move.READ_WORK;
    }

    public Transcript transcript() {
        return ConversationLine.transcript(lines);
    }

    /// Whether the interviewer of a question round has no more questions.
    public boolean isExhausted() {
        return transcript().pending().move() == Move.CLOSE;
    }

    /// Whether the interviewer has asked the candidate about themselves, and not yet its first question.
    public boolean isIntroducing() {
        return transcript().pending().topic() instanceof Topic.Introduction;
    }

    /// False during the introduction and the candidate's own questions.
    public boolean isGraded() {
        return !isIntroducing() && !(transcript().pending().topic() instanceof Topic.OwnQuestions);
    }

    /// Why the model didn't decide about the latest message; empty if it did, or if the page has said so before.
    public String failure() {
        int latest = item.latestSeq();
        String failure = item.reply(latest).failure();
        boolean told = item.replies().entrySet().stream()
                .anyMatch(each ->
                        each.getKey() < latest && !each.getValue().failure().isEmpty());
        return told ? "" : failure;
    }
}
