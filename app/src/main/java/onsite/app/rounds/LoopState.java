package onsite.app.rounds;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import onsite.app.store.SessionId;
import onsite.app.store.SessionLog.Event;
import onsite.app.store.SessionLog.Kind;
import onsite.coach.mock.MockLoop;

/// The state of a loop, rebuilt from its events.
///
/// @param company its name when the loop was generated
/// @param link to the interviewer's page
/// @param rounds the session of each round that has started, by round number; the latest session if the round was
///     repeated
/// @param replaced the earlier attempts at all rounds, oldest first
public record LoopState(
        SessionId id,
        MockLoop loop,
        String company,
        SessionId link,
        Map<Integer, SessionId> rounds,
        List<SessionId> replaced,
        Instant startedAt) {

    public LoopState {
        rounds = Map.copyOf(rounds);
        replaced = List.copyOf(replaced);
    }

    /// @return empty if the events aren't a loop's, or the first is corrupt
    public static Optional<LoopState> of(List<Event> events) {
        if (events.isEmpty() || events.getFirst().kind() != Kind.LOOP) {
            return Optional.empty();
        }
        Event first = events.getFirst();
        Optional<MockLoop> loop = LoopJson.read(first.body());
        Optional<SessionId> link = SessionId.of(first.body().path("link").asText());
        if (loop.isEmpty() || link.isEmpty()) {
            return Optional.empty();
        }
        Map<Integer, SessionId> rounds = new TreeMap<>();
        List<SessionId> replaced = new ArrayList<>();
        for (Event event : events) {
            int number = event.body().path("number").asInt();
            if (event.kind() == Kind.BEGUN
                    && number >= 1
                    && number <= loop.get().rounds().size()) {
                boolean again = event.body().path("again").asBoolean();
                SessionId.of(event.body().path("session").asText()).ifPresent(id -> {
                    if (again) {
                        Optional.ofNullable(rounds.put(number, id)).ifPresent(replaced::add);
                    } else { // if two start at the same time, the first one counts
                        rounds.putIfAbsent(number, id);
                    }
                });
            }
        }
        return Optional.of(new LoopState(
                first.session(),
                loop.get(),
                first.body().path("name").asText(),
                link.get(),
                rounds,
                replaced,
                first.at()));
    }
}
