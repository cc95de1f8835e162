package onsite.app.platform.lifecycle;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.platform.store.SubmissionId;
import onsite.coach.session.SessionScore;
import onsite.coach.session.SessionState;
import onsite.coach.session.TimedEvent;

/// A snapshot of one stored session.
///
/// @param version the number of stored events, including those that couldn't be read
/// @param events the stored ones; not empty
/// @param drafted the events that its drafts amount to. The state includes them, and the next append stores them
public record Session<V, S extends SessionState>(
        SessionStore<V, S> store,
        SubmissionId id,
        int version,
        List<TimedEvent<V>> events,
        List<TimedEvent<V>> drafted,
        S state) {
    public String address() {
        return store.address(id);
    }

    /// The points and lines that it got when it ended.
    public SessionScore score() {
        return store.score(this);
    }

    /// Like [#score], but empty instead of computing one.
    public Optional<SessionScore> storedScore() {
        return store.storedScore(this);
    }

    public Instant began() {
        return events.getFirst().at();
    }

    /// The state that these further events would lead to. Stores nothing.
    public S after(List<V> more) {
        Stream<TimedEvent<V>> timed =
                more.stream().map(event -> new TimedEvent<>(event, store.clock().instant()));
        return store.replay(
                        id,
                        Stream.concat(Stream.concat(events.stream(), drafted.stream()), timed)
                                .toList())
                .orElseThrow();
    }

    /// A new snapshot of the same session.
    public Session<V, S> reloaded() {
        return store.get(id.text());
    }

    /// Stores its drafts as events.
    public Session<V, S> recordDrafts() {
        return drafted.isEmpty() ? this : appendAll(List.of());
    }

    /// Appends an event, unless the session has changed since this snapshot, as after a double click. Returns the new
    /// snapshot either way.
    public Session<V, S> append(V event) {
        return appendAll(List.of(event));
    }

    /// Like [#append], in one transaction.
    public Session<V, S> appendAll(List<V> more) {
        return store.append(this, more);
    }
}
