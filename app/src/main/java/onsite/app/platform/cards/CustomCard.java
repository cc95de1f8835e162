package onsite.app.platform.cards;

import java.util.Optional;
import onsite.app.platform.store.JournalEntryKind;
import onsite.app.platform.store.JournalEntryKind.Trait;
import onsite.app.platform.store.erasure.CardLinks;

/// A card that the candidate wrote or imported, in Markdown.
///
/// @param deck the name of the deck that it was imported with
/// @param words its bare text, if an import has to recognize it by that, and not by its id

public record CustomCard(String question, String answer, Optional<String> deck, Optional<String> words)
        implements CardLinks.InDeck {
    public static final JournalEntryKind<CustomCard> KIND =
            JournalEntryKind.of("own-card", CustomCard.class, Trait.WRITTEN);

    public static final int CHARACTERS_MAX = 100_000;

    /// The name for the cards without a deck.
    public static final String WRITTEN_DECK = "Your cards";

    public CustomCard(String question, String answer, Optional<String> deck) {
        this(question, answer, deck, Optional.empty());
    }

    public CustomCard {
        if (question.isBlank() || answer.isBlank() || Math.max(question.length(), answer.length()) > CHARACTERS_MAX) {
            throw new IllegalArgumentException(
                    "a card needs a question and an answer of at most " + CHARACTERS_MAX + " characters each");
        }
    }

    public CustomCard(String question, String answer) {
        this(question, answer, Optional.empty());
    }

    @Override
    public String deckName() {
        return deck.orElse(WRITTEN_DECK);
    }
}
