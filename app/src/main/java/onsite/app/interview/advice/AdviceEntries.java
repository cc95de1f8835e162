package onsite.app.interview.advice;

import onsite.app.platform.store.JournalEntryKind;
import onsite.rubrics.advice.Coaching;
import onsite.rubrics.advice.SelfReview;

/// The kinds of journal entries that add to a round's advice.
public final class AdviceEntries {
    /// A model's advice, keyed by the id of its round.
    public static final JournalEntryKind<Coaching> COACHING = JournalEntryKind.of("coaching", Coaching.class);

    /// The passages that the person marked in a story, keyed by conversation.
    public static final JournalEntryKind<SelfReview> SELF_REVIEW = JournalEntryKind.of("self-review", SelfReview.class);

    private AdviceEntries() {}
}
