package onsite.app.platform.cards;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.JournalEntry;
import onsite.app.platform.store.SingleEntryCache;
import onsite.catalog.Decks;
import onsite.exercise.Card;
import onsite.exercise.Deck;
import onsite.exercise.Slug;

/// The cards that the candidate wrote or imported, as decks.
public final class CustomCardDeck {
    /// Sorts before every other deck, so that these are the first new cards of a day.
    private static final String ID = "0-own";

    private static final List<String> TOPICS = List.of("own");

    public record CardInDeck(Card card, String deckName) {}

    private CustomCardDeck() {}

    public static boolean isOwn(Card card) {
        return card.topics().equals(TOPICS);
    }

    /// The decks that have cards: the written one, then the imported ones by name.
    public static List<Deck> all(Journal journal) {
        return new CardStore(journal).cached("all", () -> read(journal));
    }

    /// The decks that aren't paused. It's the same list until a card or a deck changes.
    public static List<Deck> active(Journal journal) {
        return new CardStore(journal).cached("active", () -> {
            List<String> paused = new CardStore(journal).decks(CardDeckState.Status.PAUSED);
            return all(journal).stream()
                    .filter(deck -> !paused.contains(deck.name()))
                    .toList();
        });
    }

    private static List<Deck> read(Journal journal) {
        Map<String, List<Card>> byDeck = new TreeMap<>();
        for (JournalEntry<CustomCard> saved : journal.entries(CustomCard.KIND).current()) {
            if (Slug.isSlug(saved.id())) {
                CustomCard body = saved.body();
                var card = new Card(
                        new Slug(saved.id()),
                        Card.Kind.RECALL,
                        TOPICS,
                        body.question(),
                        body.answer(),
                        Optional.empty());
                byDeck.computeIfAbsent(body.deckName(), _ -> new ArrayList<>()).add(card);
            }
        }
        List<Deck> decks = new ArrayList<>();
        byDeck.forEach((name, cards) -> {
            String id = name.equals(CustomCard.WRITTEN_DECK)
                    ? ID
                    : String.format(Locale.ROOT, "%s-%04d", ID, decks.size() + 1);
            decks.add(new Deck(new Slug(id), name, Set.of(), cards));
        });
        return decks.stream().sorted(Comparator.comparing(Deck::id)).toList();
    }

    /// Onsite's decks, and those that the candidate studies. It's the same instance until a card or a deck changes.
    public static Decks with(Decks decks, Journal journal) {
        SingleEntryCache<Decks> joined = new CardStore(journal).cached("joined", SingleEntryCache::new);
        return joined.of(decks, _ -> joined(decks, active(journal)));
    }

    /// Onsite's decks, and all of the candidate's.
    public static Decks withPaused(Decks decks, Journal journal) {
        return joined(decks, all(journal));
    }

    /// Finds a card, even if its deck is paused.
    public static Optional<CardInDeck> find(Decks decks, Journal journal, Slug id) {
        SingleEntryCache<Map<Slug, CardInDeck>> byId = new CardStore(journal).cached("by id", SingleEntryCache::new);
        return Optional.ofNullable(
                byId.of(decks, _ -> byId(withPaused(decks, journal))).get(id));
    }

    private static Map<Slug, CardInDeck> byId(Decks decks) {
        Map<Slug, CardInDeck> byId = new HashMap<>();
        for (Deck deck : decks.decks().values()) {
            deck.cards().forEach(card -> byId.putIfAbsent(card.id(), new CardInDeck(card, deck.name())));
        }
        return byId;
    }

    private static Decks joined(Decks decks, List<Deck> own) {
        var all = new TreeMap<>(decks.decks());
        own.forEach(deck -> all.put(deck.id(), deck));
        return new Decks(all, decks.diagnostics());
    }
}
