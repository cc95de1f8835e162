package onsite.labs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import onsite.exercise.JudgingListener;
import onsite.exercise.Language;
import onsite.exercise.Slug;
import onsite.labs.program.LabSource;
import onsite.labs.search.FailureSearch;
import onsite.labs.world.ClientRequest;
import onsite.labs.world.Fault;
import onsite.labs.world.LabRules;
import onsite.labs.world.RandomFaultInjector;
import onsite.labs.world.SimulatedRun;
import onsite.labs.world.Story;
import onsite.labs.world.StoryRandom;
import onsite.runner.ExecutionSlot;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// What the lab's own solutions and broken versions don't show about its rules.
class RaftTest {
    private static final LabStage LAST = Objects.requireNonNull(
                    Fixture.LABS.labs().get(new Slug("raft")))
            .stages()
            .getLast();
    private static final String SOLUTION =
            Objects.requireNonNull(LAST.solutions().get(Language.PYTHON)).text();

    private static LabSource python(String text) {
        assumeTrue(Fixture.programRunner().toolchain(Language.PYTHON).isPresent(), "needs Python");
        return new LabSource(Language.PYTHON, "Raft", text, Optional.of(SOLUTION));
    }

    private static String verdict(String text, int stories) throws Exception {
        try (ExecutionSlot slot = Fixture.programRunner().acquire(JudgingListener.NONE);
                var judge = LabJudge.open(slot, LAST, python(text))) {
            return LabCheck.describe(
                    judge.judge(new FailureSearch.Plan(List.of(), stories, 1), JudgingListener.NONE, _ -> false));
        }
    }

    private static String replayed(String methods, Story story) throws Exception {
        String text = "from solution import Raft as Solution\nclass Raft(Solution):\n" + methods.indent(4);
        try (ExecutionSlot slot = Fixture.programRunner().acquire(JudgingListener.NONE);
                var judge = LabJudge.open(slot, LAST, python(text))) {
            return LabCheck.describe(judge.replay(story));
        }
    }

    private static Story settled(String method, Object... arguments) {
        return new Story(5, 1, List.of(ClientRequest.of(2_000, 1, "n1", method, arguments)), List.of(), List.of());
    }

    @Test
    @Tag("slow")
    void aRightRaftWithAnotherDesignPasses() throws Exception {
        try (InputStream in = Objects.requireNonNull(RaftTest.class.getResourceAsStream("other-raft.py"))) {
            assertThat(verdict(new String(in.readAllBytes(), StandardCharsets.UTF_8), 60))
                    .isEqualTo("It passes 72 stories.");
        }
    }

    @Test
    void aResultOfTheWrongTypeGetsASentence() throws Exception {
        assertThat(replayed("def who_leads(self, client): self.world.reply(client, 7)", settled("whoLeads")))
                .endsWith("n1 responds to whoLeads with 7 instead of a term and a name.");
        assertThat(replayed("def get(self, client, key): self.world.reply(client, [None])", settled("get", "x")))
                .isEqualTo("n1 responds to get with [null] instead of the value of x.");
        assertThat(replayed("def lead(self): self.world.log('leads', None)", settled("whoLeads")))
                .endsWith("logs leads with [null], but the term has to come first.");
    }

    @Test
    void serversThatNeverRestOrNeverStopTalkingFail() throws Exception {
        assertThat(replayed(
                        "def beat(self, term): pass",
                        settled("whoLeads").with(List.of(ClientRequest.of(3_000, 1, "n1", "whoLeads")), List.of())))
                .contains("there's still an election");
        assertThat(replayed(
                        "def replicate(self, to): [Solution.replicate(self, to) for _ in range(5)]",
                        settled("whoLeads")))
                .startsWith("Nothing goes wrong, but your servers send");
    }

    @Test
    void aLeaderThatElectsItselfFailsEvenInATermOfItsOwn() throws Exception {
        String alone = """
                def run_for_leader(self):
                    if self.world.me == "n1":
                        self.lead()
                """;

        assertThat(replayed(
                        alone,
                        settled("whoLeads")
                                .with(
                                        settled("whoLeads").requests(),
                                        List.of(Fault.of(Fault.Kind.CUT, 1, 900, 0, "n1")))))
                .isEqualTo("n1 becomes the leader although it can't reach any other server.");
    }

    @Test
    void afterTroubleServersGetTenSecondsAndNoMore() throws Exception {
        String sleeps = """
                def load(self):
                    super().load()
                    self.started = self.world.now
                def run_for_leader(self):
                    if self.world.now - self.started > %d:
                        super().run_for_leader()
                """;
        var story = new Story(
                5,
                1,
                List.of(),
                List.of(Fault.crash(1, Fault.FOREVER, "n5")),
                List.of(ClientRequest.of(0, 1, "n1", "whoLeads")));

        assertThat(replayed(sleeps.replace("%d", "9000"), story)).isEqualTo("It passes.");
        assertThat(replayed(sleeps.replace("%d", "11000"), story))
                .isEqualTo("Ten seconds after the last fault, n1 names no leader.");
    }

    @Test
    @Tag("long")
    void aDirectedStoryGivesTheSameRunWithoutItsDirector() throws Exception {
        LabRules rules = LAST.rules();
        var directed = new ArrayList<SimulatedRun>();
        for (int seed = 0; seed < 60; seed++) {
            var random = new StoryRandom(seed * 7_919L);
            rules.director(random)
                    .ifPresent(director -> directed.add(SimulatedRun.directed(
                            rules,
                            5,
                            random.nextInt(99),
                            new RandomFaultInjector(rules, random, 2, Map.of()),
                            director)));
        }
        try (ExecutionSlot slot = Fixture.programRunner().acquire(JudgingListener.NONE);
                var judge = LabJudge.open(slot, LAST, python(SOLUTION))) {
            judge.program().play(directed.iterator(), _ -> {});
            List<SimulatedRun> again = directed.stream()
                    .map(run -> SimulatedRun.of(rules, run.recordedStory()))
                    .toList();
            judge.program().play(again.iterator(), _ -> {});

            assertThat(directed).hasSizeGreaterThan(40).allMatch(run -> rules.isFair(run.recordedStory()));
            assertThat(again.stream().map(SimulatedRun::notes).toList())
                    .isEqualTo(directed.stream().map(SimulatedRun::notes).toList());
            assertThat(again.stream().map(SimulatedRun::now).toList())
                    .isEqualTo(directed.stream().map(SimulatedRun::now).toList());
        }
    }
}
