package onsite.app.platform.rounds;

import onsite.app.platform.store.JournalEntryKind;
import onsite.app.platform.store.JournalEntryKind.Trait;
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
}
