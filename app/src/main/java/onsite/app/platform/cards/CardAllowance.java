package onsite.app.platform.cards;

import onsite.app.platform.store.JournalEntry;

/// The room that one person has left for cards. The limits are half of what an import reads or less, which leaves
/// space in an export for the built-in cards, markup and pictures.
public final class CardAllowance {
    public static final int CARDS_MAX = 100_000;
    public static final int CHARACTERS_MAX = 40_000_000;
    public static final String LIMIT = "the limit of 100,000 cards or 40 million characters for all your cards";
    public static final String REFUSAL = "This would exceed " + LIMIT + ". Remove a deck first.";

    private int cardsLeft = CARDS_MAX;
    private long charactersLeft = CHARACTERS_MAX;

    CardAllowance(Iterable<JournalEntry<CustomCard>> held) {
        held.forEach(card -> use(card.body()));
    }

    /// Reserves room for a new card.
    ///
    /// @return false if it doesn't fit
    public boolean take(CustomCard card) {
        boolean fits = cardsLeft > 0 && characters(card) <= charactersLeft;
        if (fits) {
            use(card);
        }
        return fits;
    }

    boolean allowsEdit(CustomCard before, CustomCard after) {
        return characters(after) - characters(before) <= Math.max(0, charactersLeft);
    }

    private void use(CustomCard card) {
        cardsLeft--;
        charactersLeft -= characters(card);
    }

    private static int characters(CustomCard card) {
        return card.question().length() + card.answer().length();
    }
}
