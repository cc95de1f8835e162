package onsite.catalog;

import java.nio.file.Path;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import onsite.catalog.file.UnreadableFileException;
import onsite.catalog.file.UntrustedFolder;
import onsite.catalog.text.ErrorText;
import onsite.catalog.yaml.UniqueIdCheck;
import onsite.exercise.Card;
import onsite.exercise.Deck;
import onsite.exercise.Slug;

/// The valid flashcard decks of a content folder, and diagnostics for the invalid ones.
///
/// @param decks the valid decks
/// @param diagnostics sorted by file and line
public record Decks(SortedMap<Slug, Deck> decks, List<Diagnostic> diagnostics) {
    static final String CARDS = "cards";
    private static final String ENDING = ".yaml";

    public Decks {
        decks = Collections.unmodifiableSortedMap(new TreeMap<>(decks));
        diagnostics = diagnostics.stream().sorted().toList();
    }

    /// All cards, in deck order.
    public List<Card> cards() {
        return decks.values().stream()
                .map(Deck::cards)
                .flatMap(Collection::stream)
                .toList();
    }

    public int cardCount() {
        return decks.values().stream().mapToInt(deck -> deck.cards().size()).sum();
    }

    public Optional<Card> card(Slug id) {
        return cards().stream().filter(card -> card.id().equals(id)).findFirst();
    }

    /// Reads every deck under `cards/`, which may be missing. Never throws on bad content: an author's error
    /// becomes a diagnostic.
    ///
    /// @param contentRoot the folder that holds `cards/`
    public static Decks read(Path contentRoot) {
        var decks = new TreeMap<Slug, Deck>();
        var diagnostics = new Diagnostics();
        try {
            UntrustedFolder root = UntrustedFolder.open(contentRoot);
            if (root.has(CARDS)) {
                UntrustedFolder folder = root.folder(CARDS);
                var ids = new UniqueIdCheck();
                for (String file : folder.names()) {
                    deck(folder, file, ids, diagnostics).ifPresent(deck -> decks.put(deck.id(), deck));
                }
            }
        } catch (UnreadableFileException e) {
            diagnostics.add(Path.of(CARDS), 0, "no cards are read from " + contentRoot + ": " + e.sentence());
        }
        return new Decks(decks, diagnostics.all());
    }

    private static Optional<Deck> deck(
            UntrustedFolder folder, String file, UniqueIdCheck ids, Diagnostics diagnostics) {
        Path shown = Path.of(CARDS).resolve(file);
        String name = file.endsWith(ENDING) ? file.substring(0, file.length() - ENDING.length()) : "";
        if (!Slug.isSlug(name)) {
            diagnostics.add(
                    shown,
                    0,
                    ErrorText.quoted(file)
                            + " is not the file of a deck: call it like consensus.yaml, or"
                            + " take it away");
            return Optional.empty();
        }
        try {
            return DeckFile.read(new Slug(name), folder.read(file), diagnostics.in(shown), ids.in(shown));
        } catch (UnreadableFileException e) {
            diagnostics.add(shown, e);
            return Optional.empty();
        }
    }
}
