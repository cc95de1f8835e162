package onsite.app.exercises.questions;

import java.util.List;
import java.util.Optional;
import onsite.app.platform.answers.QuestionStoriesView;
import onsite.app.platform.html.Html;
import onsite.app.platform.practice.SelfRatingView;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.exercise.ExerciseId;

/// The view model of a self-rated exercise.
///
/// @param about its round type and theme
/// @param minutes on the timer
/// @param isProject whether it asks about a past project
/// @param link its external URL; may be empty
/// @param touches the points that a good answer covers
/// @param stories empty unless it's answered with a story
public record SelfRatedExerciseView(
        String id,
        String name,
        String about,
        int minutes,
        boolean isProject,
        String link,
        Optional<Html> asks,
        Optional<Html> code,
        List<String> followUps,
        List<String> touches,
        Optional<QuestionStoriesView> stories,
        SelfRatingView rate) {

    /// The URL of its form, if the candidate pasted it.
    public Optional<String> pasted() {
        return Optional.of(ExerciseId.of(id))
                .filter(ExerciseRegistry::isPasted)
                .map(own -> PastedQuestionPages.PATH + "/" + own.slug());
    }
}
