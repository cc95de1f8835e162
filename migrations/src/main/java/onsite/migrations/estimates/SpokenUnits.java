package onsite.migrations.estimates;

import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Rewrites units as the [UnitVocabulary] spells them: `gigs` is `GB`, and `Gb/s` is `Gbit/s`.
final class SpokenUnits {
    static final String SCALE = "(?:t\\b| ?(?:[km]|thousand|million|billion|trillion)\\b)";
    static final String SIZE = "(?:[kmgtpe]i?b|b|bytes?|[kmgtp]?bits?|[kmgtp]bps)\\b";
    static final String TIME = "(?:ms|s|sec|second|min|minute|h|hour|d|day|week|month|year)s?\\b";

    private static final String START = "(?<![a-z])";
    private static final String PREFIX = "(kilo|mega|giga|tera|peta|exa|[kmgtp](?=b))";
    private static final String PER = "(?: ?/ ?| (?:an?|per|each|every) )";

    private static final List<Rewrite> REWRITES = List.of(
            Rewrite.of(START + "milli(?:second|sec)?s\\b", "ms"),
            Rewrite.of(START + PREFIX + " ?bits?\\b", it -> initial(it) + "bit"),
            Rewrite.of(
                    START + "(?:" + PREFIX + " ?byte|gig|meg|tera|peta|[kmgtp]b(?=s))s?\\b", it -> initial(it) + "B"),
            Rewrite.of(START + "[kmgtp](?-i:Bps)\\b", it -> initial(it) + "B/s"),
            Rewrite.of(START + "[kmgtp]bps\\b", it -> initial(it) + "bps"),
            Rewrite.of(START + "(?-i:[KMGTP]b)(?=" + PER + "s)", it -> initial(it) + "bit"),
            Rewrite.of(START + "[kmgtp]ib\\b", it -> initial(it) + "iB"),
            Rewrite.of("(?<=\\d ?)(?:g|p|eb)\\b(?<!p(?=/s))", it -> initial(it) + "B"),
            Rewrite.of("(?<=\\d[km]?)(?=[rqtw]ps\\b)", " "),
            Rewrite.of("\\b(?:eps|iops|p/s|ps|hz|per-second)\\b", "per second"),
            Rewrite.of(START + "[rq]pm\\b", " per minute"),
            Rewrite.of(START + "yrs?\\b|(?<=[\\d/])y\\b|\\bannum\\b", "year"),
            Rewrite.of(START + "hrs?\\b", "hour"),
            Rewrite.of(START + "mos?\\b", "month"),
            Rewrite.of("(?<=\\d)-(?=" + TIME + "|" + SIZE + ")", " "),
            Rewrite.of("\\b(for|over|times|of) (?:a|the) (?:whole |full )?(?=(?:week|month|year)\\b)", "$1 1 "),
            Rewrite.of("\\b(?:spread )?(?:over|across) (?:a|the) day\\b", "a day"),
            Rewrite.of("\\b(by|over) (?:the )?(?:number of )?seconds (?:in a|per) day", "$1 86400"),
            Rewrite.of("\\ba decade\\b", "10 years"),
            Rewrite.of("\\bdaily\\b(?! (?:active|user|peak|average))", "per day"),
            Rewrite.of("\\b(?:yearly|annually|annual)\\b", "per year"),
            Rewrite.of("\\b(hour|week|month)ly\\b(?! (?:active|user))", "per $1"),
            // Conversion factors are plain durations.
            Rewrite.of(
                    "((?:86,?400|100,?000|(?:86|86\\.4|100)k|1e5) ?(?:s|secs?|seconds)|24 ?hours?)" + PER + "day\\b",
                    "$1"),
            Rewrite.of("(\\d ?days)" + PER + "(?:year|month)\\b", "$1"),
            Rewrite.of(
                    "(?<=\\d ?)[kmgtp]b(?:ps|/s)?[ ,.…—-]+(?:(?:no|wait|sorry|oops|er|i meant?)[ ,]+){1,3}(?=[kmgtp]b(?:ps)?\\b)",
                    ""));

    private static final Pattern LETTER_B = Pattern.compile("(" + SpokenNumbers.DIGITS + ")( ?)[Bb]\\b");
    private static final Pattern LETTER_T = Pattern.compile("(?<=\\d) ?T\\b(?! [a-z]{3,}s\\b)");
    private static final Pattern ANY_SIZE = Pattern.compile("(?i)\\d ?(?:[kmgtp]b|bytes?| b)\\b");
    private static final Pattern PER_TIME = Pattern.compile("(?i)" + PER + TIME);
    private static final Pattern PER_RECORD = Pattern.compile("(?i) (?:each|apiece|per|an?)\\b|/[a-z]");
    private static final Pattern PLURAL =
            Pattern.compile("(?i) (?!times|plus|gives|makes|thats|equals|comes)(?:[a-z]{3,}s|people|[dm]au)\\b");
    private static final Pattern LEADS_TO_RECORD_SIZE = Pattern.compile(
            "(?i)(?:[*×x@]|\\b(?:times|at|by|(?:each|an?) \\w+ is|size\\W*(?:is)?))[ ~]*(?:about |say )?$");

    private static final Pattern ADDS_TO_SIZE = Pattern.compile(ANY_SIZE.pattern() + "[ a-z]*(?:\\+|plus)[ ~]*$");
    private static final Pattern EARLIER_STEPS = Pattern.compile("(?is).*(?:[\n;+]|[,.] )(?= ?(?:[a-z]+: ?)?\\d)");

    private SpokenUnits() {}

    static String inSymbols(String text) {
        String spelled = Rewrite.applyAll(REWRITES, text);
        String sized =
                LETTER_B.matcher(spelled).replaceAll(it -> it.group(1) + (meansBytes(it, spelled) ? " B" : " billion"));
        return ANY_SIZE.matcher(sized).find() ? LETTER_T.matcher(sized).replaceAll(" TB") : sized;
    }

    /// Tells `500B each` from `5B users`.
    private static boolean meansBytes(MatchResult number, String text) {
        String before = text.substring(0, number.start());
        String after = text.substring(number.end());
        if (PER_TIME.matcher(after).lookingAt()) {
            return false;
        }
        if (PER_RECORD.matcher(after).lookingAt()) {
            return true;
        }
        boolean isWhole = !number.group(1).contains(".");
        boolean isSpaced = !number.group(2).isEmpty();
        boolean isOperand = LEADS_TO_RECORD_SIZE.matcher(before).find();
        if (isSpaced && (isOperand || (isWhole && !PLURAL.matcher(after).lookingAt()))) {
            return true;
        }
        String product = EARLIER_STEPS.matcher(before).replaceFirst("");
        boolean startsProduct =
                after.matches("(?s) ?[*×x].*") || PLURAL.matcher(after).lookingAt();
        boolean isAddedToSize = ADDS_TO_SIZE.matcher(before).find() && !startsProduct;
        return isWhole
                && (isAddedToSize || (isOperand && !ANY_SIZE.matcher(product).find()));
    }

    private static String initial(MatchResult word) {
        return word.group().substring(0, 1).toUpperCase(Locale.ROOT);
    }
}
