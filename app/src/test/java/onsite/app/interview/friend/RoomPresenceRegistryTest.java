package onsite.app.interview.friend;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import onsite.app.interview.friend.RoomPresenceRegistry.Side;
import onsite.app.platform.store.SessionId;
import onsite.app.platform.store.Store;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class RoomPresenceRegistryTest {
    private static final SessionId ROUND = SessionId.next(new Random(1));
    private static final SessionId OTHER = SessionId.next(new Random(2));
    private static final String PRESENT = "{\"type\":\"presence\",\"there\":true}";
    private static final String ABSENT = "{\"type\":\"presence\",\"there\":false}";

    @TempDir
    private static Path folder;

    private static Store store;

    private RoomPresenceRegistry rooms;
    private RoomPresenceRegistry otherServer;
    private final List<String> candidate = new ArrayList<>();
    private final List<String> interviewer = new ArrayList<>();

    @BeforeAll
    static void open() {
        store = Store.open(folder.resolve("onsite.db"));
    }

    @AfterAll
    static void closeStore() {
        store.close();
    }

    @BeforeEach
    void start() {
        rooms = new RoomPresenceRegistry(store.signals());
        otherServer = new RoomPresenceRegistry(store.signals());
    }

    @AfterEach
    void close() {
        rooms.close();
        otherServer.close();
    }

    @Test
    void peopleOnDifferentServersHearEachOther() {
        rooms.join(ROUND, Side.CANDIDATE, 1, candidate::add);
        otherServer.join(ROUND, Side.INTERVIEWER, 2, interviewer::add);
        assertThat(candidate).containsExactly(ABSENT, PRESENT);
        assertThat(interviewer).containsExactly(PRESENT);

        otherServer.changed(ROUND);
        assertThat(candidate).containsExactly(ABSENT, PRESENT, RoomPresenceRegistry.CHANGED);

        otherServer.leave(ROUND, 2);
        assertThat(candidate).endsWith(ABSENT);
    }

    @Test
    @Timeout(60)
    void aConnectionThatClosesDuringABroadcastLeavesOutsideTheLock() throws Exception {
        Consumer<String> breaking = message -> {
            if (message.equals(RoomPresenceRegistry.CHANGED)) {
                rooms.leave(ROUND, 1);
            }
        };
        rooms.join(ROUND, Side.CANDIDATE, 1, breaking);
        var announcedUnderLock = new CompletableFuture<Boolean>();
        Consumer<String> watching = message -> {
            if (message.equals(ABSENT)) {
                announcedUnderLock.complete(Thread.holdsLock(rooms));
            }
        };
        otherServer.join(ROUND, Side.INTERVIEWER, 2, watching);

        rooms.changed(ROUND);

        assertThat(announcedUnderLock.get()).isFalse();
        assertThat(rooms.has(ROUND, Side.CANDIDATE)).isFalse();
    }

    @Test
    void thePeopleOfADeadServerSoonCountAsAway() {
        rooms.join(ROUND, Side.CANDIDATE, 1, candidate::add);
        otherServer.join(ROUND, Side.INTERVIEWER, 2, interviewer::add);
        for (int i = 0; i < 2 * RoomEventRelay.BEATS_MISSED_MAX; i++) {
            otherServer.others().beat();
            rooms.others().beat();
        }
        assertThat(candidate).containsExactly(ABSENT, PRESENT);

        otherServer.close();
        for (int i = 0; i <= RoomEventRelay.BEATS_MISSED_MAX; i++) {
            rooms.others().beat();
        }
        assertThat(candidate).containsExactly(ABSENT, PRESENT, ABSENT);
    }

    @Test
    void eachHearsThatTheOtherIsThere() {
        rooms.join(ROUND, Side.CANDIDATE, 1, candidate::add);
        assertThat(candidate).containsExactly(ABSENT);
        rooms.join(ROUND, Side.INTERVIEWER, 2, interviewer::add);
        assertThat(candidate).containsExactly(ABSENT, PRESENT);
        assertThat(interviewer).containsExactly(PRESENT);
        rooms.leave(ROUND, 2);
        assertThat(candidate).endsWith(ABSENT);
        assertThat(rooms.has(ROUND, Side.INTERVIEWER)).isFalse();
    }

    @Test
    void aChangeIsOnlyAnnouncedInItsOwnRound() {
        List<String> elsewhere = new ArrayList<>();
        rooms.join(ROUND, Side.CANDIDATE, 1, candidate::add);
        rooms.join(ROUND, Side.INTERVIEWER, 2, interviewer::add);
        rooms.join(OTHER, Side.INTERVIEWER, 3, elsewhere::add);

        rooms.changed(ROUND);

        assertThat(interviewer).endsWith(RoomPresenceRegistry.CHANGED);
        assertThat(elsewhere).doesNotContain(RoomPresenceRegistry.CHANGED);
    }

    @Test
    void aBrokenLineKeepsNobodyFromHearing() {
        rooms.join(ROUND, Side.INTERVIEWER, 1, text -> {
            throw new IllegalStateException("gone");
        });
        rooms.join(ROUND, Side.INTERVIEWER, 2, interviewer::add);
        rooms.changed(ROUND);
        assertThat(interviewer).endsWith("{\"type\":\"changed\"}");
    }

    @Test
    void noSignalGivesTheLinkAway() {
        List<String> overheard = new ArrayList<>();
        try (var _ = store.signals().listen("rooms", overheard::add, () -> {})) {
            rooms.join(ROUND, Side.CANDIDATE, 1, candidate::add);
            otherServer.join(ROUND, Side.INTERVIEWER, 2, interviewer::add);

            rooms.changed(ROUND);
        }
        assertThat(List.copyOf(overheard)).isNotEmpty().noneMatch(signal -> signal.contains(ROUND.text()));
    }
}
