package onsite.app.mock;

import java.util.List;

/// The view model of the page before an interview.
///
/// @param minutes the total duration, such as `34–45`
/// @param earlier sessions on the same problem, newest first
public record InterviewStartView(
        String slug, String name, String minutes, List<Stage> stages, List<MocksView.Past> earlier) {

    public record Stage(String name, String minutes, List<String> does) {}

    public InterviewStartView {
        stages = List.copyOf(stages);
        earlier = List.copyOf(earlier);
    }
}
