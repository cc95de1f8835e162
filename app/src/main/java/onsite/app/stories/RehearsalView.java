package onsite.app.stories;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import onsite.app.practice.SelfRatingView;
import onsite.app.practice.StoryFeedbackView;
import onsite.app.web.HighlightedDiff;

/// The view model of the page for rehearsing a story out loud.
///
/// @param prompt the question to answer; empty if the candidate hasn't chosen any for this story
/// @param hasOthers whether the story answers other questions, too
/// @param model the name of the candidate's language model; empty while it's off
public record RehearsalView(
        String id,
        StoryFeedbackView story,
        Optional<StoryTopics.Prompt> prompt,
        boolean hasOthers,
        SelfRatingView rate,
        Optional<String> model) {
    /// The story as one text.
    public String told() {
        return story.parts().stream()
                .map(part -> part.text().pieces().stream()
                        .map(HighlightedDiff.Piece::text)
                        .collect(Collectors.joining()))
                .collect(Collectors.joining("\n"));
    }

    public List<String> followUps() {
        return prompt.map(StoryTopics.Prompt::followUps).orElse(List.of());
    }
}
