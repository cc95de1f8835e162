package onsite.app.career.offers;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/// View model of the offer comparison.
///
/// @param headline one or two lines
/// @param outcomes who wins for each answer, while there is a question
/// @param question the first renewal that decides the winner
/// @param basis the years, taxes and exchange rates behind the numbers
/// @param doubts ambiguous values in saved offers
/// @param prices share price scenarios
/// @param ranked the same offers, highest pay first unless there is a question
/// @param setAside the examples, once there is a real offer
/// @param rates empty if everything is in one currency
/// @param removed the offer that was just deleted
public record OffersView(
        List<String> headline,
        List<String> outcomes,
        Optional<Question> question,
        String basis,
        List<Doubt> doubts,
        List<Price> prices,
        List<Column> offers,
        List<Column> ranked,
        List<Example> setAside,
        Optional<Panel> panel,
        Optional<ExchangeRateForm> rates,
        List<OptionPayoutTable> exits,
        OfferFitScore fit,
        Optional<Removed> removed) {

    static OffersView empty(Optional<Removed> removed) {
        return new OffersView(
                List.of(),
                List.of(),
                Optional.empty(),
                "",
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                new OfferFitScore(Map.of()),
                removed);
    }

    /// Whether the compared offers are examples. They're never mixed with real ones.
    public boolean showsExamples() {
        return offers.stream().anyMatch(offer -> ExampleOffers.isExample(offer.name()));
    }

    public record Example(String id, String name) {}

    /// @param percent of today's price
    public record Price(int percent, String name, boolean chosen) {}

    /// One offer.
    ///
    /// @param share of the best offer's average, in percent; 0 if the offers aren't ranked
    /// @param chart the chart in words
    /// @param width of the chart
    /// @param lineY where the average is
    public record Column(
            String id,
            String name,
            String level,
            String average,
            int share,
            String chart,
            int width,
            int lineY,
            List<Bar> bars,
            List<String> notes,
            boolean weak,
            boolean belowLimit,
            List<Fact> facts) {}

    /// One year's bar.
    ///
    /// @param missing the height of its shortfall from the average; 0 unless that's large
    public record Bar(int x, int cash, int stock, int missing, String amount, String year) {
        /// The y coordinate of the chart's baseline.
        static final int GROUND = 184;

        public int cashY() {
            return GROUND - cash;
        }

        /// Two pixels above the cash.
        public int stockY() {
            return cashY() - 2 - stock;
        }

        public int missingY() {
            return (stock > 0 ? stockY() : cashY()) - 3 - missing;
        }
    }

    public record Fact(String name, String value) {}

    /// One way to close a gap.
    ///
    /// @param where such as `in stock`
    public record Ask(String amount, String where) {}

    /// The negotiation advice panel.
    ///
    /// @param asks empty if there is no other offer to match
    /// @param hint explains the amounts
    /// @param practice the URL of the prefilled negotiation practice
    /// @param letter the URL of a counteroffer
    /// @param others the other lower-paying offers, with links to their panels
    public record Panel(
            String eyebrow,
            String title,
            List<Ask> asks,
            String hint,
            String practice,
            String letter,
            List<Fact> others) {}

    /// @param id of the offer
    public record Doubt(String id, String name, String question) {}

    /// @param id of the offer
    public record Question(String id, String text) {}

    public record Removed(String id, String name) {}
}
