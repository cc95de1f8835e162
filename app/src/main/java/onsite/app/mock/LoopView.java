package onsite.app.mock;

import java.util.List;
import java.util.Optional;
import onsite.app.practice.Recommendation;
import onsite.app.rounds.InterviewLoopState;
import onsite.exercise.interview.Question;

/// The view model of a mock interview loop: its rounds and its result.
///
/// @param link the URL of the interviewer's page
/// @param state such as `Round 2 of 5`; once it's over, the decision
/// @param reasons for the decision; empty until then
/// @param friend which rounds need a friend; empty if none does, or once it's over
/// @param step the recommendation once it's over
/// @param withoutStory questions that none of the candidate's stories fits
public record LoopView(
        InterviewLoopState loop,
        String length,
        String link,
        boolean interviewerThere,
        String state,
        List<Round> rounds,
        List<String> reasons,
        String friend,
        Optional<Recommendation> step,
        List<Question> withoutStory,
        List<String> tips) {

    /// @param address its page's URL; empty until it starts
    /// @param lines its contents, or how it went
    /// @param state such as `45 min`, `Paused` or `16 of 20: Yes`
    /// @param action its button's label; empty unless it's the current round
    /// @param again whether it has no vote, and can be repeated
    public record Round(
            int number,
            String address,
            String icon,
            String name,
            int minutes,
            List<String> lines,
            String state,
            String action,
            boolean again,
            boolean passed) {
        public boolean next() {
            return !action.isEmpty();
        }
    }

    public LoopView {
        rounds = List.copyOf(rounds);
        withoutStory = List.copyOf(withoutStory);
        tips = List.copyOf(tips);
    }

    public Optional<Round> next() {
        return rounds.stream().filter(Round::next).findFirst();
    }
}
