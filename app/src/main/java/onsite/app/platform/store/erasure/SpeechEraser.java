package onsite.app.platform.store.erasure;

import java.util.Map;
import java.util.stream.Collectors;
import onsite.app.platform.store.JournalEntryKind;
import onsite.app.platform.store.LinkedKind;
import onsite.app.platform.store.PersonId;
import onsite.rubrics.Reading;
import org.jdbi.v3.core.Handle;

/// Deletes speech physically, since a microphone may pick up what's private.
public final class SpeechEraser {
    private SpeechEraser() {}

    /// Leaves only the newest row of each transcript and each reading.
    public static void eraseReplaced(Handle handle, PersonId person) {
        eraseReplaced(handle, person, LinkedKind.TRANSCRIPT.word());
        eraseReplaced(handle, person, LinkedKind.READING.word());
    }

    /// Leaves only the newest row for each id of a kind.
    public static int eraseReplaced(Handle handle, PersonId person, String kind) {
        return handle.createUpdate("delete from entries where person = :person and kind = :kind and exists"
                        + " (select 1 from entries later where later.person = :person"
                        + " and later.kind = :kind and later.id = entries.id"
                        + " and later.at > entries.at)")
                .bind("person", person.n())
                .bind("kind", kind)
                .execute();
    }

    /// Erases the transcripts in everybody's readings, in a copy of the database.
    public static void eraseSpoken(Handle copy) {
        JournalEntryKind<Reading> kind = JournalEntryKind.of(LinkedKind.READING.word(), Reading.class);
        Map<Long, String> bodies = copy.select(
                        "select n, body from entries where body is not null and kind = ?", kind.word())
                .map((row, _) -> Map.entry(row.getLong(1), row.getString(2)))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        bodies.forEach((n, body) -> {
            try {
                copy.execute(
                        "update entries set body = ? where n = ?",
                        kind.write(kind.read(body).withoutSpoken()),
                        n);
            } catch (IllegalArgumentException _) { // a damaged row may have a transcript, too
                copy.execute("update entries set body = null where n = ?", n);
            }
        });
    }
}
