package onsite.app.practice;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import onsite.app.store.Journal;
import onsite.app.store.JournalEntryKind;
import onsite.catalog.Decks;
import onsite.exercise.Card;
import onsite.exercise.Deck;
import onsite.exercise.Slug;

/// The cards that the candidate wrote, as a deck.
public final class CustomCardDeck {
    /// Sorts before every other deck, so that these are the first new cards of a day.
    private static final Slug ID = new Slug("0-own");

    private CustomCardDeck() {}

    /// Empty if they wrote none.
    public static Optional<Deck> of(Journal journal) {
        List<Card> cards = journal.entries(JournalEntryKind.OWN_CARD).current().stream()
                .filter(saved -> Slug.isSlug(saved.id()))
                .map(saved -> new Card(
                        new Slug(saved.id()),
                        Card.Kind.RECALL,
                        List.of("own"),
                        saved.body().question(),
                        saved.body().answer(),
                        Optional.empty()))
                .toList();
        return cards.isEmpty() ? Optional.empty() : Optional.of(new Deck(ID, "Your cards", Set.of(), cards));
    }

    /// Onsite's decks, and the candidate's.
    public static Decks with(Decks decks, Journal journal) {
        var all = new TreeMap<>(decks.decks());
        of(journal).ifPresent(deck -> all.put(deck.id(), deck));
        return new Decks(all, decks.diagnostics());
    }
}
