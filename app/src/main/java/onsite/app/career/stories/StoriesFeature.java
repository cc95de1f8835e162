package onsite.app.career.stories;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.platform.answers.StoryEntries;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.Feature;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.registry.ExercisesOfType;
import onsite.app.platform.registry.PracticeMenuPlacement;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.JournalEntries;
import onsite.app.platform.store.JournalEntry;
import onsite.app.platform.store.SingleEntryCache;
import onsite.app.platform.web.Routes;
import onsite.career.story.Story;
import onsite.catalog.snapshot.LoadedContent;
import onsite.exercise.Difficulty;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.Slug;
import onsite.exercise.interview.Question;
import onsite.exercise.interview.RoundType;

/// Registers the candidate's own behavioral stories as an exercise type.
public final class StoriesFeature implements Feature {
    private static final Duration REHEARSAL = Duration.ofMinutes(5);

    @Override
    public ExercisesOfType exercisesOfType(LoadedContent content, Journal journal) {
        Map<Slug, Question> questions = content.interview().questions().questions();
        JournalEntries<Story> stories = journal.entries(StoryEntries.KIND);
        var exercises = new SingleEntryCache<List<ExerciseInfo>>();
        return new ExercisesOfType(
                ExerciseRegistry.STORY,
                "Your stories",
                () -> exercises.of(stories.current(), all -> exercises(all, questions)),
                PracticeMenuPlacement.QUESTIONS);
    }

    @Override
    public Routes pages(AppContext app) {
        return routes -> {
            new RehearsalPages(app).addTo(routes); // first, because of /stories/ask
            new StoryPages(app).addTo(routes);
        };
    }

    static ExerciseId id(JournalEntry<Story> saved) {
        return new ExerciseId(ExerciseRegistry.STORY, new Slug(saved.id()));
    }

    private static List<ExerciseInfo> exercises(List<JournalEntry<Story>> stories, Map<Slug, Question> questions) {
        return stories.stream()
                .filter(saved -> Slug.isSlug(saved.id()))
                .map(saved -> exercise(saved, questions))
                .toList();
    }

    /// A story's topics are the themes of the questions that it answers.
    private static ExerciseInfo exercise(JournalEntry<Story> saved, Map<Slug, Question> questions) {
        List<String> themes = saved.body().answers().stream()
                .map(answer -> Optional.ofNullable(questions.get(new Slug(answer)))
                        .map(Question::theme)
                        .orElse(answer))
                .distinct()
                .toList();
        return new ExerciseInfo(
                id(saved),
                saved.body().title(),
                List.of(),
                Difficulty.MEDIUM,
                "Your stories",
                themes,
                List.of(RoundType.BEHAVIORAL),
                REHEARSAL,
                Optional.empty(),
                String.join("\n\n", saved.body().parts().values()));
    }
}
