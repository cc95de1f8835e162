package onsite.app.platform.schedule;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.platform.schedule.ApplicationStore.StoredChange;
import onsite.app.platform.store.EntryRow;
import onsite.app.platform.store.LinkedKind;
import onsite.app.platform.store.export.ImportEntryMerger;
import onsite.app.platform.store.export.ImportEntryMerger.Conflict;
import onsite.app.platform.text.RecordJson;
import onsite.career.application.Application;

/// Finds the applications that changed both in a journal and in an imported file.
///
/// Each change is a separate entry that holds the whole application, so no two entries clash, and the latest one would
/// silently hide the other side's edits.
public final class ApplicationConflicts {
    private static final String KIND = ApplicationStore.KIND.word();

    private record Step(String id, StoredChange entered) {}

    private ApplicationConflicts() {}

    /// Each conflict's rows hold the application's id, and its state on each side.
    public static List<Conflict> between(List<EntryRow> journal, List<EntryRow> file) {
        Map<String, List<EntryRow>> here = byApplication(journal);
        List<Conflict> conflicts = new ArrayList<>();
        byApplication(file)
                .forEach((id, theirs) ->
                        fork(id, here.getOrDefault(id, List.of()), theirs).ifPresent(conflicts::add));
        return conflicts;
    }

    private static Map<String, List<EntryRow>> byApplication(List<EntryRow> rows) {
        return rows.stream()
                .filter(row -> row.kind().equals(KIND))
                .collect(Collectors.groupingBy(
                        row -> LinkedKind.application(row.id()), LinkedHashMap::new, Collectors.toList()));
    }

    private static Optional<Conflict> fork(String id, List<EntryRow> ourRows, List<EntryRow> theirRows) {
        Set<String> ourIds = ourRows.stream().map(EntryRow::id).collect(Collectors.toSet());
        Set<String> theirIds = theirRows.stream().map(EntryRow::id).collect(Collectors.toSet());
        boolean oneSideHasEverything = ourIds.containsAll(theirIds) || theirIds.containsAll(ourIds);
        if (oneSideHasEverything) {
            return Optional.empty();
        }
        List<Step> ours = steps(ourRows);
        List<Step> theirs = steps(theirRows);
        if (ours.isEmpty() || theirs.isEmpty()) {
            return Optional.empty();
        }
        boolean oneSideIsUpToDate = theirIds.contains(ours.getLast().id())
                || ourIds.contains(theirs.getLast().id());
        if (oneSideIsUpToDate) {
            return Optional.empty();
        }
        StoredChange ourLast = ours.getLast().entered();
        StoredChange theirLast = theirs.getLast().entered();
        boolean theirsIsNewer = theirLast.at().isAfter(ourLast.at());
        Application losingState = theirsIsNewer ? ourLast.after() : theirLast.after();
        // Sending an email is a step, too, but often changes nothing that could get lost.
        boolean losesNothing = lastSharedState(ours, theirIds).equals(Optional.of(losingState));
        if (losesNothing || ourLast.after().equals(theirLast.after())) {
            return Optional.empty();
        }
        List<EntryRow> unknown = theirRows.stream()
                .filter(row -> !ourIds.contains(row.id()))
                .distinct()
                .toList();
        return Optional.of(new Conflict(
                state(id, ourLast),
                state(id, theirLast),
                theirsIsNewer,
                unknown,
                at -> stepTo(id, theirLast.after(), at)));
    }

    private static Optional<Application> lastSharedState(List<Step> ours, Set<String> theirIds) {
        return ours.reversed().stream()
                .filter(step -> theirIds.contains(step.id()))
                .findFirst()
                .map(step -> step.entered().after());
    }

    /// Those that weren't undone, the oldest first.
    private static List<Step> steps(List<EntryRow> rows) {
        return rows.stream()
                .collect(Collectors.groupingBy(EntryRow::id, LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .flatMap(versions -> step(ImportEntryMerger.newest(versions)))
                .sorted(Comparator.comparing(step -> step.entered().at()))
                .toList();
    }

    private static Stream<Step> step(EntryRow row) {
        try {
            return row.body() == null
                    ? Stream.empty()
                    : Stream.of(new Step(row.id(), ApplicationStore.KIND.read(row.body())));
        } catch (IllegalArgumentException _) { // the journal's row is damaged
            return Stream.empty();
        }
    }

    private static EntryRow state(String id, StoredChange step) {
        return new EntryRow(KIND, id, RecordJson.write(step.after()), step.at().toEpochMilli());
    }

    /// A new step that makes one side of a conflict win.
    private static EntryRow stepTo(String id, Application after, long millis) {
        Instant at = Instant.ofEpochMilli(millis);

        var step = new StoredChange(after, Optional.empty(), at, Optional.empty());
        return new EntryRow(KIND, ApplicationStore.id(id, at), ApplicationStore.KIND.write(step), millis);
    }
}
