package onsite.systems.blocks.search;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/// The tokenizer: splits text into lowercase runs of letters and digits.
///
/// A search only finds what was tokenized the same way, so documents and queries both come through here. This is also
/// the place for what we left out: stemming, so that "run" finds "running", and synonyms.
public final class Tokenizer {
    /// Finds one word at a time. `don't` is one word, `java.util` is two. The last `+` never
    /// backtracks. Without it, a text like `a'a'a'a…` would overflow the stack.
    public static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}][\\p{L}\\p{N}\\p{M}]*(?:['’]\\p{L}+)*+");

    private Tokenizer() {}

    public static List<String> of(String text) {
        return WORD.matcher(text).results().map(word -> normal(word.group())).toList();
    }

    /// Normalizes a word for the index.
    public static String normal(String word) {
        return word.toLowerCase(Locale.ROOT).replace('’', '\'');
    }
}
