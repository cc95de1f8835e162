package onsite.app.platform.practice;

import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import onsite.app.platform.registry.PracticeEntry;
import onsite.app.platform.registry.PracticeEntryLog;
import onsite.app.platform.registry.PracticeEntryLog.Added;
import onsite.app.platform.store.TimeZoneLog.Itinerary;
import onsite.coach.loop.InterviewSkillArea;
import onsite.coach.memory.ReviewScheduler;
import onsite.exercise.ExerciseId;
import org.jspecify.annotations.Nullable;

/// Incrementally computes the spaced-repetition state from the journal, replaying only the exercises that changed.
/// Thread-safe.
final class PracticeSnapshotCache {
    private static final int MANY = 500;

    private final PracticeEntryLog log;
    private final PracticeTotals totals;
    private final ReviewScheduler cards;
    private final ReviewScheduler others;
    private final Supplier<Itinerary> itineraries;
    private final InstantSource clock;

    /// The latest entry for each cause, such as a submission id.
    private final Map<String, Cause> latest = new HashMap<>();

    private final Map<ExerciseId, List<Cause>> causes = new HashMap<>();
    private PracticeSnapshot remembered = PracticeSnapshot.NOTHING;
    private long read;
    private long erasures;
    private Instant latestAt = Instant.EPOCH;
    private ClockSkewCorrection horizon = ClockSkewCorrection.NONE;
    private @Nullable Itinerary replayedWith;

    PracticeSnapshotCache(
            PracticeEntryLog log,
            Function<ExerciseId, InterviewSkillArea> disciplines,
            ReviewScheduler scheduler,
            Supplier<Itinerary> itineraries,
            InstantSource clock) {
        this.log = log;
        this.totals = new PracticeTotals(disciplines);
        this.cards = scheduler;
        // No learning steps: nobody solves a problem again after ten minutes.
        this.others = scheduler.withoutSteps();
        this.itineraries = itineraries;
        this.clock = clock;
    }

    /// The current entry for one cause. Kept small, because there are tens of thousands after a few years.
    private static final class Cause {
        private long atMillis = Long.MIN_VALUE;

        /// Null if the candidate undid it.
        private @Nullable PracticeEntry done;
    }

    synchronized PracticeSnapshot now() {
        long newest = log.newest();
        Itinerary itinerary = itineraries.get();
        Set<ExerciseId> changed = new HashSet<>();
        if (newest != read) {
            forgetIfErased(changed);
            log.after(read, added -> read(added).ifPresent(changed::add));
        }
        ClockSkewCorrection current = ClockSkewCorrection.at(clock.instant());
        ClockSkewCorrection needed = latestAt.isAfter(current.limit()) ? current : ClockSkewCorrection.NONE;
        if (!needed.equals(horizon) || !itinerary.equals(replayedWith)) {
            horizon = needed;
            replayedWith = itinerary;
            changed.addAll(causes.keySet());
        }
        if (newest != read || !changed.isEmpty()) {
            // After a server start, every exercise has changed, and the first page is waiting.
            List<ExerciseHistory> replayed = (changed.size() > MANY ? changed.parallelStream() : changed.stream())
                    .map(exercise -> practiced(exercise, Set.of(), itinerary))
                    .toList();
            remembered = totals.update(replayed);
            read = newest;
        }
        return remembered;
    }

    /// An erasure may have deleted a tombstone before this cache read it, so the cache starts over.
    private void forgetIfErased(Set<ExerciseId> changed) {
        long latestErasure = log.erasures();
        if (latestErasure != erasures) {
            erasures = latestErasure;
            changed.addAll(causes.keySet());
            causes.clear();
            latest.clear();
            latestAt = Instant.EPOCH;
            read = 0;
        }
    }

    /// @return the affected exercise
    private Optional<ExerciseId> read(Added added) {
        // Reuse the record's equal string to save memory.
        String name = added.done()
                .map(PracticeEntry::cause)
                .filter(added.cause()::equals)
                .orElse(added.cause());
        Cause cause = latest.computeIfAbsent(name, _ -> new Cause());
        if (cause.atMillis > added.at().toEpochMilli()) {
            return Optional.empty(); // an import brought something older
        }
        boolean isNew = cause.atMillis == Long.MIN_VALUE;
        Optional<PracticeEntry> before = Optional.ofNullable(cause.done);
        cause.atMillis = added.at().toEpochMilli();
        cause.done = added.done().orElse(null);
        latestAt =
                added.done().map(PracticeEntry::at).filter(latestAt::isBefore).orElse(latestAt);
        Optional<ExerciseId> exercise = added.done().or(() -> before).map(PracticeEntry::exercise);
        exercise.ifPresent(id -> {
            List<Cause> all = causes.computeIfAbsent(id, _ -> new ArrayList<>());
            if (isNew || !all.contains(cause)) {
                all.add(cause);
            }
        });
        return exercise;
    }

    /// An exercise's state, recomputed without the entries of these causes.
    synchronized Optional<ExerciseReviewState> without(ExerciseId exercise, Set<String> ignored) {
        return practiced(exercise, ignored, itineraries.get()).known();
    }

    private ExerciseHistory practiced(ExerciseId exercise, Set<String> ignored, Itinerary itinerary) {
        List<Cause> skipped =
                ignored.stream().map(latest::get).filter(Objects::nonNull).toList();
        List<PracticeEntry> all = new ArrayList<>();
        for (Cause cause : causes.getOrDefault(exercise, List.of())) {
            if (cause.done != null && !skipped.contains(cause)) {
                all.add(cause.done);
            }
        }
        return ExerciseHistory.of(
                exercise, horizon.order(all), exercise.is(ExerciseId.CARD) ? cards : others, itinerary);
    }
}
