package onsite.interviewer;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import onsite.exercise.interview.Level;
import onsite.rubrics.AnswerType;
import onsite.rubrics.Turn.Probe;

/// Everything that the interviewer's next line in a question round depends on, except for the candidate's message.
///
/// @param left on the round's clock; negative in overtime
/// @param earlierStories those that the candidate told before in this round
/// @param heardInLoop the probes so far in the whole loop, or in a round of its own
/// @param hasAnother whether the round has another question after this one
/// @param withFriend whether a person is the interviewer
public record QuestionSituation(
        Question question,
        Level level,
        Transcript transcript,

        Duration left,
        List<String> earlierStories,
        Supplier<List<Probe>> heardInLoop,
        boolean hasAnother,
        boolean withFriend) {
    /// @param statement with its code, if it has any
    /// @param isPersonal whether it's about the candidate's own experience
    /// @param asksForOpinion whether it's a behavioral question that wants no story
    /// @param endsWithOwnQuestions whether the candidate gets to ask theirs afterward
    public record Question(
            String statement,
            AnswerType type,
            List<String> followUps,
            boolean isPersonal,
            boolean asksForOpinion,
            boolean endsWithOwnQuestions) {
        public Question {
            followUps = List.copyOf(followUps);
        }
    }

    public QuestionSituation {

        earlierStories = List.copyOf(earlierStories);
    }

    /// The questions about the answer so far, in order.
    public static List<Probe> probesIn(Transcript transcript) {
        List<Probe> probes = new ArrayList<>();
        for (Line line : transcript.replies()) {
            if (line.move() == Move.PROBE && line.topic() instanceof Topic.Criterion criterion) {
                probes.add(new Probe(criterion.id(), line.words()));
            }
        }
        return probes;
    }

    /// The candidate's messages that belong to the answer.
    List<String> answers() {
        return transcript.withoutAsides().lines().stream()
                .filter(Line::byCandidate)
                .map(Line::words)
                .toList();
    }

    boolean isIntroducing() {
        return transcript.pending().topic() instanceof Topic.Introduction;
    }

    boolean isProbing() {
        return transcript.pending().move() == Move.PROBE;
    }
}
