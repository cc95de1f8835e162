package onsite.app.platform.lifecycle;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.JournalEntries;
import onsite.app.platform.store.JournalEntryKind;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.SubmissionId;
import onsite.coach.session.TimedEvent;

/// The event log of timed sessions and negotiations: the candidate's steps. Except in a design interview, the other
/// side's replies are derived by replaying them.
public final class SessionEventLog<V> {
    private final Store store;
    private final JournalEntries<V> steps;

    public SessionEventLog(Journal journal, JournalEntryKind<V> kind) {
        this.store = journal.store();
        this.steps = journal.entries(kind);
    }

    /// @param events not empty; the first one started the session
    public record StoredSession<V>(SubmissionId id, List<TimedEvent<V>> events) {
        public StoredSession {
            events = List.copyOf(events);
        }

        public Instant at() {
            return events.getFirst().at();
        }
    }

    public void begin(StoredSession<V> session) {
        store.inTransaction(steps.person(), () -> session.events().forEach(event -> append(session.id(), event)));
    }

    /// Does nothing if the session already has this step, as after a double click.
    ///
    /// @param seq the number of steps before it
    public void appendAt(SubmissionId session, int seq, TimedEvent<V> event) {
        ifUnchanged(session, seq, () -> append(session, event));
    }

    /// Runs writes in one transaction, unless the session has grown since it was read.
    ///
    /// @param size the number of steps that it had then
    public void ifUnchanged(SubmissionId session, int size, Runnable writes) {
        store.inTransaction(steps.person(), () -> {
            if (steps.all(session.text()).size() == size) {
                writes.run();
            }
        });
    }

    public void append(SubmissionId session, TimedEvent<V> event) {
        steps.append(session.text(), event.event(), event.at());
    }

    public Optional<StoredSession<V>> find(SubmissionId id) {
        return sessions("and id = :id order by at, n", Map.of("id", id.text())).stream()
                .findFirst();
    }

    /// The newest first.
    public List<StoredSession<V>> latest(int most) {
        return sessions("order by at, n", Map.of()).stream()
                .sorted(Comparator.comparing(StoredSession<V>::at).reversed())
                .limit(most)
                .toList();
    }

    private List<StoredSession<V>> sessions(String condition, Map<String, ?> values) {
        Map<SubmissionId, List<TimedEvent<V>>> sessions = new LinkedHashMap<>();
        for (JournalEntries.Row<V> row : steps.rows(condition, values)) {
            Optional<SubmissionId> id = SubmissionId.of(row.id());
            if (id.isPresent() && row.body().isPresent()) {
                sessions.computeIfAbsent(id.get(), _ -> new ArrayList<>())
                        .add(new TimedEvent<>(row.body().get(), row.at()));
            }
        }
        return sessions.entrySet().stream()
                .map(each -> new StoredSession<>(each.getKey(), each.getValue()))
                .toList();
    }
}
