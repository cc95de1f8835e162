package onsite.migrations.estimates;

import java.util.List;
import java.util.regex.MatchResult;

/// Rewrites words as digits and signs: `thirty million over a hundred thousand` is `30000000 ÷ 100000`.
/// A factor that doesn't say what it multiplies becomes `5x`.
public final class SpokenMath {
    /// A range up to this wide stands for its midpoint. A wider one is two answers.
    private static final double NARROW_RANGE = 1.5;

    private static final String NUMBER = "(?<![\\w.,])(" + SpokenNumbers.DIGITS + ")";
    private static final String SUFFIX = "(" + SpokenUnits.SCALE + "?(?: ?" + SpokenUnits.SIZE + ")?)";
    private static final String THAT = "(?:that|this|it|those|them)\\b(?!'s)";

    private static final List<Rewrite> LAYOUT = List.of(
            Rewrite.of("\\h+", " "),
            Rewrite.of("\\r", ""),
            Rewrite.of("’", "'"),
            Rewrite.of("(?m)^ ?(?:[-•]|\\d[.)]|step \\d:) ", ""),
            Rewrite.of("-{1,2}>|={1,2}>|[⇒➜⟶]", "→"),
            Rewrite.of("\\.{2,}|…| ?— ?| -- ", ", "),
            Rewrite.of("-?ish\\b|-odd\\b| or (?:so|thereabouts)\\b|(?<=\\w)\\+(?= [a-z]|$)", ""),
            Rewrite.of("(?:±|\\+/-|give or take|plus or minus) ?(?:\\d[\\w.]*%?|a (?:few |couple )?\\w+)", ""),
            Rewrite.of("\\bw/o\\b", "without"),
            Rewrite.of("\\bw/(?!s\\b)", "with "),
            Rewrite.of("\\bi\\.e\\.,?", "that's"),
            Rewrite.of("\\b(approx|incl)\\.", "$1"),
            Rewrite.of(
                    "\\b24/7\\b|[$€]\\d[\\d,]*(?:\\.\\d+)?[km]?|\\b(?:240|360|480|720|1080)p\\b|\\bbase[ -]6[24]\\b",
                    ""),
            Rewrite.of("(?<=\\d(?:[kmb]|[kmgt]b)?)x(?=\\d)", " × "));

    private static final List<Rewrite> RANGES_AND_CONVERSIONS = List.of(
            Rewrite.of("(/s| [rqt]ps)(?= to [\\d,.]+[km]?\\1)", ""),
            Rewrite.of("\\bbetween " + NUMBER + SUFFIX + " and (?=\\d)", "$1$2 to "),
            Rewrite.of("\\b(?:round|bump)(?:ing)? " + NUMBER + SUFFIX + " (?:up )?to ", "$1$2, round to "),
            Rewrite.of(NUMBER + "(?::| to )1\\b(?![.,]\\d| ?[kmgtp]b?\\b)", "$1x"),
            Rewrite.of(
                    "(?<![*×/÷+] ?(?=\\S{1,20} - ))" + NUMBER + SUFFIX + "(?: ?[-–] ?| to )" + NUMBER + SUFFIX,
                    SpokenMath::range),
            Rewrite.of(NUMBER + "() or " + NUMBER + SUFFIX, SpokenMath::range),
            Rewrite.of("(?<=[kmgtp]b)/(?=\\d+ ?(?:year|day))", " for "),
            // Conversions by hand, which the units already take care of.
            Rewrite.of("24 ?h(?:ours?)? ?[/÷] ?(?:3,?600|60(?: ?min\\w*)? ?[/÷] ?60)(?: ?s(?:ec\\w*)?\\b)?", "86,400"),
            Rewrite.of("(\\d (?:bytes|B)\\b[ \\d,*×x]*)[/÷] ?1e(?:9|12)(?= ?(?:=|$))", "$1"),
            // 365 has already converted the years to days.
            Rewrite.of("((?:365|30 ?[*×x] ?12) ?[*×x] ?\\d+) ?years?\\b", "$1"),
            Rewrite.of("(?<=\\d) ?years?(?= ?[*×x] ?365)", ""));

    private static final List<Rewrite> FACTORS = List.of(
            Rewrite.of("\\btimes ?(?=(?:an? |per |/)" + SpokenUnits.TIME + ")", ""),
            Rewrite.of("\\btwice (?=(?:an?|per) " + SpokenUnits.TIME + ")", "2 "),
            Rewrite.of(
                    "(?<=\\d) ?(?:times|×|x|-?fold)(?= ?(?:[,;)=→\n]|\\.(?!\\d)|$)| (?:" + THAT
                            + "|(?:the )?(?:average|avg)|(?:at|for|in|on|during|more|higher|as|each|so|is|with|replication)\\b))",
                    "x"),
            Rewrite.of("(?<=\\d)(?:×| times)(?= peak(?! factor| of| \\d))", "x"),
            Rewrite.of("\\b(?:doubled|doubling)(?: " + THAT + ")?", ", × 2"),
            Rewrite.of("\\b(?:tripled|tripling)(?: " + THAT + ")?", ", × 3"),
            Rewrite.of("\\b(?:halved|halve " + THAT + ")", ", ÷ 2"),
            Rewrite.of("\\b(?:doubles?|twice)\\b", "2x"),
            Rewrite.of("\\btriples?\\b", "3x"),
            Rewrite.of("\\bquadruple[ds]?\\b", "4x"),
            Rewrite.of("\\bhalf\\b", "50%"),
            Rewrite.of(
                    "(?<!x |x peak )\\b(factor|multiplier|ratio|rf)(?: of| is|:| ?=)? ?~?(\\d{1,2}(?:\\.\\d)?)(?![\\w/%]|[.,]\\d)",
                    "$1 $2x"),
            Rewrite.of("\\bpeak (?:is|of) [2-5](?=$|[,.;] )", "$0x"),
            Rewrite.of("(?<=\\d)(?= (?:replicas|copies))", "x"),
            Rewrite.of(NUMBER + "(?:x|(%)(?: of)?) " + THAT + "(?! \\d)", " then × $1$2"),
            Rewrite.of("(?<=%|\\d/\\d{1,3})(?:th)? of(?: the| our| those| that)?(?= ~?\\d)", " ×"),
            Rewrite.of("(?<=\\d)x (?:the )?(?:average|avg)(?: of)? (?=~?\\d)", " × "),
            Rewrite.of("(?<![a-z] )" + NUMBER + "x (?=\\d)", "$1 × "));

    private static final List<Rewrite> OPERATORS = List.of(
            Rewrite.of(NUMBER + "% (?:more|higher|extra|on top)", "+ $1%"),
            Rewrite.of("\\b(?:split|spread) (?:evenly )?(?:across|over|among|between)\\b", "÷"),
            Rewrite.of("\\bper (?=\\d+ ?" + SpokenUnits.TIME + ")", "every "),
            Rewrite.of("\\b(avg|average|peak|raw) / (?=[^=]*\\b(?:avg|average|peak|replica))", "$1, "),
            Rewrite.of(
                    "(^|[=→] ?|\\b(?:is|s|so|to|be|it|just|bit|little|well|slightly|tad|hair|shade|probably) )(?<![/\\d ]s )over\\b",
                    "$1about"),
            Rewrite.of("\\bover (?=(?:the )?[\\d,.]+ ?(?:year|month|week|day))", "for "),
            Rewrite.of("(?:\\bonce |(?<![\\d.,])1 [a-z]+ )?\\bevery (?=~?\\d[\\d.]* ?" + SpokenUnits.TIME + ")", "÷ "),
            Rewrite.of("\\b(?:times|multiplied|multiply|multiplying)\\b|\\bx(?![a-z])|·", " × "),
            Rewrite.of("\\b(?:divided?|dividing|div|over)\\b", "÷"),
            Rewrite.of("(?<!only |barely )\\b(?:plus|add|adding)\\b", "+"),
            Rewrite.of("\\b(?:minus|subtract)\\b|(?<=\\d) - (?=[\\d,.]+ ?(?:[=)]|$))", " − "),
            Rewrite.of(NUMBER + " squared", "$1 × $1"),
            Rewrite.of("\\(([^()\\d]*)\\)", " $1 "),
            Rewrite.of(" {2,}", " "));

    private SpokenMath() {}

    /// Standardizes numbers and units, and leaves the other words alone.
    public static String inDigits(String text) {
        String digits = SpokenNumbers.inDigits(SpokenTypos.correct(Rewrite.applyAll(LAYOUT, text)));
        return Rewrite.applyAll(RANGES_AND_CONVERSIONS, SpokenUnits.inSymbols(digits));
    }

    public static String inSigns(String text) {
        return Rewrite.applyAll(OPERATORS, Rewrite.applyAll(FACTORS, inDigits(text)));
    }

    /// @param range the digits and suffix of each end; in `6-7k`, both ends share the suffix
    private static String range(MatchResult range) {
        double highDigits = SpokenNumbers.parse(range.group(3));
        boolean sharesSuffix = range.group(2).isEmpty() && SpokenNumbers.parse(range.group(1)) < highDigits;
        String low = range.group(1) + range.group(sharesSuffix ? 4 : 2);
        String high = range.group(3) + range.group(4);
        double width =
                Arithmetic.evaluate(high).value() / Arithmetic.evaluate(low).value();
        if (width > NARROW_RANGE) {
            return low + " or " + high;
        }
        return width > 1 ? SpokenNumbers.format(highDigits * (1 + 1 / width) / 2) + range.group(4) : range.group();
    }
}
