package onsite.app.career.stories;

import java.util.List;
import java.util.Optional;
import onsite.app.platform.answers.StoryFeedbackView;
import onsite.app.platform.practice.SelfRatingView;

/// The view model of the page for rehearsing a story out loud.
///
/// @param prompt the question to answer; empty if the candidate hasn't chosen any for this story
/// @param hasOthers whether the story answers other questions, too
public record RehearsalView(
        String id,
        StoryFeedbackView story,
        Optional<StoryTopics.Prompt> prompt,
        boolean hasOthers,
        SelfRatingView rate) {

    public List<String> followUps() {
        return prompt.map(StoryTopics.Prompt::followUps).orElse(List.of());
    }
}
