package onsite.app.career.stories;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.platform.answers.StoryFeedbackView;
import onsite.career.story.Story;
import onsite.career.story.StoryFeedback;
import onsite.career.story.StorySection;
import onsite.exercise.interview.Question;

/// The view model of the story editor.
///
/// @param draft names its draft; new stories share one for each question
/// @param isNew whether it was never saved
/// @param seen the version that it was opened with
/// @param question that it should answer, if the candidate came to fill a gap
/// @param withheld whether a mock round may still ask that question, or follow up on it
/// @param others its topics outside the groups, such as another company's principles
/// @param errors by field
public record StoryEditorView(
        String id,
        String draft,
        boolean isNew,
        String seen,
        Story story,
        Optional<Question> question,
        boolean withheld,
        List<StoryTopics.Group> groups,
        List<String> others,
        Map<String, String> errors) {
    static final String SEEN = "seen";

    /// Whether another version was saved in the meantime.
    public boolean isOutdated() {
        return errors.containsKey(SEEN);
    }

    public String error(String field) {
        return errors.getOrDefault(field, "");
    }

    /// The feedback on one section of a saved story.
    public List<String> remarks(StorySection part) {
        return isNew ? List.of() : StoryFeedbackView.remarks(StoryFeedback.of(story), part);
    }
}
