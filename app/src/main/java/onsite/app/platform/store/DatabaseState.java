package onsite.app.platform.store;

import java.util.Optional;
import java.util.UUID;

/// Named values that belong to the whole database.
public record DatabaseState(Store store) {
    private static final String DATABASE_ID = "database id";

    public Optional<String> state(String name) {
        return store.value(String.class, "select body from model_state where name = ?", name);
    }

    public void setState(String name, String body) {
        store.update(
                GroupScope.ACCOUNTS,
                "insert into model_state (name, body) values (?, ?) on conflict (name) do update set body = excluded.body",
                name,
                body);
    }

    public void clearState(String name) {
        store.update(GroupScope.ACCOUNTS, "delete from model_state where name = ?", name);
    }

    /// Stands for one person's database as a member's id does in a group. The first call creates it.
    public String databaseId() {

        if (state(DATABASE_ID).isEmpty()) {
            store.update(
                    store.currentScope().orElse(GroupScope.ACCOUNTS),
                    "insert into model_state (name, body) values (?, ?) on conflict (name) do nothing",
                    DATABASE_ID,
                    UUID.randomUUID().toString());
        }
        return state(DATABASE_ID).orElseThrow();
    }
}
