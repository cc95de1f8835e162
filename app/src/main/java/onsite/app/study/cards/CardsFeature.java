package onsite.app.study.cards;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.platform.cards.CustomCardDeck;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.Feature;
import onsite.app.platform.html.Tab;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.registry.ExercisesOfType;
import onsite.app.platform.registry.PracticeMenuPlacement;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.SingleEntryCache;
import onsite.app.platform.web.Routes;
import onsite.catalog.snapshot.LoadedContent;
import onsite.exercise.Card;
import onsite.exercise.Deck;
import onsite.exercise.Difficulty;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;

/// Registers flashcards as an exercise type.
public final class CardsFeature implements Feature {
    private static final Duration EXPECTED = Duration.ofMinutes(2);

    @Override
    public ExercisesOfType exercisesOfType(LoadedContent content, Journal journal) {
        List<ExerciseInfo> cards = content.decks().decks().values().stream()
                .flatMap(deck -> deck.cards().stream().map(card -> exercise(card, title(card), deck, card.topics())))
                .toList();
        var all = new SingleEntryCache<List<ExerciseInfo>>();
        return new ExercisesOfType(
                ExerciseId.CARD,
                "Cards",
                () -> all.of(
                        CustomCardDeck.active(journal),
                        decks -> Stream.concat(own(decks, all.previous().orElse(List.of())), cards.stream())
                                .toList()),
                PracticeMenuPlacement.of(
                                "Cards", 80, "/practice/card", "Review key facts just before you'd forget them.")
                        .linking(
                                new Tab("Write a card", CustomCardPages.PATH),
                                new Tab("Your decks", CardDeckPages.PATH)));
    }

    /// @param previous the cards before the last change. A title is slow to render, so theirs are reused
    private static Stream<ExerciseInfo> own(List<Deck> decks, List<ExerciseInfo> previous) {
        Map<String, String> titles = new HashMap<>();
        previous.stream().filter(ExerciseRegistry::isOwnCard).forEach(card -> titles.put(card.text(), card.name()));
        List<ExerciseInfo> own = new ArrayList<>();
        for (Deck deck : decks) {
            for (Card card : deck.cards()) {
                String title = titles.computeIfAbsent(card.question(), CustomCardPages::title);
                own.add(exercise(card, title, deck, List.of()));
            }
        }
        return own.stream();
    }

    @Override
    public Routes pages(AppContext app) {
        return routes -> {
            new CardReviewPages(app).addTo(routes);
            new CardDeckPages(app).addTo(routes);
            new CustomCardPages(app).addTo(routes);
        };
    }

    private static ExerciseInfo exercise(Card card, String title, Deck deck, List<String> topics) {
        return new ExerciseInfo(
                ExerciseId.card(card.id()),
                title,
                List.of(),
                Difficulty.EASY,
                deck.name(),
                topics,
                deck.rounds().stream().sorted().toList(),
                EXPECTED,
                Optional.empty(),
                card.question());
    }

    private static String title(Card card) {
        return card.question()
                .replaceFirst("^```.*\n", "")
                .lines()
                .takeWhile(line -> !line.isBlank() && !line.startsWith("```"))
                .collect(Collectors.joining(" "))
                .replace("`", "");
    }
}
