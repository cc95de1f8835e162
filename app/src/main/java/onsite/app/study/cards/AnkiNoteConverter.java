package onsite.app.study.cards;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import onsite.app.platform.cards.CardMarkup;
import onsite.exercise.Card;
import onsite.exercise.Card.Code;
import onsite.exercise.Card.Side;
import onsite.exercise.Deck;

/// Converts flashcards to Anki notes.
public final class AnkiNoteConverter {

    private AnkiNoteConverter() {}

    /// A note for each card, tagged with its topics.
    public static List<ExportedAnkiNote> of(Collection<Deck> decks) {
        var notes = new ArrayList<ExportedAnkiNote>();
        for (Deck deck : decks) {
            for (Card card : deck.cards()) {
                notes.add(new ExportedAnkiNote(
                        card.id().text(),
                        "Onsite::" + deck.name().replace("::", ":"),
                        front(card),
                        back(card),
                        card.topics()));
            }
        }
        return notes;
    }

    private static String front(Card card) {
        return CardMarkup.forAnki(card.question())
                + card.code()
                        .filter(code -> code.side() == Side.QUESTION)
                        .map(AnkiNoteConverter::source)
                        .orElse("");
    }

    private static String back(Card card) {
        String answer = CardMarkup.forAnki(card.answer());
        return card.code()
                .map(code ->
                        code.side() == Side.QUESTION ? output(code) + answer : answer + source(code) + output(code))
                .orElse(answer);
    }

    private static String source(Code code) {
        return "<pre><code class=\"language-%s\">%s\n</code></pre>\n"
                .formatted(code.language().id(), escaped(code.source()));
    }

    private static String output(Code code) {
        return "<pre><code>" + escaped(code.prints()) + "\n</code></pre>\n";
    }

    private static String escaped(String text) {
        return text.replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;");
    }
}
