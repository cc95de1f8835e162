package onsite.app.interview.mock;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import onsite.app.platform.rounds.MockEvent;
import onsite.app.platform.rounds.MockEventLog;
import onsite.app.platform.rounds.MockEventLog.Event;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.store.Draft;
import onsite.app.platform.store.DraftKey;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.SessionId;
import onsite.app.platform.web.PageDraft;

/// The drafts of a round's answer boxes. What's typed there counts at once, but only enters the journal with the
/// round's next event.
public record AnswerDrafts(Journal journal) {
    private static String places(SessionId round) {
        return "answer/" + round + "/";
    }

    public static DraftKey.OfText key(SessionId round, int item) {
        return new DraftKey.OfText(places(round) + item);
    }

    PageDraft forPage(RoundState round, int item) {
        return PageDraft.of(journal.drafts(), key(round.id(), item), round.address() + "/drafts/" + item);
    }

    /// A round as if its drafts were stored.
    Optional<RoundState> replay(SessionId id) {
        List<Event> events = new ArrayList<>(new MockEventLog(journal).of(id));
        Optional<RoundState> stored = RoundState.of(events);
        if (stored.isEmpty() || stored.get().ended()) {
            return stored;
        }
        List<Event> drafted = drafted(stored.get(), events, journal.drafts().under(places(id)));
        return events.addAll(drafted) ? RoundState.of(events) : stored;
    }

    /// Stores a round's drafts as events.
    void record(SessionId id) {
        if (journal.drafts().under(places(id)).isEmpty()) {
            return;
        }
        journal.inTransaction(() -> {
            List<Event> events = new MockEventLog(journal).of(id);
            RoundState.of(events).filter(round -> !round.ended()).ifPresent(round -> {
                for (Event each : drafted(round, events, journal.drafts().under(places(id)))) {
                    new MockEventLog(journal).append(id, each.body(), each.at());
                }
            });
        });
    }

    /// The events that follow the stored ones.
    private static List<Event> drafted(RoundState round, List<Event> stored, List<Draft> drafts) {
        List<Event> events = new ArrayList<>();
        for (RoundExerciseState item : round.items()) {
            for (Draft draft : drafts) {
                String text = draft.text().source().strip();
                if (draft.editor().equals(key(round.id(), item.index())) && !text.equals(item.notes())) {
                    var notes = new MockEvent.Notes(item.index(), text);
                    Event last = stored.getLast();
                    events.add(new Event(
                            round.id(),
                            stored.size() + events.size(),
                            notes,
                            draft.at().isAfter(last.at()) ? draft.at() : last.at()));
                }
            }
        }
        return events;
    }
}
