package onsite.app.career.stories;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.platform.answers.StoryAnswers;
import onsite.app.platform.answers.Subject;
import onsite.app.platform.answers.SubjectSource;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.store.JournalEntry;
import onsite.app.platform.stories.StoryEntries;
import onsite.career.story.Story;
import onsite.exercise.interview.Level;
import onsite.rubrics.Answer;

/// Offers each written story to a reader. Changing its words or its topics discards the reading.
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
        String text = Stream.concat(story.parts().values().stream(), Stream.of(story.numbers()))
                .filter(part -> !part.isBlank())
                .collect(Collectors.joining("\n\n"));
        if (text.isEmpty()) {
            return Optional.empty();
        }
        Answer answer =
                StoryAnswers.of(app.interview(), story, text).withValues(StoryAnswers.values(app.interview(), story));
        return Optional.of(new Subject(
                kind() + "/" + saved.id(),
                story.title(),
                StoryPages.address(saved.id()),
                level,
                List.of(answer),
                true));
    }
}
