package onsite.interviewer;

import java.time.Duration;
import java.util.Optional;
import onsite.exercise.Judgement;

/// The interviewer's words about what happens in a round, other than messages: a new exercise, a hint, a test, a
/// verdict.
public final class Narrator {
    private static final Duration WARNING = Duration.ofMinutes(5);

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

    /// Leads on from an exercise.
    public static Reply closing(boolean hasAnother) {
        return Reply.of(
                Move.CLOSE,
                hasAnother
                        ? "When you're ready, let's move on to my next question."
                        : "That's all from me, so you can end the round.");
    }

    /// Warns once near the end, and once when the time is up.
    ///
    /// @param left on the round's clock; negative in overtime
    public static Optional<Reply> clock(Duration left, Transcript transcript) {
        var topic = new Topic.Clock(!left.isPositive());
        if (left.compareTo(WARNING) > 0 || transcript.has(topic)) {
            return Optional.empty();
        }
        long minutes = left.plusSeconds(30).toMinutes();
        String warning = minutes <= 1 ? "We have about a minute left." : "We have about " + minutes + " minutes left.";
        String over = "We're out of time, so finish your thought, and let's wrap up.";
        return Optional.of(Reply.about(Move.TELL_TIME, topic, topic.over() ? over : warning));
    }

    /// What the judge found in a draft, for the candidate. A failing case is help.
    public static Reply check(WorkCheck check, Agenda agenda) {
        return switch (check) {
            case WorkCheck.Untouched _ -> Reply.of(Move.ANSWER, "You haven't written anything for this part yet.");
            case WorkCheck.Running _ ->
                Reply.of(Move.ANSWER, "I haven't finished checking your latest code. Ask again in a moment.");
            case WorkCheck.Unknown _ -> Reply.of(Move.ANSWER, "The judge couldn't check that.");
            case WorkCheck.Passes _ -> Reply.of(Move.ASK_TO_SUBMIT, "That passes my tests. " + agenda.askToSubmit());
            case WorkCheck.Fails fails ->
                Reply.about(Move.CHALLENGE, fails.topic(), fails.question()).withHelp(fails.isHelp() ? Reply.NUDGE : 0);
        };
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

    public static Reply testIsExample() {
        return Reply.of(Move.ANSWER, "That's my example. Can you find an input that breaks your code?");
    }

    public static Reply testIsWrong(String expected) {
        return Reply.of(Move.ANSWER, "You expected " + expected + " for your test. Are you sure?");
    }

    /// The page shows a failure, and shrinks it later, so the interviewer doesn't quote it.
    ///
    /// @return empty for a judge error
    public static Optional<Reply> verdict(Judgement judgement) {
        return switch (judgement.verdict()) {
            case JUDGE_ERROR -> Optional.empty();
            case ACCEPTED ->
                Optional.of(judgement
                        .followUp()
                        .map(followUp -> Reply.of(
                                Move.CHALLENGE,
                                "That solves the problem as stated. Here's a follow-up: " + followUp.question()))
                        .orElse(Reply.of(Move.ACKNOWLEDGE, "That passes all the tests.")));
            case COMPILE_ERROR -> Optional.of(Reply.of(Move.ACKNOWLEDGE, "Your submission doesn't run yet."));
            case TIME_LIMIT_EXCEEDED ->
                Optional.of(Reply.of(Move.CHALLENGE, "Your submission doesn't finish in time."));
            default -> Optional.of(Reply.of(Move.CHALLENGE, "Your submission isn't right yet."));
        };
    }
}
