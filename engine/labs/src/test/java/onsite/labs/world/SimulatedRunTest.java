package onsite.labs.world;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.labs.world.Fault.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Plays runs with a server that saves a note, tells `n2`, and replies.
class SimulatedRunTest {
    private static final LabRules RULES = new LabRules() {
        @Override
        public Story story(StoryRandom random, int size) {
            var requests = new ArrayList<ClientRequest>();
            for (int i = 0; i < size; i++) {
                requests.add(
                        ClientRequest.of(1 + random.nextInt(200), 1 + i % 3, "n" + (1 + random.nextInt(3)), "save"));
            }
            return new Story(3, random.nextInt(99), requests, List.of(), List.of(ClientRequest.of(0, 9, "n1", "save")));
        }

        @Override
        public LabSettings settings() {
            return LabSettings.of(400, EnumSet.allOf(Kind.class))
                    .clientsTryOthers()
                    .maySpreadRequests()
                    .build();
        }

        @Override
        public Optional<RuleViolation> wrong(SimulatedRun run) {
            return Optional.empty();
        }

        @Override
        public List<Measurement> measurements() {
            return List.of();
        }
    };

    private static final EnumSet<Kind> ONLY_IN_STORAGE_LABS = EnumSet.of(Kind.FULL_DISK, Kind.TORN, Kind.REORDERED);

    private record Seen(int at, HandlerCall call) {}

    private static List<Seen> play(SimulatedRun run) {
        var seen = new ArrayList<Seen>();
        for (Optional<HandlerCall> call = run.next(); call.isPresent(); call = run.next()) {
            seen.add(new Seen(run.now(), call.get()));
            run.did(
                    call.get().method().equals("save")
                            ? List.of(
                                    new ServerAction(ServerAction.Kind.APPEND, "notes", "", "\"+\""),
                                    new ServerAction(ServerAction.Kind.SYNC, "", "", "null"),
                                    new ServerAction(ServerAction.Kind.SEND, "n2", "saved", "[]"),
                                    new ServerAction(
                                            ServerAction.Kind.REPLY,
                                            String.valueOf(
                                                    JsonValues.list(call.get().arguments())
                                                            .getFirst()),
                                            "",
                                            "null"))
                            : List.of());
        }
        return seen;
    }

    /// The request reaches `n1` at 11 ms.
    private static SimulatedRun saving(Fault... faults) {
        return SimulatedRun.of(
                RULES,
                new Story(
                        3,
                        1,
                        List.of(ClientRequest.of(10, 1, "n1", "save"), ClientRequest.of(100, 3, "n3", "idle")),
                        List.of(faults),
                        List.of(ClientRequest.of(0, 2, "n3", "idle"))));
    }

    private static List<Integer> arrivals(Fault... faults) {
        return play(saving(faults)).stream()
                .filter(it -> it.call.method().equals("saved"))
                .map(Seen::at)
                .toList();
    }

    private static String diskAfter(Fault crash) {
        return play(saving(crash)).stream()
                .filter(it -> it.call.method().equals(HandlerCall.START) && it.at > 0)
                .map(it -> JsonValues.json(JsonValues.list(it.call.arguments()).getLast()))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void aMessageWaitsForTheSyncBeforeIt() {
        assertThat(arrivals()).containsExactly(11 + SimulatedRun.SYNC_MILLISECONDS + SimulatedNetwork.MILLISECONDS);
        assertThat(arrivals(Fault.of(Kind.SLOW_DISK, 1, 99, 40, "n1"))).containsExactly(66);
    }

    @Test
    void faultsHitOnlyTheirLink() {
        assertThat(arrivals(Fault.of(Kind.LOST, 21, 22, 0, "n1", "n2"))).isEmpty();
        assertThat(arrivals(Fault.of(Kind.LOST, 21, 22, 0, "n2", "n1"))).containsExactly(26);
        assertThat(arrivals(Fault.of(Kind.LATE, 21, 22, 30, "n1", "n2"))).containsExactly(56);
        assertThat(arrivals(Fault.of(Kind.TWICE, 21, 22, 7, "n1", "n2"))).containsExactly(26, 33);
        assertThat(arrivals(Fault.of(Kind.CUT, 24, 99, 0, "n2"))).isEmpty();
        assertThat(arrivals(Fault.of(Kind.CUT, 24, 99, 0, "n3"))).containsExactly(26);
    }

    @Test
    void aPausedServerHandlesItsMessagesAfterward() {
        assertThat(arrivals(Fault.of(Kind.PAUSE, 20, 300, 0, "n2"))).containsExactly(300);
    }

    @Test
    void aCrashTakesWhatWasntSynced() {
        assertThat(diskAfter(Fault.crash(15, 50, "n1"))).isEqualTo("{\"notes\":\"\"}");
        assertThat(diskAfter(Fault.crash(15, 50, "n1").with(0, 1))).isEqualTo("{\"notes\":\"+\"}");
        assertThat(diskAfter(Fault.crash(21, 50, "n1"))).isEqualTo("{\"notes\":\"+\"}");
    }

    @Test
    void aCrashCanComeBetweenASendAndAReply() {
        SimulatedRun run = saving(Fault.crash(21, 50, "n1").with(1, 0));

        assertThat(play(run)).anyMatch(it -> it.call.method().equals("saved"));
        assertThat(run.answers().getFirst().outcome()).isEqualTo(CompletedRequest.Outcome.UNKNOWN);
    }

    @Test
    void aClientGoesToTheNextServerIfOneIsDownForever() {
        SimulatedRun run = saving(Fault.crash(5, Fault.FOREVER, "n1"));
        var _ = play(run);

        assertThat(run.answers().getFirst().server()).isEqualTo("n2");
        assertThat(run.isUp("n1")).isFalse();
    }

    @Test
    void serversRecoverOnlyOnceAllOfThemRunAgain() {
        SimulatedRun run = saving(Fault.crash(30, 2_000, "n3"));
        var _ = play(run);

        assertThat(run.answers().getLast().start())
                .isGreaterThanOrEqualTo(2_000 + RULES.settings().recoveryMillis());
    }

    @Test
    void aClockJumpsBackAndLuckIsSharedOnlyWhenTheStorySaysSo() {
        assertThat(play(saving(Fault.of(Kind.CLOCK, 5, 99, 8, "n1")))
                        .get(3)
                        .call
                        .clock())
                .isEqualTo(RULES.settings().epoch() + 3);
        assertThat(play(saving()).stream().limit(3).map(it -> it.call.seed()).distinct())
                .hasSize(3);
        assertThat(play(saving(Fault.of(Kind.SAME_LUCK, 0, 9, 0))).stream()
                        .limit(3)
                        .map(it -> it.call.seed())
                        .distinct())
                .hasSize(1);
    }

    @Test
    void aScriptWaitsForItsMomentAndTellsAnOrdinaryStory() {
        SimulatedRun first = SimulatedRun.directed(
                RULES, 3, 1, new RandomFaultInjector(RULES, new StoryRandom(1), 0, Map.of()), script -> {
                    Fault cut = Fault.of(Kind.CUT, 1, 9_000, 0, "n2");
                    script.add(cut);
                    ClientRequest save = script.ask("n1", "save", List.of());
                    script.when(
                            () -> script.hasEnded(save),
                            9_000,
                            () -> script.after(100, () -> {
                                script.end(cut);
                                var _ = script.ask("n3", "save", List.of());
                                script.finish(List.of(ClientRequest.of(0, 1, "n1", "save")));
                            }));
                });
        List<Seen> seen = play(first);
        SimulatedRun again = SimulatedRun.of(RULES, first.recordedStory());

        assertThat(first.faults()).containsExactly(Fault.of(Kind.CUT, 1, 115, 0, "n2"));
        assertThat(first.answers()).extracting(CompletedRequest::last).containsExactly(false, false, true);
        assertThat(play(again)).isEqualTo(seen);
        assertThat(again.answers()).isEqualTo(first.answers());
    }

    @Test
    @Tag("slow")
    void theStoryThatARunTellsGivesTheSameRunAgain() {
        var kinds = EnumSet.noneOf(Kind.class);
        for (int seed = 0; seed < 2_000; seed++) {
            var random = new StoryRandom(seed * 7_919L);
            var chaos = new RandomFaultInjector(
                    RULES, random, 1 + seed % 8, Map.of("SYNC", 5.0, "REPLY", 5.0, "SEND saved", 5.0));
            SimulatedRun first = SimulatedRun.of(RULES, chaos.prepared(RULES.story(random, 2 + seed % 12)), chaos);
            List<Seen> seen = play(first);
            SimulatedRun again =
                    SimulatedRun.shown(RULES, Story.read(first.recordedStory().json()));

            assertThat(play(again)).as("seed %d", seed).isEqualTo(seen);
            assertThat(again.answers()).as("seed %d", seed).isEqualTo(first.answers());
            first.faults().forEach(fault -> kinds.add(fault.kind()));
            if (seed % 100 == 0) {
                assertThat(Replay.read(Replay.of(again).json())).isEqualTo(Replay.of(again));
            }
        }
        assertThat(kinds).isEqualTo(EnumSet.complementOf(ONLY_IN_STORAGE_LABS));
    }
}
