package onsite.app.interview.mock;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.store.JournalEntries;
import onsite.app.platform.store.JournalEntry;
import onsite.career.story.Story;
import onsite.exercise.interview.Question;

/// Matches the candidate's behavioral stories to a round's questions.
public record StoryMatcher(MockUserContext mock, JournalEntries<Story> stories) {

    /// A sentence that lists the matching stories; empty if the question doesn't ask for a story.
    public String of(RoundExerciseState item) {
        return question(item).map(this::of).orElse("");
    }

    /// Questions of a round that none of the candidate's stories fits.
    public List<Question> without(RoundState round) {
        List<JournalEntry<Story>> all = stories.current();
        return round.items().stream()
                .flatMap(item -> question(item).stream())
                .filter(question -> all.stream().noneMatch(each -> each.body().fits(question)))
                .toList();
    }

    private Optional<Question> question(RoundExerciseState item) {
        return mock.question(item).filter(Story::isAskedFor);
    }

    /// Stories on the question's theme may need a new angle, so they only count if there's none for the question
    /// itself.
    private String of(Question question) {
        List<Story> all = stories.current().stream().map(JournalEntry::body).toList();
        String exact = titles(all, question.slug().text());
        String similar = titles(all, question.theme());
        String theme = mock.app().interview().questions().theme(question);
        return !exact.isEmpty()
                ? "Your stories for this question: " + exact + "."
                : !similar.isEmpty()
                        ? "Your stories about " + theme + ": " + similar + "."
                        : "You haven't saved a story for this question yet.";
    }

    private static String titles(List<Story> stories, String answer) {
        return stories.stream()
                .filter(story -> story.answers().contains(answer))
                .map(story -> "“" + story.title() + "”")
                .collect(Collectors.joining(", "));
    }
}
