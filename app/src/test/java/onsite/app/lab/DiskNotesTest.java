package onsite.app.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import onsite.labs.rules.AllRules;
import onsite.labs.world.Action;
import onsite.labs.world.Action.Kind;
import onsite.labs.world.Call;
import onsite.labs.world.Fault;
import onsite.labs.world.Replay;
import onsite.labs.world.Request;
import onsite.labs.world.Run;
import onsite.labs.world.Story;
import onsite.labs.world.Values;
import org.junit.jupiter.api.Test;

class DiskNotesTest {
    /// A `put` reaches the server at 11 ms, and writes to two files.
    private static Narrative told(List<Request> last, Fault... faults) {
        var story = new Story(1, 1, List.of(Request.of(10, 1, "n1", "put", "k", "v")), List.of(faults), last);
        Run run = Run.shown(AllRules.of("power-failure", 4).orElseThrow(), story);
        for (Optional<Call> call = run.next(); call.isPresent(); call = run.next()) {
            String client = String.valueOf(Values.list(call.get().arguments()).getFirst());
            run.did(
                    call.get().method().equals("put")
                            ? List.of(
                                    new Action(Kind.READ, "1024", "", "null"),
                                    new Action(Kind.FULL, "copy", "", "300"),
                                    new Action(Kind.APPEND, "log", "", "\"k=v\""),
                                    new Action(Kind.WRITE, "tree", "2048", "\"leaf k v      \""),
                                    new Action(Kind.SYNC, "", "", "null"),
                                    new Action(Kind.REPLY, client, "", "null"))
                            : List.of());
        }
        return Narrative.of(Replay.of(run), OptionalInt.empty());
    }

    private static List<String> notesOfAnAppendTo(String file) {
        var order = Request.of(10, 1, "n1", "order", "ann", "k1", "tea");
        var story = new Story(2, 1, List.of(order), List.of(), List.of());
        Run run = Run.shown(AllRules.of("ship-once", 1).orElseThrow(), story);
        for (Optional<Call> call = run.next(); call.isPresent(); call = run.next()) {
            run.did(
                    call.get().method().equals("order")
                            ? List.of(new Action(Kind.APPEND, file, "", "\"1 tea\""))
                            : List.of());
        }
        return Narrative.of(Replay.of(run), OptionalInt.empty()).rows().stream()
                .flatMap(row -> row.notes().stream())
                .toList();
    }

    private static List<String> words(Narrative story) {
        return story.rows().stream().map(row -> row.words().text()).toList();
    }

    @Test
    void aCrashSaysWhichWritesItToreAndWhichItTook() {
        Narrative story = told(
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
        Narrative story = told(List.of(), Fault.of(Fault.Kind.FULL_DISK, 5, 18, 40, "n1"));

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
        Narrative story = told(List.of(Request.of(0, 1, "n1", Request.RESTART)));

        assertThat(story.needs()).isEqualTo("Reproduced with one request and a crash.");
        assertThat(words(story)).contains("n1 crashes.").noneMatch(it -> it.contains("no new"));
    }
}
