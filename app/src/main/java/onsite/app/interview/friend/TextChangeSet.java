package onsite.app.interview.friend;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import java.util.ArrayList;
import java.util.List;

/// One edit of a shared text, as CodeMirror's `ChangeSet` writes it: a list in which `5` keeps five
/// characters, `[2]` deletes two, and `[2, "a", "b"]` replaces two with two lines.
///
/// CodeMirror throws on a wrong length, so one bad edit would stop everyone's editor. That's why
/// [#of] checks each one. Lengths are in UTF-16 units.
public final class TextChangeSet {
    /// Twice what an editor accepts, because two people can each fill theirs while offline.
    public static final int LENGTH_MAX = 100_000;

    /// Concurrent edits can leave a lone surrogate, which UTF-8 can't encode but a JSON escape can.
    private static final JsonMapper ASCII =
            JsonMapper.builder().enable(JsonWriteFeature.ESCAPE_NON_ASCII).build();

    private final List<Part> parts;

    /// @param old how many characters it covers
    /// @param text what replaces them, unless they're kept
    private record Part(int old, boolean kept, String text) {
        long length() {
            return kept ? old : text.length();
        }
    }

    private TextChangeSet(List<Part> parts) {
        this.parts =
                parts.stream().filter(part -> part.old() + part.length() > 0).toList();
        if (parts.stream().mapToLong(Part::old).sum() > LENGTH_MAX
                || parts.stream().mapToLong(Part::length).sum() > LENGTH_MAX) {
            throw new IllegalArgumentException("A shared text can have up to " + LENGTH_MAX + " characters.");
        }
    }

    /// @throws IllegalArgumentException with a user-facing message if it's malformed or too long
    public static TextChangeSet of(JsonNode json) {
        require(json.isArray());
        List<Part> parts = new ArrayList<>();
        for (JsonNode part : json) {
            JsonNode old = part.isArray() ? part.path(0) : part;
            require(old.isInt() && old.intValue() >= 0);
            List<String> lines = new ArrayList<>();
            for (int i = 1; i < part.size(); i++) {
                require(part.get(i).isTextual());
                String line = part.get(i).textValue();
                require(line.indexOf('\n') < 0 && line.indexOf('\r') < 0);
                lines.add(line);
            }
            parts.add(new Part(old.intValue(), !part.isArray(), String.join("\n", lines)));
        }
        return new TextChangeSet(parts);
    }

    /// The change that inserts the initial text.
    public static TextChangeSet inserting(String text) {
        return new TextChangeSet(List.of(new Part(0, false, text.replaceAll("\r\n?", "\n"))));
    }

    static TextChangeSet read(String json) {
        try {
            return of(ASCII.readTree(json));
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("a stored edit isn't JSON", e);
        }
    }

    private static void require(boolean condition) {
        if (!condition) {
            throw new IllegalArgumentException("That's not an edit.");
        }
    }

    /// The length of the text that it applies to.
    public int before() {
        return parts.stream().mapToInt(Part::old).sum();
    }

    public int after() {
        return (int) parts.stream().mapToLong(Part::length).sum();
    }

    /// @param text with the length [#before]
    public String apply(String text) {
        var result = new StringBuilder(after());
        int at = 0;
        for (Part part : parts) {
            if (part.kept()) {
                result.append(text, at, at + part.old());
            } else {
                result.append(part.text());
            }
            at += part.old();
        }
        return result.toString();
    }

    /// In ASCII only.
    public String json() {
        ArrayNode json = ASCII.createArrayNode();
        for (Part part : parts) {
            if (part.kept()) {
                json.add(part.old());
            } else if (part.text().isEmpty()) {
                json.addArray().add(part.old());
            } else {
                List.of(part.text().split("\n", -1)).forEach(json.addArray().add(part.old())::add);
            }
        }
        try {
            return ASCII.writeValueAsString(json);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException(e);
        }
    }
}
