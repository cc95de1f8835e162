package onsite.app.study.anki;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.platform.cards.CardAllowance;
import onsite.app.platform.cards.CardDeckState;
import onsite.app.platform.cards.CardMarkup;
import onsite.app.platform.cards.CardPicture;
import onsite.app.platform.cards.CardStore;
import onsite.app.platform.cards.CustomCard;
import onsite.app.platform.store.Journal;
import onsite.exercise.text.HumanFormat;

/// The cards and pictures of a file that are new to one person, and what's lost on the way.
final class CardImportPlan {
    /// The most skipped cards to name for one reason.
    private static final int NAMED_MAX = 5;

    /// Everything in which two releases' Markdown for the same HTML can differ.
    private static final Pattern MARKUP = Pattern.compile(
            "\\(media left out\\)|!\\[[^\\]\\[]*\\]|\\((?:http|mailto|onsite-)[^()]*\\)|```\\w*|<br>|crossed out:|\\[/?latex|\\[/\\$"
                    + "|\\d++\\\\?\\.(?!\\d)|[-\\\\`*_|#$()\\[\\]>~^“”\\h\\v]");

    record Skip(String question, String reason) {
        static Skip of(String markdown, String reason) {
            return new Skip(CardMarkup.line(markdown, 50), reason);
        }

        private String sentence() {
            return "Skipped " + (question.isEmpty() ? "a card" : '"' + question + '"') + ": " + reason + ".";
        }
    }

    private final Map<String, CustomCard> cards = new LinkedHashMap<>();
    private final Map<String, CardPicture> pictures = new LinkedHashMap<>();
    private final Map<CardLoss, Integer> losses = new EnumMap<>(CardLoss.class);
    private final Set<String> removedDecks = new TreeSet<>();
    private final List<Skip> skipped;
    private final Map<String, CardPicture> offered;
    private final Set<String> stored;
    private final CardAllowance allowance;

    /// The sizes of the stored pictures that no card needs. They stay until new ones need their room.
    private final Map<String, Long> unused;

    private final List<String> evicted = new ArrayList<>();
    private long bytesLeft;

    CardImportPlan(Journal journal, List<ImportedCard> read, Map<String, CardPicture> offered, List<Skip> skipped) {
        this.skipped = new ArrayList<>(skipped);
        this.offered = offered;
        this.stored = new CardStore(journal).pictureNames();
        this.allowance = new CardStore(journal).allowance();
        this.unused = new CardStore(journal).unusedPictures();
        this.bytesLeft = CardPicture.TOTAL_BYTES_MAX - new CardStore(journal).pictureBytes() + unusedBytes();
        Map<String, CustomCard> originals = new CardStore(journal).originals();
        Set<String> byWords = originals.values().stream()
                .flatMap(card -> card.words().stream())
                .collect(Collectors.toSet());
        Set<String> removed = Set.copyOf(new CardStore(journal).decks(CardDeckState.Status.REMOVED));
        Set<List<String>> there = new HashSet<>();
        journal.entries(CustomCard.KIND).current().forEach(entry -> there.add(sides(entry.body())));
        for (ImportedCard each : read) {
            boolean isKnown = !each.hasGuid() && !byWords.isEmpty() && byWords.contains(words(each.card()));
            boolean isNewText = there.add(sides(each.card()));
            if (isKnown || originals.containsKey(each.id()) || cards.containsKey(each.id())) {
                each.card().deck().filter(removed::contains).ifPresent(removedDecks::add);
            } else if (isNewText) {
                add(each);
            }
        }
        if (!pictures.isEmpty()) {
            evictUnused();
        }
    }

    private long unusedBytes() {
        return unused.values().stream().mapToLong(Long::longValue).sum();
    }

    private void evictUnused() {
        long excess = unusedBytes() - bytesLeft;
        for (Map.Entry<String, Long> picture : unused.entrySet()) {
            if (excess > 0) {
                evicted.add(picture.getKey());
                excess -= picture.getValue();
            }
        }
    }

    /// Ignores the kind of line break, in which a deck's package and its text export differ.
    private static List<String> sides(CustomCard card) {
        return Stream.of(card.question(), card.answer())
                .map(side -> side.replace("  \n", "\n\n"))
                .toList();
    }

    private static String words(CustomCard card) {
        return MARKUP.matcher(card.question() + "\u001f" + card.answer()).replaceAll("");
    }

    private void add(ImportedCard read) {
        if (!allowance.take(read.card())) {
            skipped.add(Skip.of(read.card().question(), "it's beyond " + CardAllowance.LIMIT));
            return;
        }
        Set<CardLoss> lost = new HashSet<>(read.losses());
        String question = withPicturesThatFit(read.card().question(), lost);
        String answer = withPicturesThatFit(read.card().answer(), lost);
        if (CardSide.isEmpty(question) || CardSide.isEmpty(answer)) {
            skipped.add(Skip.of(question, "it needs " + CardLoss.NO_ROOM.words()));
            return;
        }
        cards.put(read.id(), new CustomCard(question, answer, read.card().deck()));
        lost.forEach(loss -> losses.merge(loss, 1, Integer::sum));
    }

    private String withPicturesThatFit(String markdown, Set<CardLoss> lost) {
        return CardMarkup.PICTURE.matcher(markdown).replaceAll(match -> {
            String name = match.group(1);
            CardPicture picture = offered.get(name);
            boolean isCounted = pictures.containsKey(name) || (stored.contains(name) && !unused.containsKey(name));
            if (picture != null && !isCounted) {
                int bytes = picture.content().length;
                if (bytes > bytesLeft) {
                    lost.add(CardLoss.NO_ROOM);
                    return CardSide.LEFT_OUT;
                }
                bytesLeft -= bytes;
                pictures.put(name, picture);
                unused.remove(name);
            }
            return "$0";
        });
    }

    /// By id, in the order of the file.
    Map<String, CustomCard> cards() {
        return cards;
    }

    Map<String, CardPicture> pictures() {
        return pictures;
    }

    /// The names of the unused pictures that must make room.
    List<String> evicted() {
        return evicted;
    }

    int skipped() {
        return skipped.size();
    }

    List<String> losses() {
        List<String> sentences = new ArrayList<>();
        losses.forEach((loss, count) ->
                sentences.add(HumanFormat.count(count, "card has", "cards have") + " " + loss.words() + "."));
        Map<String, List<Skip>> byReason =
                skipped.stream().collect(Collectors.groupingBy(Skip::reason, LinkedHashMap::new, Collectors.toList()));
        for (List<Skip> alike : byReason.values()) {
            List<String> named = alike.stream()
                    .map(Skip::sentence)
                    .distinct()
                    .limit(NAMED_MAX)
                    .toList();
            sentences.addAll(named);
            if (alike.size() > named.size()) {
                sentences.add("Skipped " + (alike.size() - named.size()) + " more for the same reason.");
            }
        }
        if (!evicted.isEmpty()) {
            sentences.add("To stay within 50 MB, this import erases " + HumanFormat.count(evicted.size(), "picture")
                    + " of cards that you removed.");
        }
        removedDecks.forEach(deck ->
                sentences.add("You removed the deck \"" + deck + "\". You can restore it under Cards, Your decks."));
        return sentences;
    }
}
