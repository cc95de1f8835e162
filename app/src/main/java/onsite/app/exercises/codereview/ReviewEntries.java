package onsite.app.exercises.codereview;

import onsite.app.platform.store.JournalEntryKind;
import onsite.app.platform.store.JournalEntryKind.Trait;
import onsite.codebase.change.ChangeEvent;
import onsite.codebase.review.ReviewEvent;

/// The kinds of journal entries that hold reviews of programs, and of pull requests.
public final class ReviewEntries {
    public static final JournalEntryKind<ReviewEvent> KIND =
            JournalEntryKind.of("code-review", ReviewEvent.class, Trait.COUNTED_BY_ID);

    public static final JournalEntryKind<ChangeEvent> PULL_REQUESTS =
            JournalEntryKind.of("pull-request", ChangeEvent.class, Trait.COUNTED_BY_ID);

    private ReviewEntries() {}
}
