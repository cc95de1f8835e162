package onsite.app.exercises.labs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import onsite.app.exercises.labs.NarrativeLine.Change;
import onsite.app.exercises.labs.NarrativeLine.Mark;
import onsite.app.exercises.labs.ReplayNarrative.Row;
import onsite.labs.world.ClientRequest;
import onsite.labs.world.CompletedRequest;
import onsite.labs.world.Fault;
import onsite.labs.world.Fault.Kind;
import onsite.labs.world.Replay;
import onsite.labs.world.StoryRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ReplayNarrativeTest {
    private static final Counters QUIET = new Counters(0);
    private static final ClientRequest LIKE = ClientRequest.of(10, 1, "n1", "like");

    private static ReplayNarrative told(Counters servers, List<ClientRequest> requests, Fault... faults) {
        return ReplayNarrative.of(servers.replay(Counters.story(requests, List.of(faults))), OptionalInt.empty());
    }

    private static List<String> words(ReplayNarrative story) {
        return story.rows().stream()
                .map(row -> row.at() + " " + row.words().text())
                .toList();
    }

    @Test
    void aDuplicateArrivesInALineOfItsOwnAndTheWrongAnswerIsMarked() {
        ReplayNarrative story = told(
                QUIET,
                List.of(LIKE),
                Fault.of(Kind.TWICE, 11, 12, 300, "n1", "n2"),
                Fault.of(Kind.LATE, 11, 12, 40, "n1", "n3"));

        assertThat(story.needs()).isEqualTo("Reproduced with 3 requests, a late message and a duplicated message.");
        assertThat(words(story))
                .containsExactly(
                        "11 Client 1 sends like to n1. n1 replies. n1 sends add(1) to n2 and n3. The one to n3 gets delayed.",
                        "13 From here on, there are no new faults.",
                        "56 Only now, n3 gets add(1) from n1, sent at 11 ms.",
                        "316 n2 gets add(1) from n1 a second time.",
                        "1515 Clients send total to n1 and n2. n1 returns 1. n2 returns 2.");
        assertThat(story.rows().getFirst().notes()).containsExactly("n1.likes = 1", "n2.likes = 1");
        assertThat(story.rows().getLast().marks())
                .containsExactlyInAnyOrder(
                        new Mark("n1", "1", Mark.Kind.USUAL), new Mark("n2", "2", Mark.Kind.OFFENDING));
        assertThat(story.rows().get(2).details()).containsExactly("n1 to n3: add(1), sent at 11 ms, arrived at 56 ms");
    }

    @Test
    void aCrashShowsWhatWasPrintedWhatSurvivesAndWhoGivesUp() {
        ReplayNarrative story = told(QUIET, List.of(ClientRequest.of(10, 1, "n1", "save")), Fault.crash(15, 40, "n1"));

        assertThat(words(story))
                .startsWith(
                        "11 Client 1 sends save to n1.",
                        "15 n1 crashes.",
                        "40 n1 restarts.",
                        "510 Client 1 gives up on save after 500 ms.");
        assertThat(story.rows().getFirst().notes()).contains("n1 prints: <saving>", "n1 appends \"+\" to likes");
        assertThat(story.rows().get(1).notes()).containsExactly("n1's disk has {likes: \"\"}");
        assertThat(story.rows().get(1).changes()).containsExactly(new Change("n1", "", "is down"));
    }

    @Test
    void requestsOfOneMillisecondAreToldInTheirOrder() {
        ClientRequest total = ClientRequest.of(10, 1, "n1", "total");

        assertThat(words(told(new Counters(0, 0), List.of(total, LIKE, total))))
                .startsWith(
                        "10 Client 1 sends total to n1. n1 returns 0.",
                        "10 Client 1 sends like to n1. n1 replies. n1 sends add(1) to n2 and n3.",
                        "10 Client 1 sends total to n1. n1 returns 1.");
    }

    @Test
    void aClockThatStartsBehindDoesNotJumpAndTheNetworkHealsOnce() {
        assertThat(words(told(
                        QUIET,
                        List.of(LIKE.at(100)),
                        Fault.of(Kind.CLOCK, 0, Fault.FOREVER, 25, "n3"),
                        Fault.of(Kind.CUT, 5, 50, 0, "n2"),
                        Fault.of(Kind.CUT, 5, 50, 0, "n3"))))
                .contains("0 n3's clock is 25 ms behind.")
                .containsSequence("50 The network reconnects n2.", "50 The network works again.");
    }

    @Test
    void aCutAlsoStopsWhatIsOnItsWay() {
        assertThat(words(told(
                        QUIET,
                        List.of(LIKE),
                        Fault.of(Kind.CUT, 12, 900, 0, "n2"),
                        Fault.of(Kind.PAUSE, 30, 50, 0, "n3"))))
                .startsWith(
                        "11 Client 1 sends like to n1. n1 replies. n1 sends add(1) to n2 and n3. The one to n2 gets lost.",
                        "12 The network cuts off n2 from the others. That also drops messages in flight.",
                        "30 n3 pauses.",
                        "50 The network works again.",
                        "50 n3 resumes.");
    }

    @Test
    void aStoryGoesOnIfAResponseOnlyTurnsOutToBeWrongLater() {
        Replay run =
                QUIET.replay(Counters.story(List.of(LIKE), List.of(Fault.of(Kind.TWICE, 11, 12, 300, "n1", "n2"))));
        Replay later = Replay.read(
                run.json().replaceFirst("\"end\":\\d+,\"recordedUntil\":\\d+", "\"end\":3000,\"recordedUntil\":3000"));

        assertThat(words(ReplayNarrative.of(later, OptionalInt.empty())).getLast())
                .isEqualTo("3000 n2 counts wrong.");
    }

    @Test
    void aClientWhoIsRefusedTriesTheOthers() {
        assertThat(words(told(QUIET, List.of(ClientRequest.of(10, 1, "n1", "shy")), Fault.crash(5, 40, "n2"))))
                .containsSequence(
                        "11 Client 1 sends shy to n1. n1 refuses it: “ask n3”",
                        "22 Client 1 tries n2, which is down.",
                        "33 n3 gets client 1's shy. n3 returns \"ask n3\".");
    }

    @Test
    void aRequestThatWaitsIsToldWhenItIsSent() {
        assertThat(words(told(
                        QUIET, List.of(ClientRequest.of(10, 1, "n1", "total")), Fault.of(Kind.PAUSE, 5, 90, 0, "n1"))))
                .startsWith(
                        "5 n1 pauses.",
                        "10 Client 1 sends total to n1.",
                        "90 n1 resumes.",
                        "90 n1 gets client 1's total. n1 returns 0.");
    }

    @Test
    void heartbeatsAreFoldedAndOpenInPortions() {
        Replay replay = new Counters(10)
                .replay(Counters.story(List.of(LIKE, ClientRequest.of(700, 1, "n2", "like")), List.of()));
        ReplayNarrative story = ReplayNarrative.of(replay, OptionalInt.empty());
        Row fold = story.rows().get(story.rows().size() - 2);

        assertThat(replay.messages()).hasSizeGreaterThan(1_000);
        assertThat(story.rows()).hasSizeLessThan(20);
        assertThat(words(story)).anyMatch(line -> line.startsWith("701 Client 1 sends like to n2."));
        assertThat(fold.words().text()).matches("[\\d,]+ routine steps: \\d+ messages \\(ping\\)\\.");
        assertThat(ReplayNarrative.of(replay, OptionalInt.of(fold.line())).rows())
                .hasSize(story.rows().size() + 100);
    }

    @Test
    void hundredsOfRequestsAreFoldedButNoFault() {
        List<ClientRequest> requests = IntStream.range(0, 400)
                .mapToObj(i -> ClientRequest.of(1 + 3 * i, 1, "n1", "like"))
                .toList();

        List<String> words = words(told(QUIET, requests, Fault.of(Kind.CLOCK, 600, 700, 25, "n3")));

        assertThat(words)
                .hasSizeLessThan(25)
                .contains("600 n3's clock jumps back by 25 ms.", "700 n3's clock jumps ahead by 25 ms.")
                .anyMatch(line -> line.matches("\\d+ \\d+ more steps: \\d+ requests and \\d+ messages \\(add\\)\\."));
    }

    @Test
    void aFaultThatComesEverySecondIsFolded() {
        Fault[] faults = IntStream.range(0, 30)
                .mapToObj(i -> Fault.of(Kind.CLOCK, 20 + 10 * i, 25 + 10 * i, 25, "n3"))
                .toArray(Fault[]::new);

        assertThat(words(told(QUIET, List.of(LIKE), faults)))
                .filteredOn(line -> line.contains("jumps back"))
                .hasSize(3);
    }

    @Test
    void requestsAndFaultsAreToldWhenTheRecordingIsFull() {
        ReplayNarrative story =
                told(new Counters(1), List.of(ClientRequest.of(900, 1, "n1", "like")), Fault.crash(950, 960, "n2"));

        assertThat(words(story))
                .anyMatch(line -> line.contains("Too much happens to record it all."))
                .containsSubsequence(
                        "900 Client 1 sends like to n1.",
                        "902 Client 1 gets a reply to like.",
                        "950 n2 crashes.",
                        "960 n2 restarts.");
        assertThat(words(story).getLast()).endsWith("Client 9 gets 0 for total.");
        assertThat(story.finalState()).allMatch(change -> change.value().equals(ReplayNarrator.UNRECORDED));
    }

    @Test
    @Tag("slow")
    void randomStoriesTellEverythingOnceAndInOrder() {
        var random = new StoryRandom(1);
        for (int i = 0; i < 150; i++) {
            Replay replay = new Counters(i % 2 * 150).replay(random);
            List<NarrativeLine> lines = ReplayNarrator.of(replay).storyline.lines;

            assertThat(lines).extracting(line -> line.at).isSorted();
            assertThat(lines).noneMatch(line -> line.words().text().isBlank());
            assertThat(lines.stream().flatMap(line -> line.sent.stream()))
                    .containsExactlyInAnyOrderElementsOf(
                            IntStream.range(0, replay.messages().size())
                                    .filter(it -> !replay.messages().get(it).again())
                                    .boxed()
                                    .toList());
            assertThat(lines.stream().mapToInt(line -> line.requests).sum())
                    .isEqualTo(replay.requests().size());
            assertThat(lines.stream().filter(line -> line.words().text().contains("gives up")))
                    .hasSameSizeAs(replay.requests().stream()
                            .filter(it -> it.outcome() == CompletedRequest.Outcome.UNKNOWN)
                            .toList());
            assertThat(histories(lines)).isEqualTo(histories(replay));
            assertThat(LabReplayView.of(ReplayNarrative.of(replay, OptionalInt.empty()), "")
                            .servers())
                    .hasSize(3);
        }
    }

    /// The values that each field has after the start, in order.
    private static Map<String, List<String>> histories(Replay replay) {
        var values = new HashMap<String, List<String>>();
        replay.steps().stream()
                .filter(step -> step.at() > 0)
                .forEach(step -> step.changed()
                        .forEach((field, value) -> values.computeIfAbsent(step.server() + field, _ -> new ArrayList<>())
                                .add(value)));
        return values;
    }

    private static Map<String, List<String>> histories(List<NarrativeLine> lines) {
        var values = new HashMap<String, List<String>>();
        lines.stream()
                .flatMap(line -> line.changes.stream())
                .filter(change -> !change.field().isEmpty())
                .forEach(it -> values.computeIfAbsent(it.server() + it.field(), _ -> new ArrayList<>())
                        .add(it.value()));
        return values;
    }

    @Test
    void aLongStoryShowsTheFailingKeyWithShortValues() {
        var requests = new ArrayList<Replay.Asked>();
        for (int i = 0; i < 100; i++) {
            String arguments = "[\"key-%d\",\"%s\"]".formatted(i == 99 ? 7 : i, "1234567890".repeat(10));
            requests.add(new Replay.Asked(
                    "c" + i,
                    1,
                    "n1",
                    "put",
                    arguments,
                    10 * i,
                    10 * i + 5,
                    CompletedRequest.Outcome.OK,
                    "null",
                    false,
                    i == 99,
                    i == 99));
        }
        var replay = new Replay(
                "Wrong.", 995, 0, 0, List.of("n1"), List.of(), requests, List.of(), List.of(), List.of(), List.of());

        assertThat(words(ReplayNarrative.of(replay, OptionalInt.empty())))
                .hasSizeLessThan(10)
                .contains("70 Client 1 sends put(\"key-7\", \"12345…567890\") to n1.")
                .noneMatch(line -> line.contains("key-8\""));
    }

    @Test
    void aCrashListsEachFileOfALargeDiskWithItsEnd() {
        var crash = new Replay.Event(Replay.Event.Kind.CRASH, 5, "n1", "9", "{…}", 0, 0);
        var log = new Replay.Event(Replay.Event.Kind.FILE, 5, "n1", "wal", "2000 " + "x".repeat(90) + "\na=1", 0, 0);
        var spare = new Replay.Event(Replay.Event.Kind.FILE, 5, "n1", "wal.tmp", "0 ", 0, 0);

        assertThat(DiskNarrator.files("n1", List.of(crash, log, spare)))
                .containsExactly(
                        "n1's file wal has 2,000 bytes, ending in \"…" + "x".repeat(65) + "\\na=1\"",
                        "n1's file wal.tmp has 0 bytes");
    }

    @Test
    void valuesKeepTheirStringsAsTheyAre() {
        assertThat(StyledText.value("{\"a\":[1,\"1\",\"b,\\\":c\"]}")).isEqualTo("{a: [1, \"1\", \"b,\\\":c\"]}");
        assertThat(StyledText.value("[1,\"ab…d\",\"e\":2]")).isEqualTo("[1, \"ab…d\",\"e\":2]");
    }
}
