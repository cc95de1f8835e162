package onsite.app.stories;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.desk.Feature;
import onsite.app.desk.House;
import onsite.app.practice.Exercises;
import onsite.app.practice.Listing;
import onsite.app.practice.Shelf;
import onsite.app.store.Entries;
import onsite.app.store.Entry;
import onsite.app.store.Journal;
import onsite.app.store.Kind;
import onsite.app.store.Memo;
import onsite.app.web.Routes;
import onsite.career.story.Story;
import onsite.catalog.snapshot.Content;
import onsite.exercise.Difficulty;
import onsite.exercise.Exercise;
import onsite.exercise.ExerciseId;
import onsite.exercise.Slug;
import onsite.exercise.interview.Question;
import onsite.exercise.interview.RoundType;

/// Registers the candidate's own behavioral stories as an exercise type.
public final class OwnStories implements Feature {
    private static final Duration REHEARSAL = Duration.ofMinutes(5);

    @Override
    public Shelf shelf(Content content, Journal journal) {
        Map<Slug, Question> questions = content.interview().questions().questions();
        Entries<Story> stories = journal.entries(Kind.STORY);
        var exercises = new Memo<List<Exercise>>();
        return new Shelf(
                        Exercises.STORY,
                        "Your stories",
                        () -> exercises.of(stories.current(), all -> exercises(all, questions)), Listing.QUESTIONS);
    }

    @Override
    public Routes pages(House house) {
        return routes -> {
            new RehearsalPages(house).addTo(routes); // first, because of /stories/ask
            new StoryPages(house).addTo(routes);
        };
    }

    static ExerciseId id(Entry<Story> saved) {
        return new ExerciseId(Exercises.STORY, new Slug(saved.id()));
    }

    private static List<Exercise> exercises(List<Entry<Story>> stories, Map<Slug, Question> questions) {
        return stories.stream()
                .filter(saved -> Slug.isSlug(saved.id()))
                .map(saved -> exercise(saved, questions))
                .toList();
    }

    /// A story's topics are the themes of the questions that it answers.
    private static Exercise exercise(Entry<Story> saved, Map<Slug, Question> questions) {
        List<String> themes = saved.body().answers().stream()
                .map(answer -> Optional.ofNullable(questions.get(new Slug(answer)))
                        .map(Question::theme)
                        .orElse(answer))
                .distinct()
                .toList();
        return new Exercise(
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
