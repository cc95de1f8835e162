package onsite.app.career.offers;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;

/// Three offers to try the page with. `content/offers` has the same ones for the command.
///
/// An offer is an example as long as its company's name has the [#MARK]. So the mark shows wherever the offer does, and
/// survives edits, copies, downloads and exports.
public final class ExampleOffers {
    public static final String MARK = "(example)";

    private static final List<Map<String, String>> ALL = List.of(
            Map.of(
                    "company", "Amazon " + MARK,
                    "level", "L6",
                    "base", "175K",
                    "bonus", "20",
                    "stock", "500K",
                    "schedule", "5/15/40/40",
                    "cliff", "12"),
            Map.of(
                    "company", "Google " + MARK,
                    "level", "L5",
                    "base", "180K",
                    "bonus", "20",
                    "sign-on-1", "50K",
                    "stock", "280K",
                    "schedule", "25/25/25/25",
                    "frequency", "monthly"),
            Map.of(
                    "company", "Fernhill " + MARK,
                    "base", "150K",
                    "options", "100,000",
                    "strike", "5",
                    "preferred-price", "5",
                    "all-shares", "100M",
                    "preferred-shares", "30M",
                    "preferences", "120M",
                    "exits", "250M 15%, 500M 10%, 1B 5%"));

    private ExampleOffers() {}

    static List<Map<String, String>> all() {
        return ALL;
    }

    static boolean isExample(String company) {
        return company.toLowerCase(Locale.ROOT).contains(MARK);
    }

    static boolean isExample(Map<String, String> stored) {
        return isExample(stored.getOrDefault("company", ""));
    }

    /// The real offers, or the examples if there's nothing else.
    static <T> List<T> compared(List<T> offers, Function<T, String> company) {
        List<T> real =
                offers.stream().filter(each -> !isExample(company.apply(each))).toList();
        return real.isEmpty() ? offers : real;
    }
}
