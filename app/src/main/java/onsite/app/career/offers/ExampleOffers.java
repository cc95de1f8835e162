package onsite.app.career.offers;

import java.util.List;
import java.util.Map;

/// Three offers to try the page with. `content/offers` has the same ones for the command.
final class ExampleOffers {
    static final List<Map<String, String>> ALL = List.of(
            Map.of(
                    "company", "Amazon",
                    "level", "L6",
                    "base", "175K",
                    "bonus", "20",
                    "stock", "500K",
                    "schedule", "5/15/40/40",
                    "cliff", "12"),
            Map.of(
                    "company", "Google",
                    "level", "L5",
                    "base", "180K",
                    "bonus", "20",
                    "sign-on-1", "50K",
                    "stock", "280K",
                    "schedule", "25/25/25/25",
                    "frequency", "monthly"),
            Map.of(
                    "company", "Fernhill",
                    "base", "150K",
                    "options", "100,000",
                    "strike", "5",
                    "preferred-price", "5",
                    "all-shares", "100M",
                    "preferred-shares", "30M",
                    "preferences", "120M",
                    "exits", "250M 15%, 500M 10%, 1B 5%"));

    private ExampleOffers() {}
}
