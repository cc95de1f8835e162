package onsite.app.platform.practice;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import onsite.app.TestContent;
import onsite.app.platform.cards.CardStore;
import onsite.app.platform.cards.CustomCard;
import onsite.app.platform.cards.CustomCardDeck;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.registry.PracticeEntry;
import onsite.app.platform.registry.PracticeEntryLog;
import onsite.app.platform.store.Databases;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.Store;
import onsite.catalog.Decks;
import onsite.coach.memory.Rating;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.Slug;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// One server keeps its caches, while another one writes to the same database.
class ReviewQueueCacheTest {
    private static final Decks BUILT_IN = TestContent.all().decks();

    private final Random random = new Random(3);
    private Instant now = Instant.parse("2026-11-01T07:00:00Z");

    @Test
    void cachesFollowAnotherProcessAndTheClock(@TempDir Path home) {
        try (Store reader = Store.open(home.resolve("onsite.db"));
                Store writer = Store.open(home.resolve("onsite.db"))) {
            compare(reader, writer);
        }
    }

    @Tag("long")
    @Test
    void cachesFollowAnotherServerOnPostgreSql() {
        String url = Databases.newPostgreSql();
        try (Store reader = Store.open(url);
                Store writer = Store.open(url)) {
            compare(reader, writer);
        }
    }

    private void compare(Store reader, Store writer) {
        PracticeHistory cached = RandomPractice.history(reader);
        for (int step = 0; step < 80; step++) {
            change(writer.journal(), step);
            Decks decks = CustomCardDeck.with(BUILT_IN, reader.journal());
            Decks freshDecks = CustomCardDeck.with(BUILT_IN, writer.journal());
            PracticeHistory fresh = RandomPractice.history(writer);
            assertThat(cached.now()).isEqualTo(fresh.now());
            assertThat(DueCardQueue.of(cached.now(), decks, cached, now))
                    .isEqualTo(DueCardQueue.of(fresh.now(), freshDecks, fresh, now));
            assertThat(cached.cardCounts(cached.now(), decks)).isEqualTo(fresh.cardCounts(fresh.now(), freshDecks));
            assertThat(cards(cached.exercises())).isEqualTo(cards(fresh.exercises()));
        }
    }

    private static List<ExerciseInfo> cards(ExerciseRegistry exercises) {
        return exercises.cached("cards", _ -> exercises.all(ExerciseId.CARD).toList());
    }

    private void change(Journal journal, int step) {
        String id = "mine-" + random.nextInt(4);
        Rating rating = random.nextBoolean() ? Rating.AGAIN : Rating.GOOD;
        now = now.plusSeconds(1);
        switch (random.nextInt(13)) {
            case 0, 1 -> journal.entries(CustomCard.KIND).put(id, new CustomCard("Why " + step + "?", "Because."), now);
            case 2 -> journal.entries(CustomCard.KIND).remove(id, now);
            case 3 -> new CardStore(journal).setPaused(CustomCard.WRITTEN_DECK, random.nextBoolean(), now);
            case 4 ->
                new PracticeEntryLog(journal)
                        .lastCard()
                        .ifPresent(last -> new PracticeEntryLog(journal).takeBack(last, now));
            case 5 ->
                new PracticeEntryLog(journal)
                        .add(PracticeEntry.rated(ExerciseId.of("two-sum"), rating, Duration.ofMinutes(20), now));
            case 6, 7 -> now = now.plus(Duration.ofMinutes(11));
            case 8 -> now = now.plus(Duration.ofDays(1));
            case 9 -> now = now.minus(Duration.ofMinutes(11));
            default ->
                new PracticeEntryLog(journal)
                        .add(PracticeEntry.rated(ExerciseId.card(new Slug(id)), rating, Duration.ofSeconds(9), now));
        }
    }
}
