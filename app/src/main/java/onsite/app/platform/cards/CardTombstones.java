package onsite.app.platform.cards;

import java.time.Instant;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.erasure.Erasable;
import onsite.app.platform.store.erasure.Tombstones;

/// Deletes and restores cards and whole decks, within the [CardAllowance].
public final class CardTombstones implements Tombstones {
    @Override
    public void delete(Journal journal, Erasable thing, Instant now) {
        if (thing.type() == Erasable.Type.DECK) {
            new CardStore(journal).remove(thing.name(), now);
        } else {
            Tombstones.super.delete(journal, thing, now);
        }
    }

    @Override
    public boolean restore(Journal journal, Erasable thing, Instant now) {
        var cards = new CardStore(journal);
        if (thing.type() == Erasable.Type.DECK) {
            return cards.restore(thing.name(), now);
        }
        boolean fits = journal.entries(CustomCard.KIND).find(thing.id()).stream()
                .allMatch(card -> cards.fits(card.id(), card.body()));
        return fits && Tombstones.super.restore(journal, thing, now);
    }
}
