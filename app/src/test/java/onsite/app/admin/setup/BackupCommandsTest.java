package onsite.app.admin.setup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.Ran;
import onsite.app.TestContent;
import onsite.app.career.applications.ApplicationEntries;
import onsite.app.platform.cards.CardDeckState;
import onsite.app.platform.cards.CardStore;
import onsite.app.platform.cards.CustomCard;
import onsite.app.platform.schedule.ApplicationStore;
import onsite.app.platform.store.DataFolder;
import onsite.app.platform.store.JournalEntries;
import onsite.app.platform.store.JournalEntry;
import onsite.app.platform.store.JournalEntryKind;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.SubmissionId;
import onsite.career.application.Application;
import onsite.career.application.TrackedApplication;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class BackupCommandsTest {
    private static final Instant NOON = Instant.parse("2026-03-02T12:00:00Z");

    @TempDir
    private Path folder;

    private Path database() {
        return folder.resolve(".onsite/onsite.db");
    }

    private Ran run(String... words) {
        return Ran.of(
                Map.of(), folder, TestContent.FEW, Clock.fixed(NOON.plusSeconds(60), ZoneOffset.UTC), _ -> 0, words);
    }

    private Store open(String... wins) {
        Store store = Store.open(DataFolder.open(Map.of(), folder).database());
        for (String id : wins) {
            store.journal().entries(ApplicationEntries.WIN).put(id, new JournalEntryKind.Text("won " + id), NOON);
        }
        return store;
    }

    private static List<String> wins(Store store) {
        return store.journal().entries(ApplicationEntries.WIN).current().stream()
                .map(entry -> entry.body().text())
                .toList();
    }

    @Test
    void aRestoreBesideAnOpenStoreBringsBackWhatWasDeletedAndKeepsLaterWork() {
        try (Store store = open("a", "b")) {
            assertThat(run("backup").out()).startsWith("Wrote");
            JournalEntries<JournalEntryKind.Text> wins = store.journal().entries(ApplicationEntries.WIN);
            wins.remove("a", NOON);
            wins.put("b", new JournalEntryKind.Text("edited"), NOON);
            wins.put("c", new JournalEntryKind.Text("new"), NOON);
            assertThat(wins(store)).containsExactly("edited", "new");

            assertThat(run("restore").out()).startsWith("Restored 1 item that you had deleted");

            assertThat(wins(store)).containsExactly("won a", "edited", "new");
            assertThat(run("restore").out()).contains("is already here");
            assertThat(run("backup", "--list").out()).contains("manual-").hasLineCount(1);
        }
    }

    @Test
    void aRemovedApplicationComesBackButAnUndoneChangeDoesnt() {
        var removed = new SubmissionId("0".repeat(26));
        var corrected = new SubmissionId("1".repeat(26));
        Instant later = NOON.plusSeconds(1);
        try (Store store = open()) {
            ApplicationStore applications = new ApplicationStore(store.journal());
            applications.add(removed, Application.to("Stripe", "SRE"), Optional.empty(), NOON);
            applications.add(corrected, Application.to("Acme", "SRE"), Optional.empty(), NOON);
            applications.add(corrected, Application.to("Acme", "a mistake"), Optional.empty(), later);
            run("backup");
            applications.undo(removed, NOON, later);
            applications.undo(corrected, later, later);

            assertThat(run("restore").out()).startsWith("Restored 1 item that you had deleted");

            assertThat(applications.all(ZoneOffset.UTC))
                    .extracting(TrackedApplication::now)
                    .containsExactlyInAnyOrder(Application.to("Stripe", "SRE"), Application.to("Acme", "SRE"));
            assertThat(run("restore").out()).contains("is already here");
        }
    }

    @Test
    void removedCardsAndDecksComeBack() {
        try (Store store = open()) {
            JournalEntries<CustomCard> cards = store.journal().entries(CustomCard.KIND);
            cards.put("a", new CustomCard("What is a quorum?", "A majority."), NOON);
            cards.put("b", new CustomCard("What is a lease?", "A lock that expires.", Optional.of("Locks")), NOON);
            run("backup");
            cards.remove("a", NOON);
            new CardStore(store.journal()).remove("Locks", NOON);

            assertThat(run("restore").out())
                    .startsWith("Restored 2 items that you had deleted")
                    .hasLineCount(1);

            assertThat(cards.current()).extracting(JournalEntry::id).containsExactly("a", "b");
            assertThat(new CardStore(store.journal()).decks(CardDeckState.Status.REMOVED))
                    .isEmpty();
        }
    }

    @Test
    void aDamagedDatabaseIsExportedAndThenRestored() throws IOException {
        open("early").close();
        run("backup");
        open("late").close();
        Path file = database();
        byte[] bytes = Files.readAllBytes(file);
        Arrays.fill(bytes, 0, 4096, (byte) 7);
        Files.write(file, bytes);

        Ran.assertRefused(run("backup"), "Run ./onsite recover");
        Ran export = run("export", "-");
        assertThat(export.out()).contains("won early", "won late");
        assertThat(export.err()).contains("is damaged. Rescued 2 records");
        assertThat(file).hasBinaryContent(bytes);

        assertThat(run("restore").out()).contains("Rescued 2 records", "damaged-");
        assertThat(run("recover").out()).contains("isn't damaged");
        try (Store store = open()) {
            assertThat(wins(store)).containsExactly("won early", "won late");
        }
    }

    @Test
    void aDatabaseThatIsDestroyedAltogetherIsRestored() throws IOException {
        open("early").close();
        run("backup");
        Files.writeString(database(), "junk".repeat(5_000));

        assertThat(run("restore").out()).contains("Restored 1 missing record");
        try (Store store = open()) {
            assertThat(wins(store)).containsExactly("won early");
        }
    }

    @Test
    void badInputGetsOneSentence() throws IOException {
        open("a").close();
        String notes =
                Files.writeString(folder.resolve("notes"), "notes".repeat(999)).toString();

        Ran.assertRefused(run("restore"), "There is no backup in");
        Ran.assertRefused(run("restore", "nothing.db"), "There is no file nothing.db");
        Ran.assertRefused(run("restore", "all.json"), "Use ./onsite import");
        Ran.assertRefused(run("restore", notes), "isn't an Onsite database");
        Ran.assertRefused(run("backup", database().toString()), "already exists");
        Ran.assertRefused(run("backup", folder + "/no/such.db"), "doesn't exist");
    }
}
