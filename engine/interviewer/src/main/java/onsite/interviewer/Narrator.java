package onsite.interviewer;

import java.util.Optional;
import onsite.exercise.Judgement;

/// The interviewer's words about what happens in a round, other than messages: a new exercise, a hint, a test, a
/// verdict.
public final class Narrator {
    public static final Topic OWN_TEST = new Topic.Instruction("own-test");

    private Narrator() {}

    /// Announces the number of questions and each one's time, so that the candidate doesn't spend the whole round on
    /// the first.
    ///
    /// @param index 0-based
    public static Reply announcement(int index, int all, long minutes) {
        String which = index + 1 == all ? "Here's my last question." : "Next question.";
        String words = index == 0 ? "I have " + all + " questions for you today. Here's the first one." : which;
        return Reply.of(Move.ANSWER, words + " Let's take about " + minutes + " minutes.");
    }

    public static Reply extraProblem() {
        return Reply.of(Move.ANSWER, "We still have time, so here's one more. It's fine if you don't finish.");
    }

    public static Reply introduction() {
        return Reply.about(Move.OPEN, new Topic.Introduction(), "Hi, thanks for coming. Tell me about yourself.");
    }

    /// The sentence that leads on from an exercise.
    public static String onward(boolean hasAnother) {
        return hasAnother
                ? "When you're ready, let's move on to my next question."
                : "That's all from me, so you can end the round.";
    }

    public static Reply opening(Brief brief) {
        return Reply.of(Move.OPEN, brief.agenda().opening());
    }

    public static Reply nextStage(Brief next) {
        return opening(next).after("That passes.");
    }

    public static Reply hint(String words) {
        return Reply.about(Move.HINT, Topic.Hint.of(words), words);
    }

    /// For a candidate who wants to run code that they haven't explained.
    ///
    /// @param traced whether code can't be run
    public static Reply askForApproach(boolean traced) {
        return Reply.of(
                Move.ASK_APPROACH,
                traced ? "First, tell me how it works." : "Before you run it, tell me how it works.");
    }

    /// For a candidate who wants to run code without a test of their own.
    public static Reply askForTest(boolean traced) {
        String words = traced
                ? "Before you submit, walk me through one test. Add it below the editor, with its trace."
                : "Before you run it, give me one test. Add an input below the editor, with the answer you expect.";
        return Reply.about(Move.ANSWER, OWN_TEST, words);
    }

    public static Reply testIsExample() {
        return Reply.of(Move.ANSWER, "That's my example. Can you find an input that breaks your code?");
    }

    public static Reply testIsWrong(String expected) {
        return Reply.of(Move.ANSWER, "You expected " + expected + " for your test. Are you sure?");
    }

    /// The page shows a failure, and shrinks it later, so the interviewer doesn't quote it.
    ///
    /// @param then the situation when the code was submitted
    /// @return empty for a judge error
    public static Optional<Reply> verdict(Judgement judgement, Situation then) {
        return switch (judgement.verdict()) {
            case JUDGE_ERROR -> Optional.empty();
            case ACCEPTED -> Optional.of(accepted(judgement, then));
            case COMPILE_ERROR ->
                Optional.of(Reply.of(Move.ACKNOWLEDGE, "That doesn't run yet. Start with the first error."));
            case TIME_LIMIT_EXCEEDED ->
                Optional.of(Reply.of(Move.CHALLENGE, "That doesn't finish in time. Where does the time go?"));
            default ->
                Optional.of(Reply.of(
                        Move.CHALLENGE,
                        then.transcript()
                                .vary(
                                        "That's not right yet. Walk me through the case that fails. Where does it go wrong?",
                                        "Not yet. What does this failure tell you?")));
        };
    }

    private static Reply accepted(Judgement judgement, Situation then) {
        return judgement
                .followUp()
                .map(followUp -> Reply.of(
                        Move.CHALLENGE,
                        "That solves the problem as stated. Here's a follow-up: " + followUp.question()))
                .orElseGet(() -> new WorkDiscussion(then).next().after("That passes all the tests."));
    }
}
