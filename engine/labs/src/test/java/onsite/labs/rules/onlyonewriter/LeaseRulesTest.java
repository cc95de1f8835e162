package onsite.labs.rules.onlyonewriter;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import onsite.labs.world.ClientRequest;
import onsite.labs.world.Fault;
import onsite.labs.world.HandlerCall;
import onsite.labs.world.JsonValues;
import onsite.labs.world.RuleViolation;
import onsite.labs.world.ServerAction;
import onsite.labs.world.SimulatedRun;
import onsite.labs.world.Story;
import org.junit.jupiter.api.Test;

/// Plays stories with servers whose responses are given.
class LeaseRulesTest {
    private static SimulatedRun played(List<ClientRequest> requests, List<Fault> faults, String... responses) {
        SimulatedRun run = SimulatedRun.of(new LeaseRules(3), new Story(2, 1, requests, faults, List.of()));
        var left = new ArrayDeque<>(List.of(responses));
        for (Optional<HandlerCall> call = run.next(); call.isPresent(); call = run.next()) {
            String client =
                    String.valueOf(JsonValues.list(call.get().arguments()).getFirst());
            run.did(
                    call.get().method().equals(HandlerCall.START)
                            ? List.of()
                            : List.of(new ServerAction(ServerAction.Kind.REPLY, client, "", left.remove())));
        }
        return run;
    }

    private static ClientRequest ask(int at, int worker, String method, Object... arguments) {
        return ClientRequest.of(at, worker, "n1", method, arguments);
    }

    @Test
    void aWorkerSendsItsTokenAndOneWithoutATokenSkipsTheWrite() {
        SimulatedRun run = played(
                List.of(
                        ask(10, 1, "acquire"),
                        ask(20, 2, "acquire"),
                        ask(30, 2, "write", "b"),
                        ask(40, 1, "write", "a")),
                List.of(),
                "7",
                "0",
                "true");

        assertThat(run.answers()).hasSize(3);
        assertThat(run.answers().getLast().request()).isEqualTo(ClientRequest.of(40, 1, "n2", "write", 7, "a"));
        assertThat(run.mistake()).isEmpty();
    }

    @Test
    void aLeaseLastsForASecondFromItsRequest() {
        assertThat(played(List.of(ask(10, 1, "acquire"), ask(1_008, 2, "acquire")), List.of(), "1", "2")
                        .mistake())
                .isEmpty();
        assertThat(played(List.of(ask(10, 1, "acquire"), ask(1_007, 2, "acquire")), List.of(), "1", "2")
                        .mistake()
                        .map(RuleViolation::sentence))
                .contains("Client 2 gets the lock, but client 1's lease lasts for another 1 ms.");
    }

    @Test
    void onlyARecentRestartExcusesALockThatNobodyGets() {
        List<ClientRequest> requests = List.of(ask(3_000, 1, "acquire"));

        assertThat(played(requests, List.of(Fault.crash(1_400, 1_600, "n1")), "0")
                        .mistake())
                .isEmpty();
        assertThat(played(requests, List.of(Fault.crash(1_400, 1_500, "n1")), "0")
                        .mistake()
                        .map(RuleViolation::sentence))
                .contains("Client 1 can't get the lock, although nobody has it.");
    }
}
