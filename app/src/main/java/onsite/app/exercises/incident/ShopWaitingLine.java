package onsite.app.exercises.incident;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.platform.store.PersonId;
import onsite.exercise.ExerciseId;

/// The people who wait for one of this server's shops: first come, first served. Whoever stops asking loses their
/// place. Thread-safe.
final class ShopWaitingLine {
    /// A background tab may poll only once a minute.
    static final Duration PATIENCE = Duration.ofSeconds(90);

    /// Long enough to reload a page.
    static final Duration RELOAD = Duration.ofSeconds(10);

    private record Place(ExerciseId exercise, Instant expires) {}

    private final Clock clock;
    private final Map<PersonId, Place> places = new LinkedHashMap<>();

    ShopWaitingLine(Clock clock) {
        this.clock = clock;
    }

    /// Joins the line, or renews a place. Choosing another exercise keeps the place.
    ///
    /// @return the position, from 1
    synchronized int join(PersonId person, ExerciseId exercise) {
        expire();
        places.put(person, new Place(exercise, clock.instant().plus(PATIENCE)));
        return position(person);
    }

    /// From 1; empty unless the person waits for this exercise.
    synchronized Optional<Integer> position(PersonId person, ExerciseId exercise) {
        expire();
        return Optional.ofNullable(places.get(person))
                .filter(place -> place.exercise().equals(exercise))
                .map(_ -> position(person));
    }

    synchronized void leave(PersonId person) {
        places.remove(person);
    }

    /// Gives up the place after [#RELOAD], unless it's renewed before that.
    synchronized void leaveSoon(PersonId person, ExerciseId exercise) {
        if (position(person, exercise).isPresent()) {
            places.put(person, new Place(exercise, clock.instant().plus(RELOAD)));
        }
    }

    private int position(PersonId person) {
        return List.copyOf(places.keySet()).indexOf(person) + 1;
    }

    private void expire() {
        Instant now = clock.instant();
        places.values().removeIf(place -> !place.expires().isAfter(now));
    }
}
