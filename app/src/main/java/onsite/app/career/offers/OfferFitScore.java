package onsite.app.career.offers;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The candidate's non-monetary criteria for offers, with the weights and ratings from their [OfferPreferences].
public record OfferFitScore(Map<String, String> wishes) {
    /// A criterion, rated from 1 to 5 and weighted from 0 to 5.
    ///
    /// @param id of the fields `weight-ID` and `rate-ID-OFFER`
    public record Criterion(String id, String name) {}

    public static final List<Criterion> CRITERIA = List.of(
            new Criterion("work", "The work itself"),
            new Criterion("team", "Team and manager"),
            new Criterion("growth", "Growth"),
            new Criterion("hours", "Hours and flexibility"),
            new Criterion("commute", "Commute or remote"),
            new Criterion("stability", "Stability"));

    private static final int USUAL_WEIGHT = 3;

    /// From 0 to 5.
    public int weight(Criterion criterion) {
        return number(wishes.get("weight-" + criterion.id())).orElse(USUAL_WEIGHT);
    }

    /// From 1 to 5; 0 if the candidate hasn't rated it.
    public int rating(Criterion criterion, String offer) {
        return number(wishes.get("rate-" + criterion.id() + "-" + offer)).orElse(0);
    }

    /// The weighted average of the ratings there are, from 1 to 5, such as `4.2`; empty without
    /// any.
    public String score(String offer) {
        double sum = 0;
        int weights = 0;
        for (Criterion each : CRITERIA) {
            int rating = rating(each, offer);
            if (rating > 0) {
                sum += weight(each) * rating;
                weights += weight(each);
            }
        }
        return weights == 0 ? "" : String.format(Locale.ROOT, "%.1f", sum / weights);
    }

    private static Optional<Integer> number(@Nullable String text) {
        return Optional.ofNullable(text).filter(t -> t.matches("[0-5]")).map(Integer::valueOf);
    }
}
