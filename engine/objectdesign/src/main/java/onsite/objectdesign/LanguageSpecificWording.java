package onsite.objectdesign;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import onsite.catalog.yaml.ErrorSink;

/// Reads `wording.md`, a table that maps Java-specific phrases in a design's texts to another language's. That way,
/// each rule is written only once.
///
/// @param phrases the replacement for each Java phrase
record LanguageSpecificWording(Map<String, String> phrases) {
    private static final Pattern ROW = Pattern.compile("\\|([^|]+)\\|([^|]+)\\|\\s*");
    private static final int HEAD = 2;

    /// @param texts in which each Java phrase has to occur
    static LanguageSpecificWording read(String table, String texts, ErrorSink mistakes) {
        var phrases = new HashMap<String, String>();
        List<String> lines = table.lines().toList();
        for (int i = HEAD; i < lines.size(); i++) {
            Matcher row = ROW.matcher(lines.get(i));
            if (!row.matches() || row.group(1).isBlank()) {
                if (!lines.get(i).isBlank()) {
                    mistakes.at(i + 1, "a row is written like | `createGroup` | `create_group` |");
                }
            } else if (texts.contains(row.group(1).strip())) {
                phrases.put(row.group(1).strip(), row.group(2).strip());
            } else {
                mistakes.at(
                        i + 1,
                        "neither a statement nor interview.md says: "
                                + row.group(1).strip());
            }
        }
        return new LanguageSpecificWording(Map.copyOf(phrases));
    }

    /// Where phrases overlap, the longer one wins.
    String of(String text) {
        if (phrases.isEmpty()) {
            return text;
        }
        String any = phrases.keySet().stream()
                .sorted(Comparator.comparingInt(String::length).reversed())
                .map(Pattern::quote)
                .collect(Collectors.joining("|"));
        return Pattern.compile(any)
                .matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(phrases.getOrDefault(found.group(), "")));
    }
}
