package onsite.interviewer;

import java.util.List;
import java.util.Optional;
import onsite.rubrics.AnswerType;

/// How the conversation goes in one format of round.
///
/// @param answerType has the rubric
/// @param askApproach the question before the candidate starts
/// @param goAhead sends them to work
/// @param askToSubmit for work that seems finished
/// @param before the ids of the criteria to ask about before they start
/// @param after those to ask about once the last stage works
public record Agenda(
        AnswerType answerType,
        String opening,
        String askApproach,
        String goAhead,
        String askToSubmit,
        List<String> before,
        List<String> after) {
    public static final Agenda CODING = new Agenda(
            AnswerType.APPROACH,
            "Take a minute to read the problem. What would you like to know first?",
            "How would you solve it?",
            "Go ahead and code it.",
            "Run a test of your own, or walk me through one, and then submit.",
            List.of("argument"),
            List.of());

    /// For a coding problem whose code is given, with a bug.
    public static final Agenda DEBUGGING = new Agenda(
            AnswerType.APPROACH,
            "This code has a bug. Find it, explain it, and fix it. What would you like to know first?",
            "What do you think goes wrong?",
            "Go ahead and fix it.",
            CODING.askToSubmit(),
            List.of(),
            List.of());

    public Agenda {
        before = List.copyOf(before);
        after = List.copyOf(after);
    }

    /// For a round in which code can't be run.
    public Agenda withoutRuns() {
        return new Agenda(
                answerType,
                "We won't run any code today, so you'll test it by hand. " + opening,
                askApproach,
                goAhead,
                "Walk me through a test of your own, and then submit.",
                before,
                after);
    }

    /// Asks about the first of these criteria that hasn't come up.
    Optional<Reply> nextProbe(Move move, List<String> criteria, Transcript transcript) {
        return criteria.stream()
                .filter(id -> !transcript.has(move, Topic.Criterion.of(id)))
                .findFirst()
                .map(id -> Reply.about(
                        move,
                        Topic.Criterion.of(id),
                        answerType.rubric().criterion(id).orElseThrow().probe()));
    }
}
