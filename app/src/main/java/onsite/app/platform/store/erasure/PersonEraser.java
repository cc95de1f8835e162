package onsite.app.platform.store.erasure;

import java.util.List;
import java.util.function.Predicate;
import onsite.app.platform.store.GroupScope;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.store.Store;

/// Deletes all of a person's rows, in every table.
public record PersonEraser(Store store) {
    /// Erases the account, the journal, and dependent rows.
    public void remove(PersonId person) {
        store.inTransaction(GroupScope.EVERYTHING, () -> {
            clear(person);
            for (String table : List.of("tickets", "members", "model_consents", "feedback_consents", "model_usage")) {
                store.update("delete from " + table + " where person = ?", person.n());
            }
            store.update("delete from people where n = ?", person.n());
        });
    }

    /// Erases the journal, its Trash, and the rounds that the person shared. Call it in a transaction for everything.
    void clear(PersonId person) {
        deleteSharedRounds("host = ?", person.n());
        store.journal(person).trash().bin().ifPresent(this::remove);
        store.update(
                "delete from judgements where submission in (select id from submissions where person = ?)", person.n());
        for (String table : List.of("submissions", "drafts", "entries", "threads")) {
            store.update("delete from " + table + " where person = ?", person.n());
        }
    }

    /// Deletes the links of rounds with a friend, their shared texts, and the journals of guests.
    ///
    /// @param which an SQL condition on `round_links`, with one parameter
    public void deleteSharedRounds(String which, long value) {
        store.inTransaction(GroupScope.EVERYTHING, () -> {
            List<PersonId> guests = store.list(
                    "select candidate from round_links where candidate <> host and " + which,
                    (row, _) -> new PersonId(row.getLong(1)),
                    value);
            store.update(
                    "delete from round_edits where round in (select id from round_links where " + which + ")", value);
            store.update("delete from round_links where " + which, value);
            guests.forEach(this::remove);
        });
    }

    /// Deletes the links of some rounds in which the host was the candidate, with their shared texts.
    void deleteOwnLinks(PersonId host, Predicate<String> round) {
        String own = "select id from round_links where candidate = host and host = ?";
        store.list(own, (row, _) -> row.getString(1), host.n()).stream()
                .filter(round)
                .forEach(id -> store.update(host, "delete from round_links where id = ?", id));
    }
}
