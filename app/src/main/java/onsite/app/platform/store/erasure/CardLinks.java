package onsite.app.platform.store.erasure;

import java.util.Optional;
import java.util.regex.Pattern;
import onsite.app.platform.store.EntryRow;
import onsite.catalog.file.Sha256Builder;

/// How cards refer to their decks and pictures, which they share.
public final class CardLinks {
    /// The name of a picture, wherever a card shows it.
    public static final Pattern PICTURE = Pattern.compile("onsite-[0-9a-f]{32}\\.(?:png|jpeg|gif|webp|avif|bmp|svg)");

    /// The record of a card.
    public interface InDeck {
        String deckName();
    }

    private CardLinks() {}

    public static String deckId(String name) {
        return new Sha256Builder().add(name).hex().substring(0, 32);
    }

    /// Empty for a tombstone, and for a damaged row.
    static Optional<String> deckName(EntryRow card) {
        return card.record(InDeck.class).map(InDeck::deckName);
    }
}
