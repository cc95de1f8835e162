package onsite.app.platform.answers;

import java.time.Instant;
import java.util.Optional;
import onsite.app.platform.rounds.DebriefStore;
import onsite.app.platform.store.Journal;
import onsite.debrief.Debrief;
import onsite.debrief.Round;

/// A round, a story or another text that gets one grade and one debrief.
///
/// @param key `KIND/ID`, which its debrief is stored under
/// @param address of its own page
/// @param editable whether the candidate can still change their words, which discards the debrief. Otherwise, the
///     first grade that counts is final
/// @param waiting why nobody can read it yet, as a sentence; empty if they can
public record Subject(String key, String title, String address, Round round, boolean editable, String waiting) {

    public Subject(String key, String title, String address, Round round, boolean editable) {
        this(key, title, address, round, editable, "");
    }

    public Subject waitingFor(String reason) {
        return new Subject(key, title, address, round, editable, reason);
    }

    /// The first part of its key.
    public String kind() {
        return key.substring(0, key.indexOf('/'));
    }

    public String id() {
        return key.substring(key.indexOf('/') + 1);
    }

    /// Empty if it has none, or only one of earlier words. One for another level has no grade.
    public Optional<Debrief> debrief(Journal journal) {
        return new DebriefStore(journal)
                .find(key)
                .filter(stored -> !editable || stored.words().equals(round.digest()))
                .map(stored -> editable && stored.role() != round.level() ? stored.forAnotherRole() : stored);
    }

    /// Stores a reader's debrief. Advice on words that can't change stays below it.
    public void keep(Debrief debrief, Journal journal, Instant at) {
        Debrief whole =
                debrief(journal).filter(_ -> !editable).map(debrief::replacing).orElse(debrief);
        new DebriefStore(journal).put(key, whole, at);
    }

    public FeedbackLink view(Journal journal) {
        return new FeedbackLink(key, debrief(journal));
    }
}
