package onsite.app.practice;

import java.util.List;
import onsite.app.store.Entry;
import onsite.app.store.Journal;
import onsite.app.store.Kind;
import onsite.career.story.Story;
import onsite.exercise.interview.Question;

/// The candidate's stories beside a question, as `at-hand.jte` shows them.
///
/// @param question its slug
/// @param fitting stories that were written for the question or its theme
public record StoriesAtHand(String question, List<StoryView> fitting, List<StoryView> others) {
    public static StoriesAtHand of(Question question, Journal journal) {
        List<Story> all =
                journal.entries(Kind.STORY).current().stream().map(Entry::body).toList();
        return new StoriesAtHand(
                question.slug().text(),
                all.stream()
                        .filter(story -> fits(story, question))
                        .map(StoryView::of)
                        .toList(),
                all.stream()
                        .filter(story -> !fits(story, question))
                        .map(StoryView::of)
                        .toList());
    }

    private static boolean fits(Story story, Question question) {
        return story.answers().contains(question.slug().text())
                || story.answers().contains(question.theme());
    }
}
