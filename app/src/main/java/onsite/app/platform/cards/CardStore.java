package onsite.app.platform.cards;

import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import onsite.app.platform.cards.CardDeckState.Status;
import onsite.app.platform.store.BatchWriter;
import onsite.app.platform.store.EntryRow;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.JournalEntries;
import onsite.app.platform.store.JournalEntry;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.erasure.CardLinks;
import onsite.app.platform.store.export.MergeUndo;
import org.jspecify.annotations.Nullable;

/// One person's decks and pictures.
public final class CardStore {
    private final Store store;
    private final Journal journal;
    private final JournalEntries<CustomCard> cards;
    private final JournalEntries<CardDeckState> states;

    public CardStore(Journal journal) {
        this.store = journal.store();
        this.journal = journal;
        this.cards = journal.entries(CustomCard.KIND);
        this.states = journal.entries(CardDeckState.KIND);
    }

    /// Caches a value until a card or a deck changes.
    public <R> R cached(String name, Supplier<R> compute) {
        return store.cache()
                .get(
                        journal.person(),
                        List.of(CardStore.class, name),
                        () -> Math.max(cards.newest(), states.newest()),
                        compute);
    }

    /// The first version of every card that an import would skip, by id.
    public Map<String, CustomCard> originals() {
        Map<String, CustomCard> first = new HashMap<>();
        Set<Instant> undos = journal.imports().undoTimes();
        cards.each(MergeUndo.PORTABLE + "order by at, n", Map.of(), row -> {
            row.body().ifPresent(card -> first.putIfAbsent(row.id(), card));
            if (row.body().isEmpty() && undos.contains(row.at())) {
                first.remove(row.id());
            }
        });
        return first;
    }

    /// The names of the decks that were last set to a status.
    public List<String> decks(Status status) {
        return states.current().stream()
                .map(JournalEntry::body)
                .filter(deck -> deck.status() == status)
                .map(CardDeckState::name)
                .toList();
    }

    public void setPaused(String deck, boolean paused, Instant now) {
        states.put(CardLinks.deckId(deck), new CardDeckState(deck, paused ? Status.PAUSED : Status.ACTIVE), now);
    }

    /// Removes a deck's cards, and keeps their reviews. They all get one timestamp, by which [#restore] finds them.
    public void remove(String deck, Instant now) {
        journal.inTransaction(() -> removeCards(deck, now));
    }

    private void removeCards(String deck, Instant now) {
        List<JournalEntry<CustomCard>> removed = cards.current().stream()
                .filter(card -> card.body().deckName().equals(deck))
                .toList();
        if (removed.isEmpty()) {
            return;
        }
        long latest = store.number(
                "select max(at) from entries where person = ? and kind = ?",
                journal.person().n(),
                CustomCard.KIND.word());
        Instant later = Instant.ofEpochMilli(Math.max(now.toEpochMilli(), latest + 1));
        Instant at = states.append(CardLinks.deckId(deck), new CardDeckState(deck, Status.REMOVED), later);
        BatchWriter.insert(
                store,
                journal.person(),
                removed.stream()
                        .map(card -> row(card.id(), null, at.toEpochMilli()))
                        .toList());
    }

    /// Undoes [#remove]. Cards that were removed one by one stay removed.
    ///
    /// @return false, and restores nothing, if they exceed the [CardAllowance]
    public boolean restore(String deck, Instant now) {
        return BatchWriter.write(store, journal.person(), batch -> restore(batch, deck, now));
    }

    private boolean restore(BatchWriter batch, String deck, Instant now) {
        Set<Instant> removals = states.all(CardLinks.deckId(deck)).stream()
                .filter(state -> state.body().status() == Status.REMOVED)
                .map(JournalEntry::at)
                .collect(Collectors.toSet());
        Map<String, CustomCard> bodies = new HashMap<>();
        Map<String, JournalEntries.Row<CustomCard>> newest = new LinkedHashMap<>();
        cards.each("order by at, n", Map.of(), row -> {
            row.body().ifPresent(card -> bodies.put(row.id(), card));
            newest.put(row.id(), row);
        });
        Map<JournalEntries.Row<CustomCard>, CustomCard> returning = new LinkedHashMap<>();
        for (JournalEntries.Row<CustomCard> row : newest.values()) {
            CustomCard card = bodies.get(row.id());
            boolean wentWithADeck = row.body().isEmpty() && removals.contains(row.at());
            if (wentWithADeck && card != null && card.deckName().equals(deck)) {
                returning.put(row, card);
            }
        }
        if (!returning.values().stream().allMatch(allowance()::take)) {
            return false;
        }
        returning.forEach((row, card) -> {
            long at = Math.max(now.toEpochMilli(), row.at().toEpochMilli() + 1);
            batch.insert(row(row.id(), CustomCard.KIND.write(card), at));
        });
        setPaused(deck, false, now);
        return true;
    }

    /// Brings back the decks and the single cards that a backup has, and that were removed here, as far as the
    /// [CardAllowance] permits.
    ///
    /// @return how many cards came back
    public int undelete(CardStore backup, Instant now) {
        int before = cards.current().size();
        Set<String> decks = backup.cards.current().stream()
                .map(card -> card.body().deckName())
                .collect(Collectors.toSet());
        decks(Status.REMOVED).stream().filter(decks::contains).forEach(deck -> restore(deck, now));
        CardAllowance allowance = allowance();
        for (JournalEntry<CustomCard> card : removedSince(backup)) {
            if (allowance.take(card.body())) {
                cards.restore(card.id(), now);
            }
        }
        return cards.current().size() - before;
    }

    /// The cards that a backup has, and that were removed here.
    public List<JournalEntry<CustomCard>> removedSince(CardStore backup) {
        Set<String> kept = cards.current().stream().map(JournalEntry::id).collect(Collectors.toSet());
        return backup.cards.current().stream()
                .map(JournalEntry::id)
                .filter(id -> !kept.contains(id))
                .flatMap(id -> cards.find(id).stream())
                .toList();
    }

    public CardAllowance allowance() {
        return new CardAllowance(cards.current());
    }

    /// Whether there's room to save a new, edited or restored card.
    public boolean fits(String id, CustomCard card) {
        return cards.find(id)
                .filter(old -> !old.removed())
                .map(old -> allowance().allowsEdit(old.body(), card))
                .orElseGet(() -> allowance().take(card));
    }

    private static EntryRow row(String id, @Nullable String json, long at) {
        return new EntryRow(CustomCard.KIND.word(), id, json, at);
    }

    public Optional<CardPicture> picture(String name) {
        return CardLinks.PICTURE.matcher(name).matches()
                ? journal.entries(CardPicture.KIND).find(name).map(JournalEntry::body)
                : Optional.empty();
    }

    public Set<String> pictureNames() {
        String query = "select id from entries where person = ? and kind = ?";
        return store.read(handle -> handle.select(query, journal.person().n(), CardPicture.KIND.word())
                .mapTo(String.class)
                .set());
    }

    /// The approximate sizes of the pictures that no card shows anymore, by name, oldest first.
    public Map<String, Long> unusedPictures() {
        String query = "select id, length(body) from entries where person = ? and kind = ? order by n";
        Map<String, Long> sizes = new LinkedHashMap<>();
        store.list(
                        query,
                        (row, _) -> Map.entry(row.getString(1), row.getLong(2) * 3 / 4),
                        journal.person().n(),
                        CardPicture.KIND.word())
                .forEach(picture -> sizes.merge(picture.getKey(), picture.getValue(), Long::sum));
        for (JournalEntry<CustomCard> card : cards.current()) {
            CardLinks.PICTURE
                    .matcher(card.body().question() + card.body().answer())
                    .results()
                    .forEach(name -> sizes.remove(name.group()));
        }
        return sizes;
    }

    /// Erases a picture. A tombstone would let the database and its exports grow without a limit.
    public void erasePicture(String name) {
        store.update(
                journal.person(),
                "delete from entries where person = ? and kind = ? and id = ?",
                journal.person().n(),
                CardPicture.KIND.word(),
                name);
    }

    /// The approximate size of all pictures, including those of removed cards.
    public long pictureBytes() {
        String query = "select coalesce(sum(length(body)), 0) from entries where person = ? and kind = ?";
        return store.number(query, journal.person().n(), CardPicture.KIND.word()) * 3 / 4;
    }
}
