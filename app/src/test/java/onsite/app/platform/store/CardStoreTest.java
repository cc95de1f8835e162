package onsite.app.platform.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("slow")
class CardStoreTest {
    @ParameterizedTest
    @MethodSource("onsite.app.platform.store.Databases#chosen")
    void aRemovedDeckComesBackWithItsPictures(Databases database, @TempDir Path folder) {
        byte[] content = "GIF89a".getBytes(StandardCharsets.UTF_8);
        String name = CardPicture.nameOf(content).orElseThrow();
        try (Store store = database.open(folder, "cards")) {
            Journal journal = store.journal();
            JournalEntries<CustomCard> cards = journal.entries(JournalEntryKind.OWN_CARD);
            journal.entries(JournalEntryKind.CARD_PICTURE)
                    .addMissing(Map.of(name, CardPicture.of(content)), Instant.EPOCH);
            cards.put("imported", new CustomCard("Why?", "So.", Optional.of("Sorts")), Instant.EPOCH);
            cards.put("written", new CustomCard("How?", "So."), Instant.EPOCH);

            journal.cards().remove("Sorts", Instant.EPOCH);
            assertThat(cards.current()).extracting(JournalEntry::id).containsExactly("written");

            journal.cards().restore("Sorts", Instant.EPOCH);
            assertThat(cards.current()).hasSize(2);
            assertThat(journal.cards().picture(name)).contains(CardPicture.of(content));
            assertThat(journal.cards().pictureNames()).containsExactly(name);
            assertThat(journal.cards().pictureBytes()).isPositive();
        }
    }
}
