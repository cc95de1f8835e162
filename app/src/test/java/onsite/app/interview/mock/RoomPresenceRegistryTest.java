package onsite.app.interview.mock;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import onsite.app.interview.mock.RoomPresenceRegistry.Side;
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
    private static final SessionId LOOP = SessionId.next(new Random(1));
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
        rooms.join(LOOP, Side.CANDIDATE, 1, candidate::add, null);
        otherServer.join(LOOP, Side.INTERVIEWER, 2, interviewer::add, null);
        assertThat(candidate).containsExactly(ABSENT, PRESENT);
        assertThat(interviewer).containsExactly(PRESENT);

        String longerThanASignal = "é😀 line\n".repeat(3000);
        rooms.typed(LOOP, longerThanASignal);
        assertThat(interviewer).endsWith(longerThanASignal);
        otherServer.changed(LOOP);
        assertThat(candidate).containsExactly(ABSENT, PRESENT, RoomPresenceRegistry.CHANGED);

        otherServer.leave(LOOP, 2);
        assertThat(candidate).endsWith(ABSENT);
    }

    @Test
    @Timeout(60)
    void aConnectionThatClosesDuringABroadcastLeavesOutsideTheLock() throws Exception {
        Consumer<String> breaking = message -> {
            if (message.equals(RoomPresenceRegistry.CHANGED)) {
                rooms.leave(LOOP, 1);
            }
        };
        rooms.join(LOOP, Side.CANDIDATE, 1, breaking, null);
        var announcedUnderLock = new CompletableFuture<Boolean>();
        Consumer<String> watching = message -> {
            if (message.equals(ABSENT)) {
                announcedUnderLock.complete(Thread.holdsLock(rooms));
            }
        };
        otherServer.join(LOOP, Side.INTERVIEWER, 2, watching, null);

        rooms.changed(LOOP);

        assertThat(announcedUnderLock.get()).isFalse();
        assertThat(rooms.has(LOOP, Side.CANDIDATE)).isFalse();
    }

    @Test
    void thePeopleOfADeadServerSoonCountAsAway() {
        rooms.join(LOOP, Side.CANDIDATE, 1, candidate::add, null);
        otherServer.join(LOOP, Side.INTERVIEWER, 2, interviewer::add, null);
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
        rooms.join(LOOP, Side.CANDIDATE, 1, candidate::add, null);
        assertThat(candidate).containsExactly(ABSENT);
        rooms.join(LOOP, Side.INTERVIEWER, 2, interviewer::add, null);
        assertThat(candidate).containsExactly(ABSENT, PRESENT);
        assertThat(interviewer).containsExactly(PRESENT);
        rooms.leave(LOOP, 2);
        assertThat(candidate).endsWith(ABSENT);
        assertThat(rooms.has(LOOP, Side.INTERVIEWER)).isFalse();
    }

    @Test
    void whatIsTypedGoesToTheInterviewerOfThatLoopOnly() {
        List<String> elsewhere = new ArrayList<>();
        rooms.join(LOOP, Side.CANDIDATE, 1, candidate::add, null);
        rooms.join(LOOP, Side.INTERVIEWER, 2, interviewer::add, null);
        rooms.join(OTHER, Side.INTERVIEWER, 3, elsewhere::add, null);

        rooms.typed(LOOP, "code");

        assertThat(interviewer).endsWith("code");
        assertThat(candidate).doesNotContain("code");
        assertThat(elsewhere).doesNotContain("code");
    }

    @Test
    void whoComesBackHearsTheNewestText() {
        rooms.join(LOOP, Side.CANDIDATE, 1, candidate::add, "kept");
        rooms.typed(LOOP, "first");
        rooms.typed(LOOP, "second");
        rooms.join(LOOP, Side.INTERVIEWER, 2, interviewer::add, "kept");
        assertThat(interviewer).containsExactly("second", PRESENT);
    }

    @Test
    void afterAllHaveLeftTheStoreSpeaks() {
        rooms.join(LOOP, Side.CANDIDATE, 1, candidate::add, null);
        rooms.typed(LOOP, "typed");
        rooms.leave(LOOP, 1);
        rooms.join(LOOP, Side.INTERVIEWER, 2, interviewer::add, "kept");
        assertThat(interviewer).containsExactly("kept", ABSENT);
    }

    @Test
    void aBrokenLineKeepsNobodyFromHearing() {
        rooms.join(
                LOOP,
                Side.INTERVIEWER,
                1,
                text -> {
                    throw new IllegalStateException("gone");
                },
                null);
        rooms.join(LOOP, Side.INTERVIEWER, 2, interviewer::add, null);
        rooms.changed(LOOP);
        assertThat(interviewer).endsWith("{\"type\":\"changed\"}");
    }

    @Test
    void noSignalGivesTheLinkAway() {
        List<String> overheard = new ArrayList<>();
        try (var _ = store.signals().listen("rooms", overheard::add, () -> {})) {
            rooms.join(LOOP, Side.CANDIDATE, 1, candidate::add, null);
            otherServer.join(LOOP, Side.INTERVIEWER, 2, interviewer::add, null);
            rooms.typed(LOOP, "code");
            rooms.changed(LOOP);
        }
        assertThat(List.copyOf(overheard)).isNotEmpty().noneMatch(signal -> signal.contains(LOOP.text()));
    }
}
