package onsite.app;

import java.time.Instant;
import java.util.Map;
import onsite.app.platform.store.Journal;
import onsite.app.platform.text.Json;
import onsite.migrations.Migrations;

/// Writes entries as format 232 stored them, and converts them. Nothing may read the journal in between.
public record OldRows(Journal journal) {
    private static final int FORMAT = 232;

    public OldRows add(String kind, String id, String json, Instant at) {
        journal.store()
                .update(
                        journal.person(),
                        "insert into entries (person, kind, id, body, at) values (?, ?, ?, ?, ?)",
                        journal.person().n(),
                        kind,
                        id,
                        json,
                        at);
        return this;
    }

    /// A form, or an event of a timed session.
    public OldRows addFields(String kind, String id, Map<String, String> fields, Instant at) {
        return add(kind, id, Json.MAPPER.valueToTree(Map.of("fields", fields)).toString(), at);
    }

    /// An event of a mock round or loop.
    ///
    /// @param body JSON, in which single quotes stand for double ones
    public OldRows addEvent(String session, String kind, String body, Instant at) {
        return add(
                "session",
                session,
                "{'kind':'%s','body':%s}".formatted(kind, body).replace('\'', '"'),
                at);
    }

    /// With the content that the store was opened with.
    public void convert() {
        convert(journal.store().migrations());
    }

    public void convert(Migrations migrations) {
        var _ = journal.store().write(journal.person(), handle -> {
            migrations.convertRescued(handle.getConnection(), FORMAT);
            return true;
        });
    }
}
