package onsite.labs.rules.likecounter;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import onsite.labs.world.ClientRequest;
import onsite.labs.world.Fault;
import onsite.labs.world.Fault.Kind;
import onsite.labs.world.RuleViolation;
import onsite.labs.world.SimulatedRun;
import onsite.labs.world.Story;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// When a server owes a response, as the statements describe it. Here, n1 gets a like at 1,000 ms and never responds.
class LikeCounterRulesTest {
    private static Optional<String> silence(int stage, Fault... faults) {
        List<ClientRequest> like = List.of(ClientRequest.of(1_000, 1, "n1", "like"));
        var story = new Story(stage == 3 ? 5 : 3, 1, like, List.of(faults), List.of());
        SimulatedRun run = SimulatedRun.of(new LikeCounterRules(stage), story);
        while (run.next().isPresent()) {
            run.did(List.of());
        }
        return run.mistake().map(RuleViolation::sentence);
    }

    /// A fault that lasts for one millisecond.
    private static Fault blip(Kind kind, int at, String from, String to) {
        return Fault.of(kind, at, at + 1, kind == Kind.LOST ? 0 : 10, from, to);
    }

    @ParameterizedTest
    @EnumSource(names = {"LOST", "LATE", "TWICE"})
    void anExactCounterOwesAResponseOnlyWhileThreeServersAreHealthy(Kind kind) {
        Fault first = blip(kind, 1_001, "n1", "n2");
        Fault second = blip(kind, 1_006, "n3", "n1");

        assertThat(silence(3, first, second)).contains("3 of 5 servers work, but n1 doesn't respond to client 1.");
        assertThat(silence(3, first, second, blip(kind, 1_001, "n1", "n4"))).isEmpty();
    }

    @Test
    void messagesLostLongBeforeTheRequestAreNoExcuse() {
        assertThat(silence(
                        3,
                        blip(Kind.LOST, 900, "n1", "n2"),
                        blip(Kind.LOST, 900, "n1", "n3"),
                        blip(Kind.LOST, 900, "n1", "n4")))
                .contains("Everything works, but n1 doesn't respond to client 1.");
    }

    @Test
    void lostMessagesAreNoExcuseBeforeTheTotalHasToBeExact() {
        assertThat(silence(2, blip(Kind.LOST, 1_001, "n1", "n2"), blip(Kind.LOST, 1_001, "n1", "n3")))
                .contains("n1 is up, but it doesn't respond to client 1.");
    }
}
