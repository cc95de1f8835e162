package onsite.app.platform.editor;

import java.util.List;
import java.util.Optional;
import onsite.app.platform.html.Html;

/// The view model of the Interview tab: the answers and hints revealed so far.
///
/// @param hints the revealed hints, in order
/// @param nextHint the POST URL that reveals one more; empty after the last
/// @param mistakes the hints about the candidate's own code
/// @param findMistake the POST URL that looks for one more
/// @param mock the URL of a mock round on this exercise
public record InterviewTabView(
        List<Question> clarifications,
        List<Html> hints,
        int hintsTotal,
        Optional<String> nextHint,
        List<Html> mistakes,
        Optional<String> findMistake,
        List<FollowUp> followUps,
        Optional<String> mock) {

    /// @param ask the POST URL that asks it
    /// @param answer empty until the question is asked
    public record Question(String question, String ask, Optional<Html> answer) {}

    public record FollowUp(String question, Html answer) {}

    public InterviewTabView {
        clarifications = List.copyOf(clarifications);
        hints = List.copyOf(hints);
        mistakes = List.copyOf(mistakes);
        followUps = List.copyOf(followUps);
    }
}
