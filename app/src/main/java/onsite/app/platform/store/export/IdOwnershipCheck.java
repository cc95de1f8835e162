package onsite.app.platform.store.export;

import java.util.Collections;
import java.util.List;
import java.util.stream.Gatherers;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.LinkedKind;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.StoreException;

/// Rejects an import whose ids belong to another person. The ids of submissions and interviews are unique in a
/// database, because workers and interviewers look them up without a person.
final class IdOwnershipCheck {
    private static final int AT_ONCE = 500;

    private IdOwnershipCheck() {}

    /// @param from the export
    /// @throws StoreException if another person in `store` has one of its ids
    static void refuse(Store from, Store store, Journal journal) {
        if (journal.person().equals(PersonId.LOCAL)) {
            return; // who is alone
        }
        String own = journal.trash().withBin();
        for (String rows :
                List.of("submissions where 1 = 1", "entries where kind = '" + LinkedKind.SESSION.word() + "'")) {
            List<String> ids = from.list("select distinct id from " + rows, (row, _) -> row.getString(1));
            if (ids.stream().gather(Gatherers.windowFixed(AT_ONCE)).anyMatch(some -> isTaken(store, own, rows, some))) {
                throw new StoreException("This file has submissions or interviews that belong to another account on"
                        + " this server. Nothing was imported.");
            }
        }
    }

    private static boolean isTaken(Store store, String own, String rows, List<String> ids) {
        String query = "select count(*) from %s and person in (select n from people where n not in %s) and id in (%s)"
                .formatted(rows, own, String.join(", ", Collections.nCopies(ids.size(), "?")));
        return store.number(query, ids.toArray()) > 0;
    }
}
