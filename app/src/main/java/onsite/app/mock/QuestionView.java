package onsite.app.mock;

import java.util.List;

/// The view model of a round's exercise that isn't a coding problem.
///
/// @param touches the points that a good answer covers
/// @param address the URL of its own page; empty if it's answered here
/// @param code for the candidate to read; may be empty
public record QuestionView(
        String name,
        String asks,
        String address,
        String code,
        List<String> followUps,
        List<String> touches,
        String notes) {
    public QuestionView {
        followUps = List.copyOf(followUps);
        touches = List.copyOf(touches);
    }
}
