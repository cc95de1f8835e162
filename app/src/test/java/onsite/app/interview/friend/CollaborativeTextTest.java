package onsite.app.interview.friend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Random;
import java.util.stream.IntStream;
import onsite.app.career.applications.ApplicationEntries;
import onsite.app.interview.friend.CollaborativeText.Edit;
import onsite.app.interview.friend.TextChangeSetTest.Made;
import onsite.app.platform.store.Databases;
import onsite.app.platform.store.GroupScope;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.JournalEntryKind;
import onsite.app.platform.store.OnBothDatabases;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.store.SessionId;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.erasure.PersonEraser;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CollaborativeTextTest {
    private static final SessionId ROUND = SessionId.next(new Random(1));
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

    @TempDir
    private Path folder;

    private static CollaborativeText text(Store store) {
        new RoundInviteLinkStore(store).add(ROUND, PersonId.LOCAL, "Ines", true, "{}", "go", NOW);
        return new CollaborativeText(store, ROUND, "go");
    }

    private static Edit edit(String json) {
        return new Edit("e", "candidate", TextChangeSet.read(json));
    }

    @OnBothDatabases
    void everyCharacterComesBackAndARetryAddsNothing(Databases database) {
        try (Store store = database.open(folder, "texts")) {
            CollaborativeText shared = text(store);
            var random = new Random(7);
            String text = "";
            for (int n = 0; n < 40; n++) {
                Made made = Made.in(text, random);
                var edit = new Edit("e" + n, "candidate", TextChangeSet.of(made.json()));
                assertThat(shared.add(n, edit)).isTrue();
                assertThat(shared.add(n, edit)).isFalse();
                text = made.result();
                assertThat(shared.now()).isEqualTo(text);
            }
            assertThat(shared.since(38)).extracting(Edit::id).containsExactly("e38", "e39");
        }
    }

    @OnBothDatabases
    void oneEditGetsANumberAndOnlyIfItFits(Databases database) {
        try (Store store = database.open(folder, "race")) {
            CollaborativeText shared = text(store);
            shared.startWith("ab");
            shared.startWith("something else");

            assertThat(IntStream.range(0, 8).parallel().filter(_ -> shared.add(1, edit("[2, [0, \"c\"]]"))))
                    .hasSize(1);
            assertThatIllegalArgumentException().isThrownBy(() -> shared.add(2, edit("[4]")));
            assertThatIllegalArgumentException().isThrownBy(() -> shared.add(3, edit("[3]")));
            assertThat(shared.now()).isEqualTo("abc");
        }
    }

    @OnBothDatabases
    void anOldLinkGoesWithItsTextsAndItsGuestsJournal(Databases database) {
        try (Store store = database.open(folder, "old")) {
            CollaborativeText shared = text(store);
            shared.startWith("code");
            var links = new RoundInviteLinkStore(store);
            Journal guest = store.journal(links.find(ROUND).orElseThrow().candidate());
            guest.entries(ApplicationEntries.WIN).put(new JournalEntryKind.Text("theirs"), NOW);
            store.journal().entries(ApplicationEntries.WIN).put(new JournalEntryKind.Text("mine"), NOW);
            var random = new Random(2);

            Instant last = NOW.plus(Duration.ofDays(31));
            links.add(SessionId.next(random), PersonId.LOCAL, "Ines", false, "{}", "go", last);
            assertThat(shared.now()).isEqualTo("code");

            Instant later = last.plusSeconds(1);
            links.add(SessionId.next(random), PersonId.LOCAL, "Ines", false, "{}", "go", later);
            assertThat(links.find(ROUND)).isEmpty();
            assertThat(shared.now()).isEmpty();
            assertThat(guest.entries(ApplicationEntries.WIN).only()).isEmpty();

            new PersonEraser(store).deleteSharedRounds("host = ?", PersonId.LOCAL.n());
            assertThat(links.of(PersonId.LOCAL, 10)).isEmpty();
            assertThat(store.journal().entries(ApplicationEntries.WIN).only()).isPresent();
        }
    }

    @Test
    void tinyEditsFillATextToo() {
        try (Store store = Databases.SQLITE.open(folder, "full")) {
            CollaborativeText shared = text(store);
            shared.startWith("a");
            store.write(
                    GroupScope.EVERYTHING,
                    handle -> handle.execute("update round_edits set total = ?", (8 << 20) - 200));

            assertThat(shared.add(1, edit("[1]"))).isTrue();
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> shared.add(2, edit("[1]")))
                    .withMessageContaining("too many edits");
        }
    }
}
