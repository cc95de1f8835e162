package onsite.systemdesign.drawing;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import onsite.exercise.text.EditDistance;
import onsite.simulation.design.Product;

/// Corrects the words in a part's name that decide its type: `Kakfa` becomes `kafka`, and `RedisGEO` `redis GEO`.
final class PartNameSpelling {
    private static final Pattern WORD = Pattern.compile("\\p{L}[\\p{L}\\p{N}]*");
    private static final List<String> PRODUCTS = Product.all().stream()
            .flatMap(product -> product.names().stream())
            .filter(name -> !name.contains(" "))
            .toList();
    private static final List<String> KINDS =
            List.of("balancer", "cache", "consumer", "database", "gateway", "queue", "scheduler", "storage", "worker");

    /// Shorter words are too close to others to correct at all.
    private static final int SHORT = 5;

    /// Below this length, a wrong letter often makes another word: a scanner isn't Spanner.
    private static final int LONG = 8;

    private PartNameSpelling() {}

    /// @param namesKind whether a word already says what kind of part it is
    static String corrected(String name, Predicate<String> namesKind) {
        return WORD.matcher(name).replaceAll(word -> Matcher.quoteReplacement(word(word.group(), namesKind)));
    }

    private static String word(String word, Predicate<String> namesKind) {
        String lower = word.toLowerCase(Locale.ROOT);
        if (PRODUCTS.contains(lower)) {
            return word;
        }
        Optional<String> product =
                PRODUCTS.stream().filter(it -> isTypoOf(it, lower)).findFirst();
        if (product.isPresent() && !namesKind.test(lower)) {
            return product.get();
        }
        for (String each : PRODUCTS) {
            if (word.regionMatches(true, 0, each, 0, each.length())) {
                String rest = word.substring(each.length());
                boolean isCamelCase = rest.matches("[A-Z\\d].*") && !word.equals(word.toUpperCase(Locale.ROOT));
                if (isCamelCase || namesKind.test(rest)) {
                    return each + " " + rest;
                }
            }
        }
        // Another last letter makes another word, as in `balance` or `scheduled`.
        return KINDS.stream()
                .filter(kind -> isTypoOf(kind, lower) && !kind.startsWith(lower))
                .filter(kind -> !lower.startsWith(kind.substring(0, kind.length() - 1)))
                .findFirst()
                .orElse(word);
    }

    private static boolean isTypoOf(String right, String typed) {
        if (right.length() < SHORT
                || right.charAt(0) != typed.charAt(0)
                || !EditDistance.isWithinOneTypo(right, typed)) {
            return false;
        }
        return right.length() >= LONG
                || EditDistance.isOneSwap(right, typed)
                || undoubled(right).equals(undoubled(typed));
    }

    private static String undoubled(String word) {
        return word.replaceAll("(.)\\1", "$1");
    }
}
