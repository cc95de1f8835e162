package onsite.codebase.assisted.round;

import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Delta encoding for the files of an assisted round, whose log stores every save.
public final class FileDeltas {
    private static final String FILE = "file:";
    private static final Pattern CHANGE = Pattern.compile("(?s)(\\d{1,9}),(\\d{1,9}),(.*)");

    private FileDeltas() {}

    /// Delta-encodes each changed file: the lengths of the common prefix and suffix, and the text between them. A
    /// deleted file is an empty string.
    public static Map<String, String> between(Map<String, String> before, Map<String, String> after) {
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

    /// Applies the deltas in these fields; the inverse of [#between].
    public static SortedMap<String, String> apply(SortedMap<String, String> before, Map<String, String> fields) {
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
