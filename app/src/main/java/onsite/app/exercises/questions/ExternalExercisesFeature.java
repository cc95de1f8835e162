package onsite.app.exercises.questions;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.platform.context.Feature;
import onsite.app.platform.registry.CustomExercise;
import onsite.app.platform.registry.ExercisesOfType;
import onsite.app.platform.registry.PracticeMenuPlacement;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.JournalEntries;
import onsite.app.platform.store.JournalEntry;
import onsite.app.platform.store.SingleEntryCache;
import onsite.catalog.snapshot.LoadedContent;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.interview.RoundType;

/// Registers the exercises that users add from other sites as an exercise type.
public final class ExternalExercisesFeature implements Feature {
    /// The plan would batch anything shorter with the cards.
    private static final int MINUTES_MIN = 5;

    @Override
    public ExercisesOfType exercisesOfType(LoadedContent content, Journal journal) {
        JournalEntries<CustomExercise> own = journal.entries(CustomExercise.KIND);
        var exercises = new SingleEntryCache<List<ExerciseInfo>>();
        return new ExercisesOfType(
                ExerciseId.OWN,
                "Exercises on other sites",
                () -> exercises.of(own.current(), ExternalExercisesFeature::exercises),
                PracticeMenuPlacement.CODING);
    }

    private static List<ExerciseInfo> exercises(List<JournalEntry<CustomExercise>> own) {
        return own.stream().map(entry -> exercise(entry.body())).toList();
    }

    private static ExerciseInfo exercise(CustomExercise own) {
        return new ExerciseInfo(
                ExerciseId.own(own.id()),
                own.name(),
                List.of(),
                own.difficulty(),
                "From another site",
                Stream.of(own.topic()).filter(topic -> !topic.isEmpty()).toList(),
                List.of(RoundType.CODING),
                Duration.ofMinutes(Math.max(own.minutes(), MINUTES_MIN)),
                Optional.of(own.link()).filter(link -> !link.isEmpty()),
                "");
    }
}
