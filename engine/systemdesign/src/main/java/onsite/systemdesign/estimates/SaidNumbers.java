package onsite.systemdesign.estimates;

import java.util.List;
/// The numbers in somebody's words, to check that a note adds none.

public record SaidNumbers(List<Quantity> values) {
    private static final double SAME = 1.01;

    public static SaidNumbers in(String words) {
        try {
            return new SaidNumbers(
                    NumberMention.in(words).stream().map(NumberMention::value).toList());
        } catch (IllegalArgumentException _) {
            return new SaidNumbers(List.of());
        }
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
        return Arithmetic.isDuration(number) ? 1_000 * number.inBaseUnits() : number.value();
    }
}
