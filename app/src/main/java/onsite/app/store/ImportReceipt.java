package onsite.app.store;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// The record of one import.
///
/// @param title what it added, such as `3 cards`
/// @param at the timestamp of every journal entry that it wrote, which is how an undo finds them
/// @param submissions the ids of the solutions that it stored
/// @param undoneAt the timestamp of the tombstones that retract it
/// @param undone whether all of those were written
public record ImportReceipt(
        String title, Instant at, List<String> submissions, Optional<Instant> undoneAt, boolean undone) {
    public ImportReceipt {
        submissions = List.copyOf(submissions);
    }

    public String id() {
        return String.valueOf(at.toEpochMilli());
    }

    public List<SubmissionId> submissionIds() {
        return submissions.stream().flatMap(id -> SubmissionId.of(id).stream()).toList();
    }
}
