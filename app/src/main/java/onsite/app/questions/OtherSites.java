package onsite.app.questions;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.desk.Feature;
import onsite.app.practice.Listing;
import onsite.app.practice.Shelf;
import onsite.app.store.Entries;
import onsite.app.store.Entry;
import onsite.app.store.Journal;
import onsite.app.store.Kind;
import onsite.app.store.Memo;
import onsite.app.store.OwnExercise;
import onsite.catalog.snapshot.Content;
import onsite.exercise.Exercise;
import onsite.exercise.ExerciseId;
import onsite.exercise.interview.RoundType;

/// Registers the exercises that users add from other sites as an exercise type.
public final class OtherSites implements Feature {
    /// The plan would batch anything shorter with the cards.
    private static final int MINUTES_MIN = 5;

    @Override
    public Shelf shelf(Content content, Journal journal) {
        Entries<OwnExercise> own = journal.entries(Kind.OWN_EXERCISE);
        var exercises = new Memo<List<Exercise>>();
        return new Shelf(
                        ExerciseId.OWN,
                        "Exercises on other sites",
                        () -> exercises.of(own.current(), OtherSites::exercises), Listing.CODING);
    }

    private static List<Exercise> exercises(List<Entry<OwnExercise>> own) {
        return own.stream().map(entry -> exercise(entry.body())).toList();
    }

    private static Exercise exercise(OwnExercise own) {
        return new Exercise(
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
