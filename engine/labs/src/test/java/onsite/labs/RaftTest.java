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
import java.util.Random;
import onsite.exercise.Language;
import onsite.exercise.Progress;
import onsite.exercise.Slug;
import onsite.labs.program.Source;
import onsite.labs.search.Search;
import onsite.labs.world.Chaos;
import onsite.labs.world.Fault;
import onsite.labs.world.Request;
import onsite.labs.world.Rules;
import onsite.labs.world.Run;
import onsite.labs.world.Story;
import onsite.workshop.Workplace;
import org.junit.jupiter.api.Test;

/// What the lab's own solutions and broken versions don't show about its rules.
class RaftTest {
    private static final Stage LAST = Objects.requireNonNull(Fixture.LABS.labs().get(new Slug("raft")))
            .stages()
            .getLast();
    private static final String SOLUTION =
            Objects.requireNonNull(LAST.solutions().get(Language.PYTHON)).text();

    private static Source python(String text) {
        assumeTrue(Fixture.workshop().toolchain(Language.PYTHON).isPresent(), "needs Python");
        return new Source(Language.PYTHON, "Raft", text, Optional.of(SOLUTION));
    }

    private static String verdict(String text, int stories) throws Exception {
        try (Workplace place = Fixture.workshop().enter(Progress.NONE);
                var judge = LabJudge.open(place, LAST, python(text))) {
            return LabCheck.told(judge.judge(new Search.Plan(List.of(), stories, 1), Progress.NONE, _ -> false));
        }
    }

    private static String replayed(String methods, Story story) throws Exception {
        String text = "from solution import Raft as Solution\nclass Raft(Solution):\n" + methods.indent(4);
        try (Workplace place = Fixture.workshop().enter(Progress.NONE);
                var judge = LabJudge.open(place, LAST, python(text))) {
            return LabCheck.told(judge.replay(story));
        }
    }

    private static Story settled(String method, Object... arguments) {
        return new Story(5, 1, List.of(Request.of(2_000, 1, "n1", method, arguments)), List.of(), List.of());
    }

    @Test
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
                        settled("whoLeads").with(List.of(Request.of(3_000, 1, "n1", "whoLeads")), List.of())))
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
                List.of(Request.of(0, 1, "n1", "whoLeads")));

        assertThat(replayed(sleeps.replace("%d", "9000"), story)).isEqualTo("It passes.");
        assertThat(replayed(sleeps.replace("%d", "11000"), story))
                .isEqualTo("Ten seconds after the last fault, n1 names no leader.");
    }

    @Test
    void aDirectedStoryGivesTheSameRunWithoutItsDirector() throws Exception {
        Rules rules = LAST.rules();
        var directed = new ArrayList<Run>();
        for (int seed = 0; seed < 60; seed++) {
            var random = new Random(seed * 7_919L);
            rules.director(random)
                    .ifPresent(director -> directed.add(Run.directed(
                            rules, 5, random.nextInt(99), new Chaos(rules, random, 2, Map.of()), director)));
        }
        try (Workplace place = Fixture.workshop().enter(Progress.NONE);
                var judge = LabJudge.open(place, LAST, python(SOLUTION))) {
            judge.program().play(directed.iterator(), _ -> {});
            List<Run> again =
                    directed.stream().map(run -> Run.of(rules, run.told())).toList();
            judge.program().play(again.iterator(), _ -> {});

            assertThat(directed).hasSizeGreaterThan(40).allMatch(run -> rules.isFair(run.told()));
            assertThat(again.stream().map(Run::notes).toList())
                    .isEqualTo(directed.stream().map(Run::notes).toList());
            assertThat(again.stream().map(Run::now).toList())
                    .isEqualTo(directed.stream().map(Run::now).toList());
        }
    }
}
