package onsite.app.platform.store.erasure;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.platform.store.DraftKey;
import onsite.app.platform.store.EntryRow;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.JournalEntry;
import onsite.app.platform.store.LinkedKind;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.export.ImportLog;
import onsite.app.platform.store.export.MergeUndo;
import onsite.exercise.ExerciseId;
import onsite.exercise.text.HumanFormat;
import org.jspecify.annotations.Nullable;

/// Finds and names the [Erasable] things among some people's rows. Reads each kind of entry once, so make a new one
/// after a change.
final class ErasableFinder {
    private static final int NAME_MAX = 70;

    /// One version of a draft that has any text.
    record DraftText(String place, boolean isCode, long at) {}

    /// @param exercise its [ExerciseId#text]
    record Submitted(String id, String exercise, long at) {}

    private final Store store;
    private final Journal journal;
    private final String people;
    private final Map<String, Map<String, List<EntryRow>>> versions = new HashMap<>();
    private @Nullable RoundFamilies rounds;

    /// @param people an SQL list, such as `(1, 7)`: the journal's person, their [Trash], or both
    ErasableFinder(Store store, Journal journal, String people) {
        this.store = store;
        this.journal = journal;
        this.people = people;
    }

    Stream<Erasable> all(Erasable.Type type) {
        return switch (type) {
            case ROUND -> rounds().all();
            case CODE -> code();
            case CONVERSATION, NOTE, PREFERENCES, SIGNATURE, PLAN -> written(type, _ -> "");
            case LIST, EXERCISE -> written(type, text("/name"));
            case QUESTION, PROBLEM, DESIGN -> written(type, ErasableFinder::name);
            case DECK -> decks();
            case CARD -> cards();
            case STORY -> written(type, text("/title"));
            case WIN, COMMENT -> written(type, text("/text"));
            case APPLICATION -> applications();
            case OFFER, PAY -> written(type, text("/fields/company"));
            case NEGOTIATION -> written(type, text("/offer/company"));
            case DRAFT -> unsaved();
            case IMPORT ->
                journal.imports().undone().stream()
                        .map(each -> new Erasable(type, each.id(), each.titleWithSource(), true, each.at()));
        };
    }

    /// Every version of each entry of a kind, oldest first, by id.
    Map<String, List<EntryRow>> versions(String kind) {
        return versions.computeIfAbsent(
                kind,
                _ -> rows(List.of(kind)).stream()
                        .collect(Collectors.groupingBy(EntryRow::id, LinkedHashMap::new, Collectors.toList())));
    }

    private List<EntryRow> rows(List<String> kinds) {
        String query = "select kind, id, body, at from entries where person in " + people + " and kind in (<kinds>)"
                + MergeUndo.PORTABLE + "order by at, n";
        return store.read(handle -> handle.createQuery(query)
                .bind("person", journal.person().n())
                .bindList("kinds", kinds)
                .map((row, _) -> new EntryRow(row.getString(1), row.getString(2), row.getString(3), row.getLong(4)))
                .list());
    }

    RoundFamilies rounds() {
        if (rounds == null) {
            rounds = new RoundFamilies(
                    rows(RoundFamilies.KINDS.stream().map(LinkedKind::word).toList()));
        }
        return rounds;
    }

    /// Leaves out what an undo took back, which is listed as its import.
    private Stream<Erasable> written(Erasable.Type type, Function<EntryRow, String> name) {
        Set<Instant> undos = journal.imports().undoTimes();
        return versions(type.kind()).values().stream()
                .filter(rows -> rows.stream().anyMatch(row -> row.body() != null))
                .map(rows -> new Erasable(
                        type,
                        rows.getLast().id(),
                        HumanFormat.truncate(latest(rows, name), 2 * NAME_MAX),
                        rows.getLast().body() == null,
                        Instant.ofEpochMilli(rows.getLast().at())))
                .filter(thing -> !thing.deleted() || !undos.contains(thing.at()));
    }

    /// From the latest version that has it.
    private static String latest(List<EntryRow> rows, Function<EntryRow, String> name) {
        return rows.reversed().stream()
                .map(name)
                .filter(text -> !text.isEmpty())
                .findFirst()
                .orElse("");
    }

    static Function<EntryRow, String> text(String pointer) {
        return row -> row.json().at(pointer).asText("");
    }

    static String name(EntryRow row) {
        return row.record(Erasable.Named.class).map(Erasable.Named::name).orElse("");
    }

    /// The name of the deck that each card is in, by the card's id.
    Map<String, String> deckOfCards() {
        Map<String, String> decks = new HashMap<>();
        versions(Erasable.Type.CARD.kind())
                .forEach((id, rows) -> decks.put(
                        id, latest(rows, row -> CardLinks.deckName(row).orElse(""))));
        return decks;
    }

    private Stream<Erasable> decks() {
        Map<String, String> decks = deckOfCards();
        List<String> removed = journal.entries(LinkedKind.CARD_DECK.json()).current().stream()
                .map(JournalEntry::body)
                .filter(deck -> deck.path("status").asText().equals("removed"))
                .map(deck -> deck.path("name").asText())
                .toList();
        Map<String, List<Erasable>> cards = written(Erasable.Type.CARD, _ -> "")
                .collect(Collectors.groupingBy(card -> decks.getOrDefault(card.id(), "")));
        return cards.entrySet().stream().flatMap(deck -> {
            boolean isEmpty = deck.getValue().stream().allMatch(Erasable::deleted);
            var thing = new Erasable(
                    Erasable.Type.DECK,
                    CardLinks.deckId(deck.getKey()),
                    deck.getKey(),
                    isEmpty,
                    lastChange(deck.getValue()));
            return isEmpty && !removed.contains(deck.getKey()) ? Stream.empty() : Stream.of(thing);
        });
    }

    /// Leaves out those of a deleted deck.
    private Stream<Erasable> cards() {
        Map<String, String> decks = deckOfCards();
        Set<String> deleted =
                decks().filter(Erasable::deleted).map(Erasable::name).collect(Collectors.toSet());
        return written(Erasable.Type.CARD, text("/question")).filter(card -> !deleted.contains(decks.get(card.id())));
    }

    /// Each entry is one change. Undoing all of them deletes the application.
    private Stream<Erasable> applications() {
        return written(Erasable.Type.APPLICATION, text("/after/company"))
                .collect(Collectors.groupingBy(change -> LinkedKind.application(change.id())))
                .entrySet()
                .stream()
                .map(changes -> new Erasable(
                        Erasable.Type.APPLICATION,
                        changes.getKey(),
                        changes.getValue().getLast().name(),
                        changes.getValue().stream().allMatch(Erasable::deleted),
                        lastChange(changes.getValue())));
    }

    private static Instant lastChange(List<Erasable> things) {
        return things.stream().map(Erasable::at).max(Instant::compareTo).orElseThrow();
    }

    private Stream<Erasable> code() {
        Map<String, Long> changed = new HashMap<>();
        submissions().forEach(each -> changed.merge(each.exercise(), each.at(), Math::max));
        drafts().filter(DraftText::isCode).forEach(draft -> changed.merge(exercise(draft), draft.at(), Math::max));
        return unnamed(Erasable.Type.CODE, changed);
    }

    /// The [ExerciseId#text] of a draft of code.
    static String exercise(DraftText draft) {
        return draft.place().contains(":") ? draft.place() : ExerciseId.PROBLEM + ":" + draft.place();
    }

    private Stream<Erasable> unsaved() {
        return unnamed(
                Erasable.Type.DRAFT,
                drafts().filter(draft -> !draft.isCode())
                        .collect(Collectors.toMap(DraftText::place, DraftText::at, Math::max)));
    }

    private static Stream<Erasable> unnamed(Erasable.Type type, Map<String, Long> changed) {
        return changed.entrySet().stream()
                .map(each -> new Erasable(type, each.getKey(), "", false, Instant.ofEpochMilli(each.getValue())));
    }

    /// Without those of rounds and of undone imports.
    Stream<Submitted> submissions() {
        Set<String> ofRounds = rounds().submissions();
        String query = "select id, exercise, at from submissions s where person in " + people + ImportLog.NOT_RETRACTED;
        return store
                .read(handle -> handle.createQuery(query)
                        .bind("person", journal.person().n())
                        .map((row, _) -> new Submitted(row.getString(1), row.getString(2), row.getLong(3)))
                        .list())
                .stream()
                .filter(each -> !ofRounds.contains(each.id()));
    }

    /// Without those of rounds, applications and negotiations, which take their drafts with them.
    Stream<DraftText> drafts() {
        Set<String> owners = Stream.of(Erasable.Type.ROUND, Erasable.Type.APPLICATION, Erasable.Type.NEGOTIATION)
                .flatMap(this::all)
                .flatMap(thing -> Stream.concat(Stream.of(thing.id()), rounds().ids(thing.id())))
                .collect(Collectors.toSet());
        String query = "select place, language, at from drafts where person in " + people + " and source <> ''";
        return store
                .list(
                        query,
                        (row, _) -> new DraftText(
                                row.getString(1),
                                !row.getString(2).equals(DraftKey.OfText.LANGUAGE_ID),
                                row.getLong(3)))
                .stream()
                .filter(draft -> Erasure.randomIds(draft.place()).noneMatch(owners::contains));
    }

    /// Whether a round's first event asks this exercise.
    static boolean asks(JsonNode start, String exercise) {
        return start.at("/body/items")
                .valueStream()
                .anyMatch(item -> item.path("exercise").asText().equals(exercise));
    }
}
