package onsite.app.platform.store.export;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.platform.store.EntryRow;
import onsite.app.platform.store.JournalEntryKind;
import onsite.app.platform.store.JournalEntryKind.Trait;
import onsite.app.platform.store.JournalSchema;

/// Decides which entries of a file an import adds.
///
/// It adds what's missing, except an entry that was edited by hand in the file. That becomes a [ImportConflict], and so
/// does user-written content that changed on both sides. There, the later version wins, so that two computers converge.
public final class ImportEntryMerger {

    /// @param here the journal's current row, or for an immutable record, the same record
    /// @param overtaken whether the file's row is later, and among the missing ones
    /// @param steps for a thing with an entry for each change, those of the file that the journal lacks; else empty
    /// @param winner makes the row by which the file's version wins, given its time
    public record Conflict(
            EntryRow here, EntryRow there, boolean overtaken, List<EntryRow> steps, LongFunction<EntryRow> winner) {
        Conflict(EntryRow here, EntryRow there, boolean overtaken) {
            this(here, there, overtaken, List.of(), at -> new EntryRow(there.kind(), there.id(), there.body(), at));
        }

        /// The rows to add so that the file's version wins.
        List<EntryRow> replacing(Instant now) {
            long at = Math.max(now.toEpochMilli(), Math.max(here.at(), there.at()) + 1);
            return Stream.concat(steps.stream(), Stream.of(winner.apply(at))).toList();
        }
    }

    private final Map<List<String>, List<EntryRow>> here;
    private final Map<List<String>, Conflict> conflicts = new LinkedHashMap<>();
    private final List<EntryRow> missing = new ArrayList<>();

    /// Both lists are in the order in which their rows were added.
    ImportEntryMerger(List<EntryRow> journal, List<EntryRow> file) {
        here = journal.stream().collect(Collectors.groupingBy(EntryRow::key));
        Set<List<String>> waiting = new HashSet<>();
        file.stream()
                .filter(row -> here.containsKey(row.key()) && JournalEntryKind.has(row.kind(), Trait.WRITTEN))
                .collect(Collectors.groupingBy(EntryRow::key, LinkedHashMap::new, Collectors.toList()))
                .forEach((key, rows) -> {
                    List<EntryRow> ours = here.getOrDefault(key, List.of());
                    if (isForked(ours, rows)) {
                        boolean overtaken = newest(rows).at() > newest(ours).at();
                        conflicts.put(key, new Conflict(newest(ours), newest(rows), overtaken));
                        if (!overtaken) {
                            waiting.add(key);
                        }
                    }
                });
        for (Conflict fork : JournalSchema.INSTALLED.forks(journal, file)) {
            conflicts.put(fork.there().key(), fork);
            if (!fork.overtaken()) {
                fork.steps().forEach(step -> waiting.add(step.key()));
            }
        }
        Set<EntryRow> seen = new HashSet<>();
        file.stream()
                .filter(row -> !waiting.contains(row.key()) && seen.add(row))
                .forEach(this::take);
    }

    List<EntryRow> missing() {
        return missing;
    }

    List<Conflict> conflicts() {
        return List.copyOf(conflicts.values());
    }

    public static EntryRow newest(List<EntryRow> rows) {
        return rows.stream()
                .reduce((one, next) -> next.at() >= one.at() ? next : one)
                .orElseThrow();
    }

    /// Whether each side has a latest version that the other one has never seen.
    private static boolean isForked(List<EntryRow> ours, List<EntryRow> theirs) {
        return !knows(ours, newest(theirs)) && !knows(theirs, newest(ours));
    }

    private static boolean knows(List<EntryRow> rows, EntryRow row) {
        return rows.stream().anyMatch(each -> each.at() == row.at())
                || hasSince(rows, row)
                || newest(rows).says(row);
    }

    /// Whether a row with the same body exists at the same time or later.
    private static boolean hasSince(List<EntryRow> rows, EntryRow row) {
        return rows.stream().anyMatch(each -> each.at() >= row.at() && each.says(row));
    }

    private void take(EntryRow row) {
        List<EntryRow> ours = here.getOrDefault(row.key(), List.of());
        List<EntryRow> same =
                ours.stream().filter(each -> each.at() == row.at()).toList();
        // Of a transcript or a debrief, only the latest row stays.
        boolean erased = JournalEntryKind.has(row.kind(), Trait.HOLDS_SPEECH)
                && ours.stream().anyMatch(each -> each.at() > row.at());
        if (erased || same.stream().anyMatch(row::says)) {
            return;
        }
        // Ignore an older version of user-written content.
        boolean outdated =
                JournalEntryKind.has(row.kind(), Trait.WRITTEN) && ours.stream().anyMatch(each -> each.at() > row.at());
        if (same.isEmpty() && outdated) {
            return;
        }
        if (same.isEmpty() || row.isComputed()) {
            missing.add(row);
        } else if (!row.isReplaceable()) {
            conflicts.put(row.key(), new Conflict(same.getLast(), row, false));
        } else if (!hasSince(ours, row)) {
            conflicts.put(row.key(), new Conflict(newest(ours), row, false));
        }
    }
}
