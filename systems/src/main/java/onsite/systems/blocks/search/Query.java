package onsite.systems.blocks.search;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// A search query. A document needs to match only one of the phrases, and ranks higher with more of them.
///
/// @param phrases each is a run of consecutive words; most have just one
public record Query(List<List<String>> phrases) {
    private static final Pattern PART = Pattern.compile("\"([^\"]*)\"|[^\"\\s]+");

    public Query {
        phrases = phrases.stream().map(List::copyOf).toList();
    }

    /// Reads a query such as `"binary search" tree`.
    public static Query parse(String text) {
        var phrases = new ArrayList<List<String>>();
        var parts = PART.matcher(text);
        while (parts.find()) {
            if (parts.group(1) == null) {
                Tokenizer.of(parts.group()).forEach(word -> phrases.add(List.of(word)));
            } else if (!Tokenizer.of(parts.group(1)).isEmpty()) {
                phrases.add(Tokenizer.of(parts.group(1)));
            }
        }
        return new Query(phrases);
    }

    public List<String> words() {
        return phrases.stream().flatMap(List::stream).distinct().toList();
    }
}
