package onsite.systemdesign.estimates;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// The numbers in a field or a quote, to check that a setting adds none. Of the number words, it knows the small ones.
public record SaidNumbers(List<Quantity> values) {
    private static final double SAME = 1.01;
    private static final List<String> ONES = List.of(("zero one two three four five six seven eight nine ten eleven"
                    + " twelve thirteen fourteen fifteen sixteen seventeen eighteen nineteen")
            .split(" "));
    private static final List<String> TENS =
            List.of("twenty thirty forty fifty sixty seventy eighty ninety".split(" "));

    private static final Pattern NUMBER = Pattern.compile("(?i)(?<![\\w.])(?:"
            + "(?<digits>\\d{1,12}(?:,\\d{3}){0,4}(?:\\.\\d{1,12})?(?:k\\b)?)"
            + "|(?<tens>" + String.join("|", TENS) + ")(?:[ -](?<rest>" + String.join("|", ONES.subList(1, 10))
            + "))?\\b"
            + "|(?<ones>" + String.join("|", ONES) + ")\\b)"
            + "(?: ?(?<time>ms|s|sec|second|min|minute|h|hour|day)s?\\b)?");

    public static SaidNumbers in(String words) {
        return new SaidNumbers(
                NUMBER.matcher(words).results().map(SaidNumbers::value).toList());
    }

    private static Quantity value(MatchResult number) {
        int inWords = part(number, "tens").map(it -> 20 + 10 * TENS.indexOf(it)).orElse(0)
                + part(number, "rest")
                        .or(() -> part(number, "ones"))
                        .map(ONES::indexOf)
                        .orElse(0);
        String digits = part(number, "digits").orElse(String.valueOf(inWords)).replace(",", "");
        return UnitCalculator.calculate(digits + " " + part(number, "time").orElse(""), Map.of());
    }

    private static Optional<String> part(MatchResult number, String name) {
        return Optional.ofNullable(number.group(name)).map(it -> it.toLowerCase(Locale.ROOT));
    }

    /// People leave out units, so the bare number is enough.
    public boolean has(Quantity wanted) {
        return values.stream()
                .anyMatch(said ->
                        isSame(said.value(), wanted.value()) || isSame(said.inBaseUnits(), wanted.inBaseUnits()));
    }

    private static boolean isSame(double one, double other) {
        return one <= other * SAME && other <= one * SAME;
    }

    public static double inMillisIfTime(Quantity number) {
        return number.times().isEmpty() ? number.value() : 1_000 * number.inBaseUnits();
    }
}
