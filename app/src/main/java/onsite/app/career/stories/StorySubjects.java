package onsite.app.career.stories;

import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.platform.answers.StoryAnswers;
import onsite.app.platform.answers.StoryEntries;
import onsite.app.platform.answers.Subject;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.SubjectSource;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.store.JournalEntry;
import onsite.career.story.Story;
import onsite.debrief.Round;
import onsite.exercise.interview.Level;

/// Offers each written story to a reader. Changing its words discards the debrief.
public record StorySubjects(AppContext app) implements SubjectSource {
    @Override
    public String kind() {
        return ExerciseRegistry.STORY;
    }

    @Override
    public Optional<Subject> find(UserContext user, String id) {
        return user.journal()
                .entries(StoryEntries.KIND)
                .find(id)
                .filter(saved -> !saved.removed())
                .flatMap(saved -> of(saved, user.level()));
    }

    /// Empty while the story has only a name.
    Optional<Subject> of(JournalEntry<Story> saved, Level level) {
        Story story = saved.body();
        String text = Stream.of(story.told().stream(), story.parts().values().stream(), Stream.of(story.numbers()))
                .flatMap(Function.identity())
                .filter(part -> !part.isBlank())
                .collect(Collectors.joining("\n\n"));
        if (text.isEmpty()) {
            return Optional.empty();
        }
        Round round = StoryAnswers.round(app.interview(), story, text, level)
                .withClaims(StoryAnswers.claims(app.interview(), story));
        return Optional.of(
                new Subject(kind() + "/" + saved.id(), story.title(), StoryPages.address(saved.id()), round, true));
    }
}
