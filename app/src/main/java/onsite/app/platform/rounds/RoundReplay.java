package onsite.app.platform.rounds;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import onsite.app.platform.rounds.MockEventLog.Event;
import org.jspecify.annotations.Nullable;

/// Rebuilds a round's state from its events.
///
/// Events after the end don't change what came before.
final class RoundReplay {
    private final RoundPlan plan;
    private final Event first;
    private final List<RoundExerciseReplay> items = new ArrayList<>();
    private int item;
    private @Nullable Instant since;
    private @Nullable Instant endedAt;
    private boolean retraceable;
    private boolean interrupted;

    private RoundState.@Nullable Retry retry;

    private RoundReplay(RoundPlan plan, Event first) {
        this.plan = plan;
        this.first = first;
        this.since = first.at();
        // Time passes even in a round without exercises.
        plan.items().forEach(each -> items.add(new RoundExerciseReplay(each)));
    }

    static Optional<RoundState> of(List<Event> events) {
        return events.stream()
                .findFirst()
                .flatMap(first -> first.as(RoundPlan.class))
                .filter(RoundPlan::isValid)
                .map(plan -> new RoundReplay(plan, events.getFirst()).replay(events));
    }

    private RoundState replay(List<Event> events) {
        for (Event stored : events.subList(1, events.size())) {
            take(stored.body(), stored.seq(), stored.at());
        }
        return state();
    }

    private RoundState state() {

        List<RoundExerciseState> built = new ArrayList<>();
        for (RoundExerciseReplay each : items) {
            built.add(each.built(built.size()));
        }
        return new RoundState(
                first.session(),
                plan,
                first.at(),
                item,
                built,
                Optional.ofNullable(since),
                Optional.ofNullable(endedAt),
                retraceable,
                interrupted,
                Optional.ofNullable(retry));
    }

    private void take(MockEvent event, int seq, Instant at) {
        switch (event) {
            case MockEvent.Paused _ -> stop(at);
            case MockEvent.Resumed _ -> resume(at);
            case MockEvent.Ended ended -> {
                if (endedAt == null) {
                    stop(at);
                    endedAt = at;
                    retraceable = ended.retraceable();
                }
            }
            case MockEvent.Moved(int next) -> {
                if (isOpen(next)) {
                    lap(at);
                    item = next;
                }
            }
            case MockEvent.Interrupted _ -> interrupted = true;
            case MockEvent.Retried retried -> goBack(retried, at);
            case MockEvent.Extra(RoundPlan.Item problem) -> addExtra(problem, at);
            case MockEvent.OfItem ofItem -> {
                if (isOpen(ofItem.item())) {
                    lap(at);
                    items.get(ofItem.item()).take(ofItem, seq);
                }
            }
            case RoundPlan _, InterviewLoopPlan _, MockEvent.Begun _ -> {
                // These don't occur within a round.
            }
        }
    }

    /// The clock goes on from the moment.
    private void goBack(MockEvent.Retried event, Instant at) {
        if (endedAt == null && retry == null) {
            retry = new RoundState.Retry(event.of(), Instant.ofEpochMilli(event.before()), at);
            stop(retry.before());
            since = at;
        }
    }

    private void addExtra(RoundPlan.Item problem, Instant at) {
        if (endedAt == null) {
            lap(at);
            item = items.size();
            items.add(new RoundExerciseReplay(problem));
        }
    }

    private boolean isOpen(int index) {
        return endedAt == null && index >= 0 && index < items.size();
    }

    private void resume(Instant at) {
        if (endedAt == null && since == null) {
            since = at;
        }
    }

    private void lap(Instant at) {
        if (since != null && at.isAfter(since)) {
            stop(at);
            since = at;
        }
    }

    /// Stops the clock, and adds the elapsed time to the current stage.
    private void stop(Instant at) {
        if (since != null && item < items.size()) {
            // Never subtract time if the clock was set back.
            items.get(item).spend(Math.max(0, Duration.between(since, at).toMillis()));
        }
        since = null;
    }
}
