package onsite.app.platform.store.database;

import java.util.List;
import java.util.Optional;
import onsite.app.platform.store.DatabaseState;
import onsite.app.platform.store.GroupScope;
import onsite.app.platform.store.Store;
import org.slf4j.LoggerFactory;

/// Notices that a group's database was restored from a dump, which gives it and its tables new OIDs. A dump brings back
/// the sign-ins, links and consent that people have withdrawn since, so this ends all of them.
final class RestoreCheck {
    private static final String IDENTITY = "database";

    private RestoreCheck() {}

    static void run(Store store) {
        String query =
                "select oid || ' ' || 'tickets'::regclass::oid from pg_database where datname = current_database()";
        String identity = store.value(String.class, query).orElseThrow();
        var state = new DatabaseState(store);
        if (state.state(IDENTITY).equals(Optional.of(identity))) {
            return;
        }
        store.inTransaction(GroupScope.EVERYTHING, () -> {
            if (state.state(IDENTITY).filter(known -> !known.equals(identity)).isPresent()) {
                List.of("tickets", "consents", "model_consents", "feedback_consents")
                        .forEach(table -> store.update("delete from " + table));
                store.update("update threads set shared = 0");
                store.update("update round_links set withdrawn = 1");
                skipNumbers(store);
                LoggerFactory.getLogger(RestoreCheck.class)
                        .warn("the database was restored, so everyone has to sign in and give their consent again");
            }
            state.setState(IDENTITY, identity);
        });
    }

    /// The dump has reset the counters, so a page from before could act on a new class that got the same number.
    /// The seconds since 1970 are above any number that was handed out.
    private static void skipNumbers(Store store) {
        for (String table : List.of("people", "classes", "assignments", "tickets")) {
            var _ = store.number(
                    "select setval(pg_get_serial_sequence(?, 'n'), greatest(max(n), extract(epoch from now())::bigint))"
                            + " from " + table,
                    table);
        }
    }
}
