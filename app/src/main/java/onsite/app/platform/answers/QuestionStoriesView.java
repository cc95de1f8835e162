package onsite.app.platform.answers;

import java.util.List;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.JournalEntry;
import onsite.career.story.Story;
import onsite.exercise.interview.Question;

/// The candidate's stories beside a question, as `at-hand.jte` shows them.
///
/// @param question its slug
/// @param fitting stories that were written for the question or its theme
public record QuestionStoriesView(String question, List<StoryFeedbackView> fitting, List<StoryFeedbackView> others) {
    public static QuestionStoriesView of(Question question, Journal journal) {
        List<Story> all = journal.entries(StoryEntries.KIND).current().stream()
                .map(JournalEntry::body)
                .toList();
        return new QuestionStoriesView(
                question.slug().text(),
                all.stream()
                        .filter(story -> story.fits(question))
                        .map(StoryFeedbackView::of)
                        .toList(),
                all.stream()
                        .filter(story -> !story.fits(question))
                        .map(StoryFeedbackView::of)
                        .toList());
    }
}
