package onsite.app.platform.rounds;

import onsite.app.platform.store.Journal;
import onsite.app.platform.store.JournalEntryKind;
import onsite.app.platform.store.JournalEntryKind.Trait;
import onsite.app.platform.store.LinkedKind;
import onsite.coach.session.SessionScore;
import onsite.interviewer.SavedLines;

/// The kinds of journal entries about rounds whose records the engine owns.
public final class RoundEntries {

    public static final JournalEntryKind<SessionScore> SESSION_SCORE =
            JournalEntryKind.of("session-score", SessionScore.class, Trait.COMPUTED);

    /// The interviewer's lines other than replies, keyed by conversation. Append-only, like the results.
    public static final JournalEntryKind<SavedLines> LINES =
            JournalEntryKind.of("lines", SavedLines.class, Trait.COMPUTED);

    private RoundEntries() {}

    /// Whether any timed session lacks a stored score. It may also be unfinished.
    public static boolean hasUnscoredSessions(Journal journal) {
        String query = "select count(*) from entries where person = ? and kind in (?, ?, ?, ?, ?)"
                + " and id not in (select id from entries where person = ? and kind = ?)";
        long events = journal.store()
                .number(
                        query,
                        journal.person().n(),
                        LinkedKind.DESIGN_INTERVIEW.word(),
                        LinkedKind.CODE_REVIEW.word(),
                        LinkedKind.PULL_REQUEST.word(),
                        LinkedKind.ASSISTED.word(),
                        LinkedKind.SHIFT.word(),
                        journal.person().n(),
                        SESSION_SCORE.word());
        return events > 0;
    }
}
