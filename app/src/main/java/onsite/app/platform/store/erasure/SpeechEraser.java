package onsite.app.platform.store.erasure;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;
import java.util.stream.Collectors;
import onsite.app.platform.store.EntryRow;
import onsite.app.platform.store.LinkedKind;
import onsite.app.platform.store.PersonId;
import onsite.debrief.CoachLine;
import org.jdbi.v3.core.Handle;

/// Deletes speech physically, since a microphone may pick up what's private.
public final class SpeechEraser {
    private SpeechEraser() {}

    /// Leaves only the newest row of each transcript, debrief and conversation with the coach.
    public static void eraseReplaced(Handle handle, PersonId person) {
        eraseReplaced(handle, person, LinkedKind.TRANSCRIPT.word());
        eraseReplaced(handle, person, LinkedKind.DEBRIEF.word());
        eraseReplaced(handle, person, LinkedKind.COACH.word());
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

    /// In a copy of the database, erases what readers and the coach wrote about anything that has a transcript. Call it
    /// while the copy still has those.
    public static void eraseSpoken(Handle copy) {
        String spoken = "select n, kind, id, body, at from entries e where body is not null and kind in (?, ?)"
                + " and (id like 'rehearsal/%' or exists (select 1 from entries t where t.kind = ?"
                + " and t.person = e.person and t.body is not null and 'round/' || t.id like e.id || '%'))";
        Map<Long, EntryRow> rows = copy.select(
                        spoken, LinkedKind.DEBRIEF.word(), LinkedKind.COACH.word(), LinkedKind.TRANSCRIPT.word())
                .map((row, _) -> Map.entry(
                        row.getLong(1),
                        new EntryRow(row.getString(2), row.getString(3), row.getString(4), row.getLong(5))))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        rows.forEach((n, row) -> {
            JsonNode body = row.json();
            removeText(body);
            // A damaged row may have a transcript, too.
            copy.execute("update entries set body = ? where n = ?", body.isObject() ? body.toString() : null, n);
        });
    }

    /// Leaves a debrief its grade, and a conversation the candidate's own messages.
    static void removeText(JsonNode body) {
        if (body instanceof ObjectNode debrief && debrief.has("text")) {
            debrief.put("text", "");
        }
        if (body.path("lines") instanceof ArrayNode lines) {
            lines.removeIf(line -> !line.path("speaker").asText().equals(CoachLine.Speaker.CANDIDATE.id()));
        }
    }
}
