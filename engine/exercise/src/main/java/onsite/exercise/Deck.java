package onsite.exercise;

import java.util.List;
import java.util.Set;
import onsite.exercise.interview.RoundType;

/// A deck of flashcards.
///
/// @param rounds the round types that it prepares for; may be empty
/// @param cards in learning order
public record Deck(Slug id, String name, Set<RoundType> rounds, List<Card> cards) {
    public Deck {
        rounds = Set.copyOf(rounds);
        cards = List.copyOf(cards);
    }
}
