package onsite.app.store;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.store.EntryKind.Fields;

/// The event log of practice conversations: only the candidate's steps. The other side's replies are derived by
/// replaying them.
public final class ConversationLog {
    private final Store store;
    private final JournalEntries<Fields> steps;

    ConversationLog(Store store, JournalEntries<Fields> steps) {
        this.store = store;
        this.steps = steps;
    }

    /// One form submission by the candidate.
    public record SessionEvent(Map<String, String> fields, Instant at) {
        public SessionEvent {
            fields = Map.copyOf(fields);
        }
    }

    /// @param said not empty; the first one started the conversation
    public record StoredConversation(SubmissionId id, List<SessionEvent> said) {
        public StoredConversation {
            said = List.copyOf(said);
        }

        public Instant at() {
            return said.getFirst().at();
        }
    }

    public void begin(StoredConversation talk) {
        store.inTransaction(() -> talk.said().forEach(said -> append(talk.id(), said)));
    }

    /// Does nothing if the conversation already has this step, as after a double click.
    ///
    /// @param seq the number of steps before it
    public void say(SubmissionId talk, int seq, SessionEvent said) {
        ifUnchanged(talk, seq, () -> append(talk, said));
    }

    /// Runs writes in one transaction, unless the conversation has grown since it was read.
    ///
    /// @param size the number of steps that it had then
    public void ifUnchanged(SubmissionId talk, int size, Runnable writes) {
        store.inTransaction(() -> {
            if (steps.all(talk.text()).size() == size) {
                writes.run();
            }
        });
    }

    public void append(SubmissionId talk, SessionEvent said) {
        steps.append(talk.text(), new Fields(said.fields()), said.at());
    }

    public Optional<StoredConversation> find(SubmissionId id) {
        return talks("and id = :id order by at, n", Map.of("id", id.text())).stream()
                .findFirst();
    }

    /// The newest first.
    public List<StoredConversation> latest(int most) {
        return talks("order by at, n", Map.of()).stream()
                .sorted(Comparator.comparing(StoredConversation::at).reversed())
                .limit(most)
                .toList();
    }

    private List<StoredConversation> talks(String condition, Map<String, ?> values) {
        Map<SubmissionId, List<SessionEvent>> talks = new LinkedHashMap<>();
        for (JournalEntries.Row<Fields> row : steps.rows(condition, values)) {
            Optional<SubmissionId> id = SubmissionId.of(row.id());
            if (id.isPresent() && row.body().isPresent()) {
                talks.computeIfAbsent(id.get(), _ -> new ArrayList<>())
                        .add(new SessionEvent(row.body().get().fields(), row.at()));
            }
        }
        return talks.entrySet().stream()
                .map(each -> new StoredConversation(each.getKey(), each.getValue()))
                .toList();
    }
}
