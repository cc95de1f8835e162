package onsite.app.platform.store.export;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import onsite.app.platform.store.SubmissionId;
import onsite.app.platform.text.DisplaySanitizer;

/// The record of one import.
///
/// @param title what it added, such as `3 cards`
/// @param at the timestamp of every journal entry that it wrote, which is how an undo finds them
/// @param submissions the ids of the solutions that it stored
/// @param undoneAt the timestamp of the tombstones that retract it
/// @param undone whether all of those were written
/// @param source such as a file's name
/// @param merge for an export, whose entries keep their own timestamps
public record ImportReceipt(
        String title,
        Instant at,
        List<String> submissions,
        Optional<Instant> undoneAt,
        boolean undone,
        Optional<String> source,
        Optional<Merge> merge) {
    /// The entries whose numbers are above `after`, up to and including `last`.
    public record Span(long after, long last) {}

    /// The rows that an export added.
    public record Merge(List<Span> entries, List<String> submissions) {
        public Merge {
            entries = List.copyOf(entries);
            submissions = List.copyOf(submissions);
        }

        public boolean wrote(long entry) {
            return entries.stream().anyMatch(span -> span.after() < entry && entry <= span.last());
        }

        /// Whether an entry was there before the import.
        boolean follows(long entry) {
            return entries.isEmpty() || entry <= entries.getFirst().after();
        }
    }

    public ImportReceipt {
        submissions = List.copyOf(submissions);
    }

    static ImportReceipt of(String title, Instant at, Optional<Merge> merge) {
        return new ImportReceipt(title, at, List.of(), Optional.empty(), false, Optional.empty(), merge);
    }

    ImportReceipt withSubmissions(List<String> ids) {
        return new ImportReceipt(title, at, ids, undoneAt, undone, source, merge);
    }

    ImportReceipt withUndo(Instant time) {
        return new ImportReceipt(title, at, submissions, Optional.of(time), true, source, merge);
    }

    /// @param name a file's name or path; `-` for pasted text; empty if unknown
    ImportReceipt withSource(String name) {
        String file = name.replaceFirst("/+$", "");
        String words = file.equals("-") ? "pasted text" : file.substring(file.lastIndexOf('/') + 1);
        Optional<String> known = Optional.of(DisplaySanitizer.of(words)).filter(text -> !text.isBlank());
        return new ImportReceipt(title, at, submissions, undoneAt, undone, known, merge);
    }

    /// Such as `3 cards from notes.txt`.
    public String titleWithSource() {
        return title + source.map(name -> " from " + name).orElse("");
    }

    public String id() {
        return String.valueOf(at.toEpochMilli());
    }

    public List<SubmissionId> submissionIds() {
        return submissions.stream().flatMap(id -> SubmissionId.of(id).stream()).toList();
    }
}
