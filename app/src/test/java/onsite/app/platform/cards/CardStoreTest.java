package onsite.app.platform.cards;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import onsite.app.platform.store.Databases;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.JournalEntries;
import onsite.app.platform.store.JournalEntry;
import onsite.app.platform.store.Store;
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
            JournalEntries<CustomCard> cards = journal.entries(CustomCard.KIND);
            journal.entries(CardPicture.KIND).addMissing(Map.of(name, CardPicture.of(content)), Instant.EPOCH);
            cards.put("imported", new CustomCard("Why?", "So.", Optional.of("Sorts")), Instant.EPOCH);
            cards.put("written", new CustomCard("How?", "So."), Instant.EPOCH);

            new CardStore(journal).remove("Sorts", Instant.EPOCH);
            assertThat(cards.current()).extracting(JournalEntry::id).containsExactly("written");

            new CardStore(journal).restore("Sorts", Instant.EPOCH);
            assertThat(cards.current()).hasSize(2);
            assertThat(new CardStore(journal).picture(name)).contains(CardPicture.of(content));
            assertThat(new CardStore(journal).pictureNames()).containsExactly(name);
            assertThat(new CardStore(journal).pictureBytes()).isPositive();
        }
    }
}
