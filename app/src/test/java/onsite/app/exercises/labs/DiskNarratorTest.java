package onsite.app.exercises.labs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import onsite.labs.rules.RulesRegistry;
import onsite.labs.world.ClientRequest;
import onsite.labs.world.Fault;
import onsite.labs.world.HandlerCall;
import onsite.labs.world.JsonValues;
import onsite.labs.world.Replay;
import onsite.labs.world.ServerAction;
import onsite.labs.world.ServerAction.Kind;
import onsite.labs.world.SimulatedRun;
import onsite.labs.world.Story;
import org.junit.jupiter.api.Test;

class DiskNarratorTest {
    /// A `put` reaches the server at 11 ms, and writes to two files.
    private static ReplayNarrative told(List<ClientRequest> last, Fault... faults) {
        var story = new Story(1, 1, List.of(ClientRequest.of(10, 1, "n1", "put", "k", "v")), List.of(faults), last);
        SimulatedRun run =
                SimulatedRun.shown(RulesRegistry.of("power-failure", 4).orElseThrow(), story);
        for (Optional<HandlerCall> call = run.next(); call.isPresent(); call = run.next()) {
            String client =
                    String.valueOf(JsonValues.list(call.get().arguments()).getFirst());
            run.did(
                    call.get().method().equals("put")
                            ? List.of(
                                    new ServerAction(Kind.READ, "1024", "", "null"),
                                    new ServerAction(Kind.FULL, "copy", "", "300"),
                                    new ServerAction(Kind.APPEND, "log", "", "\"k=v\""),
                                    new ServerAction(Kind.WRITE, "tree", "2048", "\"leaf k v      \""),
                                    new ServerAction(Kind.SYNC, "", "", "null"),
                                    new ServerAction(Kind.REPLY, client, "", "null"))
                            : List.of());
        }
        return ReplayNarrative.of(Replay.of(run), OptionalInt.empty());
    }

    private static List<String> notesOfAnAppendTo(String file) {
        var order = ClientRequest.of(10, 1, "n1", "order", "ann", "k1", "tea");
        var story = new Story(2, 1, List.of(order), List.of(), List.of());
        SimulatedRun run = SimulatedRun.shown(RulesRegistry.of("ship-once", 1).orElseThrow(), story);
        for (Optional<HandlerCall> call = run.next(); call.isPresent(); call = run.next()) {
            run.did(
                    call.get().method().equals("order")
                            ? List.of(new ServerAction(Kind.APPEND, file, "", "\"1 tea\""))
                            : List.of());
        }
        return ReplayNarrative.of(Replay.of(run), OptionalInt.empty()).rows().stream()
                .flatMap(row -> row.notes().stream())
                .toList();
    }

    private static List<String> words(ReplayNarrative story) {
        return story.rows().stream().map(row -> row.words().text()).toList();
    }

    @Test
    void aCrashSaysWhichWritesItToreAndWhichItTook() {
        ReplayNarrative story = told(
                List.of(),
                Fault.of(Fault.Kind.REORDERED, 15, 16, 0, "n1"),
                Fault.of(Fault.Kind.TORN, 15, 16, 500, "n1"),
                Fault.crash(15, 17, "n1"));

        assertThat(story.needs())
                .isEqualTo(
                        "Reproduced with one request, a crash, a write that's torn in two and a disk that saves writes out of order.");
        assertThat(words(story))
                .contains(
                        "n1's disk saves the latest writes first. Only a sync between two writes keeps them in order.",
                        "n1 crashes. A write to tree is torn: the disk has saved only the first 4 of its 14 bytes."
                                + " A write to log wasn't synced yet, and is lost.");
    }

    @Test
    void aFullDiskIsToldWithWhatTheServerReadsAndWrites() {
        ReplayNarrative story = told(List.of(), Fault.of(Fault.Kind.FULL_DISK, 5, 18, 40, "n1"));

        assertThat(words(story))
                .contains(
                        "Until 18 ms, n1's disk is full: another program has left room for only 40 bytes.",
                        "n1's disk has room again.");
        assertThat(story.rows().get(1).notes())
                .containsExactly(
                        "n1 reads 1,024 bytes from its disk",
                        "n1 can't append 300 bytes to copy: the disk is full",
                        "n1 appends \"k=v\" to log",
                        "n1 writes \"leaf k v … \" to tree at byte 2,048");
    }

    @Test
    void aShipmentIsShownEvenIfNothingCrashes() {
        assertThat(notesOfAnAppendTo("shipments")).contains("n1 appends \"1 tea\" to shipments");
        assertThat(notesOfAnAppendTo("orders")).isEmpty();
    }

    @Test
    void aRestartAtTheEndIsACrashLikeAnyOther() {
        ReplayNarrative story = told(List.of(ClientRequest.of(0, 1, "n1", ClientRequest.RESTART)));

        assertThat(story.needs()).isEqualTo("Reproduced with one request and a crash.");
        assertThat(words(story)).contains("n1 crashes.").noneMatch(it -> it.contains("no new"));
    }
}
