package onsite.app.assisted;

import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import onsite.app.text.RecordJson;
import onsite.exercise.Identified;

/// An event in a round's log.
///
/// @param number its 0-based index
/// @param stage the 1-based stage after the event
/// @param files the candidate's files after the event. The log only stores deltas
public record AssistedStep(
        int number, Event event, Map<String, String> fields, Instant at, int stage, SortedMap<String, String> files) {
    static final String TYPE = "step";
    private static final String FILE = "file:";
    private static final Pattern CHANGE = Pattern.compile("(?s)(\\d{1,9}),(\\d{1,9}),(.*)");

    public enum Event implements Identified {
        BEGAN,
        EDITED,
        ASKED,
        REPLIED,
        PROPOSED,
        APPLIED,
        DISCARDED,
        UNDID,
        TESTED,
        /// The candidate allowed sending code to another computer.
        ALLOWED,
        ADVANCED,
        /// The code is final, and the questions are open.
        STOPPED,
        REPLAYED,
        ANSWERED,
        SCORED,
        /// The candidate began to repair what the debrief found.
        REOPENED
    }

    public String get(String field) {
        return fields.getOrDefault(field, "");
    }

    /// Empty if the JSON doesn't parse, which can happen with imported data.
    <T> Optional<T> json(Class<T> record) {
        try {
            return Optional.of(RecordJson.read(get("json"), record));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /// Delta-encodes each changed file: the lengths of the common prefix and suffix, and the text between them. A
    /// deleted file is an empty string.
    static Map<String, String> changes(Map<String, String> before, Map<String, String> after) {
        var fields = new HashMap<String, String>();
        before.keySet().stream().filter(name -> !after.containsKey(name)).forEach(name -> fields.put(FILE + name, ""));
        after.forEach((name, text) -> {
            if (!text.equals(before.get(name))) {
                fields.put(FILE + name, change(before.getOrDefault(name, ""), text));
            }
        });
        return fields;
    }

    private static String change(String old, String text) {
        int most = Math.min(old.length(), text.length());
        int start = 0;
        while (start < most && same(old.charAt(start), text.charAt(start))) {
            start++;
        }
        int end = 0;
        while (end < most - start && same(old.charAt(old.length() - 1 - end), text.charAt(text.length() - 1 - end))) {
            end++;
        }
        return start + "," + end + "," + text.substring(start, text.length() - end);
    }

    /// Never splits a surrogate pair, because half of one can't be stored.
    private static boolean same(char one, char other) {
        return one == other && !Character.isSurrogate(one);
    }

    /// Applies the deltas in these fields; the inverse of [#changes].
    static SortedMap<String, String> changed(SortedMap<String, String> before, Map<String, String> fields) {
        var after = new TreeMap<>(before);
        fields.forEach((field, value) -> {
            if (field.startsWith(FILE)) {
                String name = field.substring(FILE.length());
                String old = before.getOrDefault(name, "");
                Matcher change = CHANGE.matcher(value);
                if (change.matches()) {
                    int start = Math.min(Integer.parseInt(change.group(1)), old.length());
                    int end = Math.max(start, old.length() - Integer.parseInt(change.group(2)));
                    after.put(name, old.substring(0, start) + change.group(3) + old.substring(end));
                } else {
                    after.remove(name);
                }
            }
        });
        return after;
    }
}
