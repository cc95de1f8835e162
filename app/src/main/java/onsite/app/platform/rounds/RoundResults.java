package onsite.app.platform.rounds;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import onsite.app.platform.rounds.RoundSubmissions.Judging;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.ResultStore;
import onsite.app.platform.store.SessionId;
import onsite.coach.mock.Measurement;
import onsite.coach.mock.RoundResult;
import onsite.debrief.Debrief;
import onsite.exercise.Difficulty;

/// The results of one person's rounds. A round's measurements are stored once it has ended and its verdicts are in.
/// After that, new rules and new content don't change them, but a late verdict does. Thread-safe.
public final class RoundResults {

    /// How long after its end a round waits for verdicts.
    private static final Duration JUDGING_MAX = Duration.ofMinutes(10);

    private final Journal journal;
    private final RoundScorer scorer;
    private final Clock clock;
    private final Map<SessionId, Judging> fullyJudged = new ConcurrentHashMap<>();

    /// @param settled false while a verdict is due
    /// @param isFinal false until it's stored
    private record Outcome(KeptMeasurement kept, boolean settled, boolean isFinal) {}

    public RoundResults(Journal journal, RoundScorer scorer, Clock clock) {
        this.journal = journal;
        this.scorer = scorer;
        this.clock = clock;
    }

    public RoundScorer scorer() {
        return scorer;
    }

    /// The result of a round, or the one it would have if it ended now.
    public RoundResult of(RoundState round) {
        Outcome outcome = outcome(round);
        Optional<Debrief> debrief = new DebriefStore(journal).find(round.subject());
        boolean counts = outcome.kept().counts() || wasHeardByFriend(round);
        return new RoundResult(
                outcome.kept().measured(), counts, outcome.settled(), scorer.isJudgedByRunning(round), debrief);
    }

    /// A friend on a call hears answers that Onsite has no record of.
    private boolean wasHeardByFriend(RoundState round) {
        return new DebriefStore(journal).isGradedByFriend(round.subject())
                && scorer.measurable(round).isEmpty()
                && !round.isEarly(clock.instant());
    }

    /// Whether its problems were all rated easy at the time.
    boolean wasEasy(RoundState round) {
        return outcome(round).kept().hardest().equals(Optional.of(Difficulty.EASY));
    }

    /// Stores the round's measurements if they're due.
    ///
    /// @return whether they're final
    public boolean keep(RoundState round) {
        return round.ended() && outcome(round).isFinal();
    }

    private Outcome outcome(RoundState round) {
        // Read this before measuring, so that a verdict that arrives meanwhile counts as new.
        Judging judging = judging(round);
        if (!round.ended()) {
            return new Outcome(measure(round, judging), judging.complete(), false);
        }
        Instant ended = round.endedAt().orElseThrow();
        ResultStore<KeptMeasurement> store = journal.results(KeptMeasurement.KIND);
        Predicate<KeptMeasurement> applies =
                kept -> kept.ended().equals(ended) && kept.judged().containsAll(judging.judged());
        Optional<KeptMeasurement> stored =
                store.all(round.id().text()).stream().filter(applies).findFirst();
        if (stored.isPresent()) {
            return new Outcome(stored.get(), true, true);
        }
        boolean settled = judging.complete() || ended.plus(JUDGING_MAX).isBefore(clock.instant());
        KeptMeasurement measured = measure(round, judging);
        if (!settled || !scorer.hasContent(round)) {
            return new Outcome(measured, settled, false);
        }
        return new Outcome(store.keep(round.id().text(), measured, applies, clock.instant()), true, true);
    }

    private Judging judging(RoundState round) {
        Judging known = fullyJudged.get(round.id());
        if (known != null) {
            return known;
        }
        Judging judging = scorer.submissions().judging(round);
        if (round.ended() && judging.complete()) {
            fullyJudged.put(round.id(), judging);
        }
        return judging;
    }

    private KeptMeasurement measure(RoundState round, Judging judging) {
        Instant now = clock.instant();
        Measurement measurement = scorer.measure(round, round.isEarly(now));
        return new KeptMeasurement(
                round.endedAt().orElse(now),
                judging.judged(),
                measurement.counts(),
                scorer.hardest(round),
                measurement.measured());
    }
}
