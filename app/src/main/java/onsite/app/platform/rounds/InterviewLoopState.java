package onsite.app.platform.rounds;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import onsite.app.platform.rounds.MockEventLog.Event;
import onsite.app.platform.store.SessionId;
import onsite.coach.mock.MockLoop;

/// The state of a loop, rebuilt from its events.
///
/// @param company its name when the loop was generated
/// @param rounds the session of each round that has started, by round number; the latest session if the round was
///     repeated
/// @param replaced the earlier attempts at all rounds, oldest first
public record InterviewLoopState(
        SessionId id,
        MockLoop loop,
        String company,

        Map<Integer, SessionId> rounds,
        List<SessionId> replaced,
        Instant startedAt) {

    public InterviewLoopState {
        rounds = Map.copyOf(rounds);
        replaced = List.copyOf(replaced);
    }

    /// @return empty if the events aren't a loop's, or the first is corrupt
    public static Optional<InterviewLoopState> of(List<Event> events) {
        return events.stream()
                .findFirst()
                .flatMap(first -> first.as(InterviewLoopPlan.class))
                .flatMap(plan -> plan.loop().map(loop -> replay(plan, loop, events)));
    }

    private static InterviewLoopState replay(InterviewLoopPlan plan, MockLoop loop, List<Event> events) {
        Map<Integer, SessionId> rounds = new TreeMap<>();
        List<SessionId> replaced = new ArrayList<>();
        events.stream()
                .flatMap(event -> event.as(MockEvent.Begun.class).stream())
                .filter(begun ->
                        begun.number() >= 1 && begun.number() <= loop.rounds().size())
                .forEach(begun -> {
                    if (begun.again()) {
                        Optional.ofNullable(rounds.put(begun.number(), begun.session()))
                                .ifPresent(replaced::add);
                    } else { // if two start at the same time, the first one counts
                        rounds.putIfAbsent(begun.number(), begun.session());
                    }
                });
        Event first = events.getFirst();
        return new InterviewLoopState(first.session(), loop, plan.name(), rounds, replaced, first.at());
    }

    /// Such as `DoorDash phone screen`, or `Meta` for a loop with several phases.
    public String name() {
        return company + loop.phase().map(phase -> " " + phase.noun()).orElse("");
    }
}
