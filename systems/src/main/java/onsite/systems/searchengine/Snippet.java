package onsite.systems.searchengine;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import onsite.systems.blocks.search.Tokenizer;

/// Finds the snippet to show for a hit: the 30-word window with the most distinct words of the query.
///
/// Tokenizing ten texts takes far longer than finding them. So we do that once, when a document arrives, and pay with
/// 12 bytes of memory for each word.
final class Snippet {
    private static final int LENGTH = 30;
    private static final int CONTEXT = 5;
    private static final Pattern SPACE = Pattern.compile("\\s+");

    private final String text;
    private final List<String> words;
    private final int[] starts;
    private final int[] ends;

    Snippet(String text) {
        this.text = SPACE.matcher(text).replaceAll(" ");
        List<MatchResult> found = Tokenizer.WORD.matcher(this.text).results().toList();
        words = found.stream()
                .map(word -> Tokenizer.normal(word.group()).intern())
                .toList();
        starts = found.stream().mapToInt(MatchResult::start).toArray();
        ends = found.stream().mapToInt(MatchResult::end).toArray();
    }

    /// The text's words, normalized as in the index.
    List<String> words() {
        return words;
    }

    String around(Set<String> wanted) {
        if (words.isEmpty()) {
            return "";
        }
        int start = 0;
        int most = 0;
        for (int i = 0; i < words.size() && most < wanted.size(); i++) {
            if (wanted.contains(words.get(i))) {
                int from = Math.max(0, i - CONTEXT);
                int found = countWanted(from, wanted);
                if (found > most) {
                    most = found;
                    start = from;
                }
            }
        }
        int end = endOf(start);
        return (start > 0 ? "… " : "")
                + text.substring(starts[start], ends[end - 1])
                + (end < words.size() ? " …" : "");
    }

    private int endOf(int start) {
        return Math.min(words.size(), start + LENGTH);
    }

    private int countWanted(int start, Set<String> wanted) {
        var found = new HashSet<String>();
        for (int i = start; i < endOf(start); i++) {
            if (wanted.contains(words.get(i))) {
                found.add(words.get(i));
            }
        }
        return found.size();
    }
}
