package onsite.app.study.anki;

import java.nio.charset.StandardCharsets;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import onsite.app.platform.cards.CustomCard;
import onsite.app.platform.store.SubmissionId;
import onsite.app.platform.text.TextLayout;

/// A converted card.
///
/// @param hasGuid whether its id comes from Anki's, rather than from its HTML
record ImportedCard(String id, boolean hasGuid, CustomCard card, Set<CardLoss> losses) {
    static ImportedCard of(ImportedNote note, CardSide front, CardSide back) {
        Set<CardLoss> losses = EnumSet.noneOf(CardLoss.class);
        losses.addAll(front.losses());
        losses.addAll(back.losses());
        boolean hasGuid = !note.guid().isEmpty();
        String name = hasGuid ? note.guid() + " " + note.template() : note.front() + "\u001f" + note.back();
        var card = new CustomCard(front.markdown(), back.markdown(), deck(note));
        return new ImportedCard(isOwn(note) ? note.guid() : idOf(name), hasGuid, card, losses);
    }

    /// With an id of its own. Generated decks can give different notes the same guid, and Anki keeps them all.
    ImportedCard asTwin() {
        return new ImportedCard(idOf(id + card.question() + "\u001f" + card.answer()), true, card, losses);
    }

    /// Whether Onsite exported it. Such a card keeps its id.
    static boolean isOwn(ImportedNote note) {
        return note.template() == 0 && SubmissionId.of(note.guid()).isPresent();
    }

    static String idOf(String name) {
        return UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8))
                .toString()
                .replace("-", "");
    }

    private static Optional<String> deck(ImportedNote note) {
        String name = note.deck()
                .replaceFirst("^Onsite::", "")
                .replace("::", " / ")
                .replaceAll("\\p{Cc}", " ")
                .strip();
        return switch (name) {
            case CustomCard.WRITTEN_DECK -> Optional.empty();
            case "", "Default" -> Optional.of("Imported cards");
            default -> Optional.of(TextLayout.cut(name, 500));
        };
    }
}
