package onsite.migrations.estimates;

import java.math.BigDecimal;
import java.math.MathContext;
import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.MatchResult;

/// Rewrites numbers as digits: `a couple hundred` is `200`, `a fifth` is `20%`, and `2 × 10^5` is `2e5`.
final class SpokenNumbers {
    static final String DIGITS = "(?:\\d{1,20}(?:,\\d{3}){0,6}(?:\\.\\d{1,20})?|\\.\\d{1,20})";

    private static final List<String> ONES =
            List.of(("zero one two three four five six seven eight nine ten eleven twelve"
                            + " thirteen fourteen fifteen sixteen seventeen eighteen nineteen")
                    .split(" "));
    private static final List<String> TENS =
            List.of("twenty thirty forty fifty sixty seventy eighty ninety".split(" "));
    private static final Map<String, Double> SCALES =
            Map.of("thousand", 1e3, "million", 1e6, "billion", 1e9, "trillion", 1e12);
    private static final Map<String, Integer> FRACTIONS = Map.of(
            "third",
            3,
            "quarter",
            4,
            "fourth",
            4,
            "fifth",
            5,
            "sixth",
            6,
            "eighth",
            8,
            "tenth",
            10,
            "twentieth",
            20,
            "fortieth",
            40,
            "fiftieth",
            50);

    private static final String SMALL = "(?:" + String.join("|", ONES) + "|" + String.join("|", TENS) + ")\\b";
    private static final String LARGE = "(?:dozen|hundred|thousand|million|billion|trillion)\\b";
    private static final String SIZE = "(?:[kmgtpe]b|(?:kilo|mega|giga|tera|peta|exa)(?:byte|bit)|gig|meg)s?\\b";
    private static final String MEASURE = "(?=" + LARGE + "|" + SIZE + ")";
    private static final String FIRST_WORD =
            "\\b(?:" + SMALL + "|\\d{1,2} (?:hundred|dozen|and a half)|(?<![\\d.] )" + LARGE + ")";
    private static final String NEXT_WORD =
            "(?:[ -]| point |(?<=hundred|thousand) and )" + SMALL + "| " + LARGE + "| and a half";

    private static final List<Rewrite> NOTATION = List.of(
            Rewrite.of("(?<=\\d{4}),(?=000\\b)", ""),
            Rewrite.of("(?<=\\d)[_'](?=\\d{3})", ","),
            Rewrite.of(
                    "(?<![\\d.,])\\d{1,3}(?: \\d{3}){0,4} 000\\b|\\b86 400",
                    it -> it.group().replace(' ', ',')),
            Rewrite.of("(?<=\\d),(?=\\d{1,2}(?!\\d))", "."),
            Rewrite.of("[⁰¹²³⁴⁵⁶⁷⁸⁹]+", it -> "^" + Normalizer.normalize(it.group(), Normalizer.Form.NFKC)),
            Rewrite.of("(?<=\\d) ?(?:\\^|\\*\\*) ?(?=\\d)", "^"),
            Rewrite.of("(?<=\\de)\\+", ""),
            Rewrite.of("(?<![\\w.,^])(\\d(?:\\.\\d+)?) ?[*×·x] ?10\\^(?=\\d)", "$1e"),
            Rewrite.of("\\b10\\^(?=\\d)", "1e"),
            Rewrite.of("(?<![a-z])(?:mm|mill?|mio|mln|mn)\\b|(?<=\\d ?)millions", " million"),
            Rewrite.of("(?<![a-z])(?:bn|bil|bln)\\b|(?<=\\d ?)(?:billions|bill\\b)", " billion"),
            Rewrite.of("(?<=\\d ?)(?:thou|grand|thousands)\\b", " thousand"),
            Rewrite.of(" {2,}", " "));

    private static final List<Rewrite> WORDS = List.of(
            Rewrite.of("\\bhalf (?:a|of a|of one) percent", "0.5%"),
            Rewrite.of(
                    "\\b(on|which|each|every|this|that|no|than) one\\b(?! (?:point|and|" + LARGE + "|" + SIZE + "))",
                    "$1"),
            Rewrite.of("\\b(?:a|one) (" + LARGE + "|" + SIZE + ") and a half", "1.5 $1"),
            Rewrite.of("\\bthree[ -]quarters of an? " + MEASURE, "0.75 "),
            Rewrite.of("\\b(?:a )?quarter[ -](?:of )?(?:an? )?" + MEASURE, "0.25 "),
            Rewrite.of("(?<!and |and a )\\b(?:a )?half[ -](?:of )?(?:an?[ -])?" + MEASURE, "0.5 "),
            Rewrite.of("\\b(?:a )?couple(?: of)?\\b", "two"),
            Rewrite.of("\\b(?:a )?few " + MEASURE, "three "),
            Rewrite.of("\\ban? " + MEASURE, "one "),
            Rewrite.of(
                    "\\b(" + SMALL + ") (to|or|and) (" + SMALL + ") (hundred(?: thousand)?|thousand|million|billion)",
                    "$1 $4  $2 $3 $4"),
            Rewrite.of(FIRST_WORD + "(?:" + NEXT_WORD + "){0,12}", it -> digits(it.group())),
            Rewrite.of("\\b(a|\\d)[ -](" + String.join("|", FRACTIONS.keySet()) + ")s?\\b", SpokenNumbers::fraction),
            Rewrite.of(
                    "(?<![\\d.,])1 (?:in|of|out of) (?:every )?([1-9]\\d{0,3})\\b(?![,.]\\d)",
                    it -> format(100 / parse(it.group(1))) + "%"),
            Rewrite.of("\\b10 to the (\\d+)(?:th)?", "1e$1"),
            Rewrite.of("(?<=\\d) ?(?:percent\\b|per cent\\b|%)", "%"),
            Rewrite.of(" {2,}", " "));

    private SpokenNumbers() {}

    static String inDigits(String text) {
        return Rewrite.applyAll(WORDS, Rewrite.applyAll(NOTATION, text));
    }

    static double parse(String digits) {
        return Double.parseDouble(digits.replace(",", ""));
    }

    static String format(double number) {
        return new BigDecimal(number, MathContext.DECIMAL32)
                .stripTrailingZeros()
                .toPlainString();
    }

    private static String fraction(MatchResult words) {
        double numerator = Math.max(1, value(words.group(1)));
        return format(100 * numerator / FRACTIONS.getOrDefault(words.group(2).toLowerCase(Locale.ROOT), 1)) + "%";
    }

    private static String digits(String words) {
        double total = 0;
        double group = 0;
        double place = 1;
        for (String word : words.toLowerCase(Locale.ROOT).split("[ -]", -1)) {
            if (SCALES.containsKey(word)) {
                total += (group == 0 ? 1 : group) * SCALES.get(word);
                group = 0;
                place = 1;
            } else if (word.equals("hundred") || word.equals("dozen")) {
                group = Math.max(group, 1) * (word.equals("dozen") ? 12 : 100);
            } else if (word.equals("point")) {
                place = 0.1;
            } else if (TENS.contains(word) && place == 1 && group >= 1 && group < 20) {
                group = 100 * group + value(word); // "two fifty"
            } else {
                group += place * value(word);
                place = place < 1 ? place / 10 : 1;
            }
        }
        return format(total + group);
    }

    /// Zero for a filler, such as "and".
    private static double value(String word) {
        if (TENS.contains(word)) {
            return 20 + 10 * TENS.indexOf(word);
        }
        if (word.matches("\\d+")) {
            return Integer.parseInt(word);
        }
        return word.equals("half") ? 0.5 : Math.max(0, ONES.indexOf(word));
    }
}
