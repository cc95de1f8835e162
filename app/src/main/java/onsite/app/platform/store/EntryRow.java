package onsite.app.platform.store;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import onsite.app.platform.store.JournalEntryKind.Trait;
import onsite.app.platform.store.export.PathRedactor;
import onsite.app.platform.text.Json;
import org.jspecify.annotations.Nullable;

/// A row of the journal, with its record as text.
///
/// @param body JSON; null for a tombstone
/// @param at in milliseconds since 1970
public record EntryRow(String kind, String id, @Nullable String body, long at) {
    public List<String> key() {
        return List.of(kind, id);
    }

    /// Missing for a tombstone, and for a damaged row.
    public JsonNode json() {
        try {
            return Json.MAPPER.readTree(Objects.requireNonNullElse(body, ""));
        } catch (JsonProcessingException _) {
            return MissingNode.getInstance();
        }
    }

    /// Whether both bodies are equal, ignoring the order of JSON keys.
    public boolean says(EntryRow other) {
        if (body == null || other.body == null || body.equals(other.body)) {
            return Objects.equals(body, other.body);
        }
        try {
            return Objects.equals(
                    JournalEntryKind.named(kind).read(PathRedactor.outOfEntry(kind, body)),
                    JournalEntryKind.named(kind).read(PathRedactor.outOfEntry(kind, other.body)));
        } catch (IllegalArgumentException e) { // the journal's row is damaged
            return false;
        }
    }

    public boolean isReplaceable() {
        return JournalEntryKind.has(kind, Trait.WRITTEN) || kind.equals(LinkedKind.TARGET.word());
    }

    /// Onsite computes these, so two computers can differ without anybody's edit.
    public boolean isComputed() {
        return JournalEntryKind.has(kind, Trait.COMPUTED) || kind.equals(LinkedKind.DONE.word()) && !id.contains("@");
    }

    /// Empty for a tombstone, and for a damaged row.
    public <T> Optional<T> record(Class<T> type) {
        try {
            return Optional.ofNullable(body)
                    .map(JournalEntryKind.named(kind)::read)
                    .map(type::cast);
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }
}
