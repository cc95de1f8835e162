package onsite.app.platform.cards;

import java.time.LocalDate;
import java.util.Map;

/// How many cards the candidate has seen, and when they come back.
///
/// @param seen including cards that were paused or removed since
/// @param seenByDeck by the names of the active decks
/// @param dueByDay the active decks' cards, by study day
public record CardCounts(int seen, Map<String, Integer> seenByDeck, Map<LocalDate, Integer> dueByDay) {
    public int seenInActiveDecks() {
        return seenByDeck.values().stream().mapToInt(Integer::intValue).sum();
    }
}
