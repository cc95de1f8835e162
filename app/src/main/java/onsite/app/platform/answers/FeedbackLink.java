package onsite.app.platform.answers;

import java.util.Optional;
import onsite.debrief.Debrief;
import onsite.exercise.interview.Grade;

/// The view model of `feedback.jte`: the grade of a story or another text, and the way to its debrief.
///
/// @param subject such as `story/ID`
public record FeedbackLink(String subject, Optional<Debrief> debrief) {

    public static String address(String subject) {
        return "/read/" + subject;
    }

    public String address() {
        return address(subject);
    }

    /// Empty unless it counts.
    public Optional<Grade> vote() {
        return debrief.flatMap(Debrief::countedGrade);
    }

    /// Such as `Yes, for a mid-level role`; empty without a [#vote].
    public String result() {
        return vote().isPresent() ? debrief.orElseThrow().label() : "";
    }
}
