package onsite.app.study.lists;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import onsite.app.platform.registry.PersonalList;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.JournalEntries;
import onsite.app.platform.store.SingleEntryCache;
import onsite.app.platform.text.BadInputException;
import onsite.app.study.historyimport.FrequencyOrder;
import onsite.app.study.historyimport.ListPlacement;
import onsite.app.study.historyimport.ListPlacement.Unplaced;
import onsite.app.study.historyimport.ProblemListReader;
import onsite.catalog.snapshot.LoadedContent;

/// How Onsite reads a saved list today: its order, and the lines that it can't identify.
///
/// @param byFrequency whether the saved list is sorted by its frequency column
/// @param unplaced those with suggestions first
/// @param hasMarks whether its text says which problems are solved, or might
public record ListReading(
        String id, FrequencyOrder order, boolean byFrequency, List<Unplaced> unplaced, boolean hasMarks) {
    /// Reads the text again, because the problems may have changed since it was saved. Cached until a list changes.
    static ListReading of(String id, Journal journal, LoadedContent content) {
        JournalEntries<PersonalList> lists = journal.entries(PersonalList.KIND);
        return lists.cached(List.of("reading", id), SingleEntryCache<ListReading>::new)
                .get(
                        SingleEntryCache.identity(content),
                        () -> read(id, lists.find(id).orElseThrow().body(), content));
    }

    private static ListReading read(String id, PersonalList list, LoadedContent content) {
        var reader = new ProblemListReader(content);
        try {
            return read(id, list, content, reader.read(list.text()), reader.hasMarks(list.text()));
        } catch (BadInputException _) {
            return read(id, list, content, ListPlacement.EMPTY, false); // an imported export can hold any text
        }
    }

    private static ListReading read(
            String id, PersonalList list, LoadedContent content, ListPlacement placement, boolean hasMarks) {
        // A problem that Onsite has only recognized since the list was saved is offered, too.
        Stream<Unplaced> recognized = placement.found().stream()
                .flatMap(each -> content.catalog().problem(each.problem().id()).stream()
                        .filter(problem ->
                                !list.problems().contains(problem.slug().text()))
                        .map(problem -> new Unplaced(each.number(), each.text(), List.of(problem))));
        List<Unplaced> unplaced = Stream.concat(recognized, placement.unplaced().stream())
                .sorted(Comparator.comparing(line -> line.nearest().isEmpty()))
                .toList();
        boolean isSorted = placement.sortsByFrequency(list.byFrequency());
        return new ListReading(id, placement.order(), isSorted, unplaced, hasMarks);
    }
}
