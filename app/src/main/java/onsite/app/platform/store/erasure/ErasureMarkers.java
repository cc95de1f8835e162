package onsite.app.platform.store.erasure;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.platform.store.DraftKey;
import onsite.app.platform.store.EntryRow;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.LinkedKind;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.erasure.ErasableFinder.DraftText;
import onsite.exercise.ExerciseId;

/// Decides what belongs to an [Erasable] thing, and describes it as an [Erasure] marker. [ImportLeftovers] does that
/// for an import.
final class ErasureMarkers {
    private final Store store;
    private final String people;
    private final ErasableFinder finder;

    /// @param people see [ErasableFinder]
    ErasureMarkers(Store store, Journal journal, String people) {
        this.store = store;
        this.people = people;
        this.finder = new ErasableFinder(store, journal, people);
    }

    /// Covers the thing alone, which is what moves to the Trash.
    EntryRow itself(Erasable thing, Instant now) {
        return marker(thing, parts(thing), now);
    }

    /// Also covers the copies of its text elsewhere.
    EntryRow withCopies(Erasable thing, Instant now) {
        return marker(thing, Stream.concat(parts(thing), copies(thing)), now);
    }

    /// It's as late as what it covers, even if the clock was set back.
    private EntryRow marker(Erasable thing, Stream<String> fingerprints, Instant now) {
        long latest = Math.max(now.toEpochMilli(), thing.at().toEpochMilli());
        var erasure = new Erasure(new ArrayList<>(fingerprints.collect(Collectors.toCollection(TreeSet::new))), 0);
        return new EntryRow(
                Erasure.KIND.word(), Erasure.id(thing.type().kind(), thing.id()), Erasure.KIND.write(erasure), latest);
    }

    /// Beyond the entries with the thing's own kind and id, and the draft of its form.
    private Stream<String> parts(Erasable thing) {
        String id = thing.id();
        return switch (thing.type()) {
            case ROUND -> finder.rounds().ids(id).map(Erasure::fingerprint);
            case CODE ->
                Stream.concat(
                        finder.submissions()
                                .filter(each -> each.exercise().equals(id))
                                .map(each -> Erasure.fingerprint(each.id())),
                        finder.drafts()
                                .filter(draft -> draft.isCode()
                                        && ErasableFinder.exercise(draft).equals(id))
                                .map(DraftText::place)
                                .map(Erasure::draftFingerprint));
            case DRAFT -> Stream.of(Erasure.draftFingerprint(id));
            case CARD -> cards(Set.of(id));
            case DECK ->
                cards(finder.deckOfCards().entrySet().stream()
                        .filter(card -> card.getValue().equals(thing.name()))
                        .map(Map.Entry::getKey)
                        .collect(Collectors.toSet()));
            case EXERCISE -> practice(Set.of(ExerciseId.OWN + ":" + id));
            case STORY, APPLICATION, OFFER, NEGOTIATION -> Erasure.randomIds(id).map(Erasure::fingerprint);
            case CONVERSATION,
                    NOTE,
                    COMMENT,
                    LIST,
                    QUESTION,
                    PROBLEM,
                    DESIGN,
                    WIN,
                    PAY,
                    PREFERENCES,
                    SIGNATURE,
                    PLAN,
                    IMPORT -> Stream.empty();
        };
    }

    /// Lists single rows, because the same file gives the same ids when it's imported again. Pictures and decks stay
    /// while any version of another card needs them.
    private Stream<String> cards(Set<String> ids) {
        Map<Boolean, List<EntryRow>> cards =
                all(LinkedKind.OWN_CARD).collect(Collectors.partitioningBy(row -> ids.contains(row.id())));
        List<EntryRow> going = cards.getOrDefault(true, List.of());
        Set<String> released = ImportLeftovers.picturesAndDecks(going);
        released.removeAll(ImportLeftovers.picturesAndDecks(cards.getOrDefault(false, List.of())));
        List<EntryRow> shared = store.list(
                "select kind, id, at from entries where person in " + people + " and kind in (?, ?)",
                (row, _) -> new EntryRow(row.getString(1), row.getString(2), null, row.getLong(3)),
                LinkedKind.CARD_PICTURE.word(),
                LinkedKind.CARD_DECK.word());
        Stream<String> rows = Stream.concat(going.stream(), shared.stream().filter(row -> released.contains(row.id())))
                .map(Erasure::fingerprint);
        return Stream.concat(
                rows,
                practice(ids.stream().map(id -> ExerciseId.CARD + ":" + id).collect(Collectors.toSet())));
    }

    private Stream<String> practice(Set<String> exercises) {
        return all(LinkedKind.DONE)
                .filter(row -> exercises.contains(row.id().split("[@#]", 2)[0]))
                .map(Erasure::fingerprint);
    }

    private Stream<String> copies(Erasable thing) {
        String id = thing.id();
        Stream<String> elsewhere = switch (thing.type()) {
            case QUESTION -> storiesAbout(id);
            case DESIGN ->
                finder.rounds()
                        .startingWith(start -> ErasableFinder.asks(start, "design:" + id)
                                || start.at("/design").asText().equals(id))
                        .flatMap(finder.rounds()::ids)
                        .map(Erasure::fingerprint);
            case OFFER -> negotiationOf(id);
            case APPLICATION -> {
                Set<String> companies = companies(id);
                yield titles(LinkedKind.DAY, step -> containsAny(step.path("title"), companies));
            }
            default -> Stream.empty();
        };
        if (id.isEmpty()
                || !Set.of(Erasable.Type.STORY, Erasable.Type.APPLICATION, Erasable.Type.EXERCISE, Erasable.Type.LIST)
                        .contains(thing.type())) {
            return elsewhere;
        }
        return Stream.concat(
                elsewhere, titles(LinkedKind.DAY, step -> step.toString().contains(id)));
    }

    /// A story that was saved from a round has its question as the title.
    private Stream<String> storiesAbout(String question) {
        Set<String> names = texts(
                finder.versions(Erasable.Type.QUESTION.kind()).getOrDefault(question, List.of()), ErasableFinder::name);
        Stream<String> drafts = all(LinkedKind.STORY)
                .filter(row -> containsAny(row.json().path("title"), names))
                .map(row -> DraftKey.OfText.form(Erasable.Type.STORY.draft("")).place() + row.id())
                .map(Erasure::draftFingerprint);
        return Stream.concat(
                drafts,
                ErasureRedactor.TITLED.stream()
                        .flatMap(kind -> titles(kind, parent -> containsAny(parent.path("title"), names))));
    }

    /// A counteroffer and a practice call have the numbers of the offer. A call may use them as its competing offer.
    private Stream<String> negotiationOf(String offer) {
        Set<String> companies = texts(
                finder.versions(Erasable.Type.OFFER.kind()).getOrDefault(offer, List.of()),
                ErasableFinder.text("/fields/company"));
        Stream<String> calls = all(LinkedKind.NEGOTIATION)
                .filter(row -> Stream.of("/offer/company", "/offer/rival")
                        .anyMatch(field -> companies.contains(
                                lowerCase(row.json().at(field).asText()))))
                .map(row -> Erasure.fingerprint(row.id()));
        Stream<String> letters = companies.stream()
                .map(company -> DraftKey.OfText.form(DraftKey.OfText.counteroffer(company))
                        .place())
                .map(Erasure::draftFingerprint);
        return Stream.concat(calls, letters);
    }

    private Set<String> companies(String application) {
        return texts(
                all(LinkedKind.APPLICATION)
                        .filter(row -> LinkedKind.application(row.id()).equals(application))
                        .toList(),
                ErasableFinder.text("/after/company"));
    }

    private Stream<String> titles(LinkedKind kind, Predicate<JsonNode> isCopy) {
        return all(kind)
                .flatMap(row -> ErasureRedactor.titled(row.json()).entrySet().stream()
                        .filter(parent -> isCopy.test(parent.getValue()))
                        .map(parent -> Erasure.titleFingerprint(row, parent.getKey())));
    }

    private Stream<EntryRow> all(LinkedKind kind) {
        return finder.versions(kind.word()).values().stream().flatMap(List::stream);
    }

    /// In lowercase.
    private static Set<String> texts(Collection<EntryRow> rows, Function<EntryRow, String> text) {
        Set<String> texts = new HashSet<>();
        rows.forEach(row -> texts.add(lowerCase(text.apply(row))));
        texts.remove("");
        return texts;
    }

    private static boolean containsAny(JsonNode text, Set<String> parts) {
        return parts.stream().anyMatch(lowerCase(text.asText())::contains);
    }

    private static String lowerCase(String text) {
        return text.toLowerCase(Locale.ROOT);
    }
}
