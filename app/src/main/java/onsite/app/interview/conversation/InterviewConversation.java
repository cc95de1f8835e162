package onsite.app.interview.conversation;

import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import onsite.app.interview.mock.MockUserContext;
import onsite.app.platform.modelclient.InterviewerSeat;
import onsite.app.platform.rounds.InterviewerReply;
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

    /// Whether the candidate spoke last.
    public boolean endsWithMessage() {
        return lines.getLast().mine();
    }

    /// Whether a message or a verdict has come since a model last took a turn.
    public boolean hasNews() {
        int seen = latestTurn().orElse(-1);
        return item.asked().stream()
                        .anyMatch(message ->
                                message.seq() > seen && !message.text().isEmpty())
                || hasNewVerdict();
    }

    /// A verdict has the number of the event before it.
    public boolean hasNewVerdict() {
        int seen = latestTurn().orElse(-1);
        return lines.stream().anyMatch(line -> line.followsVerdict() && line.seq() >= seen);
    }

    private Optional<Integer> latestTurn() {
        return item.replies().keySet().stream()
                .filter(seq -> item.reply(seq).isModels())
                .max(Integer::compare);
    }

    /// Whether the model's latest turn failed.
    public boolean isModelDown() {
        return latestTurn().filter(seq -> !item.reply(seq).failure().isEmpty()).isPresent();
    }

    /// Whether an app took the latest turn.
    public boolean isHeldByApp() {
        return latestTurn()
                .filter(seq -> item.reply(seq).model().equals(InterviewerSeat.APP))
                .isPresent();
    }

    /// Why the model failed between a line and the next one, as sentences.
    public List<String> failuresAfter(ConversationLine line) {
        int index = lines.indexOf(line);
        int next = index + 1 < lines.size() ? lines.get(index + 1).seq() : Integer.MAX_VALUE;
        return new TreeMap<>(item.replies())
                .subMap(line.seq(), next).values().stream()
                        .map(InterviewerReply::failure)
                        .filter(failure -> !failure.isEmpty())
                        .distinct()
                        .toList();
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
