package onsite.app.study.lists;

import java.util.List;
import java.util.Optional;
import onsite.app.platform.cards.CardCounts;
import onsite.app.platform.html.ExerciseThumbnail;
import onsite.app.platform.practice.DueCardQueue;
import onsite.app.platform.registry.PracticeArea;
import onsite.app.platform.registry.Recommendation;
import onsite.exercise.text.HumanFormat;

/// The view model of the Practice home page.
///
/// @param minutes the user's available time; empty until they choose one
/// @param next a recommendation that fits in that time
/// @param tiles the areas that the interviews ahead need
/// @param folded the others
public record PracticeHomeView(
        Optional<Integer> minutes, Optional<Recommendation> next, List<Tile> tiles, List<Tile> folded) {
    /// Such as `SQL, Concurrency and Incidents`.
    public String foldedNames() {
        return HumanFormat.list(folded.stream().map(Tile::name).toList());
    }

    /// @param tally such as `23 of 200`, or `5 due, 10 new` for cards
    /// @param unit of the tally, for screen readers
    public record Tile(
            String name, String address, ExerciseThumbnail sketch, String tally, String unit, String summary) {
        static Tile of(PracticeArea area, ExerciseProgress standings, DueCardQueue cards, CardCounts counts) {
            boolean due = area.isCards() && !cards.due().isEmpty();
            ListTally tally = area.isCards()
                    ? ListTally.ofCards(area.size(), counts.seenInActiveDecks())
                    : standings.tally(area.exercises());

            return new Tile(
                    area.name(),
                    area.address(),
                    ExerciseThumbnail.named(area.kinds().getFirst()),
                    due ? cards.words() : tally.numbers(),
                    due ? "" : tally.unit(),
                    area.listing().summary());
        }
    }
}
