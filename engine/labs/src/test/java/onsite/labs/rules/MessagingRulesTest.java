package onsite.labs.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import onsite.labs.rules.delayedjobs.DelayedJobsRules;
import onsite.labs.rules.shiponce.ExactlyOnceShippingRules;
import onsite.labs.rules.smallkafka.SmallKafkaRules;
import onsite.labs.world.ClientRequest;
import onsite.labs.world.Fault;
import onsite.labs.world.HandlerCall;
import onsite.labs.world.JsonValues;
import onsite.labs.world.LabRules;
import onsite.labs.world.RuleViolation;
import onsite.labs.world.ServerAction;
import onsite.labs.world.SimulatedRun;
import onsite.labs.world.Story;
import org.junit.jupiter.api.Test;

/// Plays stories with a server whose responses are given. An empty one means none.
class MessagingRulesTest {
    private static final String TEA = "\"tea\"";
    private static final String NO_JOB = "\"\"";
    private static final String ALL = "[[0,0,[]],[1,0,[]],[2,0,[]],[3,0,[]]]";

    /// Empty if nothing is wrong.
    private static String mistake(
            LabRules rules, List<ClientRequest> requests, List<Fault> faults, String... responses) {
        int servers = rules instanceof ExactlyOnceShippingRules ? 2 : 1;
        SimulatedRun run = SimulatedRun.of(rules, new Story(servers, 1, requests, faults, List.of()));
        var left = new ArrayDeque<>(List.of(responses));
        for (Optional<HandlerCall> call = run.next(); call.isPresent(); call = run.next()) {
            String client =
                    String.valueOf(JsonValues.list(call.get().arguments()).getFirst());
            String response = call.get().method().equals(HandlerCall.START) ? "" : left.remove();
            run.did(
                    response.isEmpty()
                            ? List.of()
                            : List.of(new ServerAction(ServerAction.Kind.REPLY, client, "", response)));
        }
        return run.mistake().map(RuleViolation::sentence).orElse("");
    }

    /// Each from another client.
    private static ClientRequest ask(int at, String method, Object... arguments) {
        return ClientRequest.of(at, at, "n1", method, arguments);
    }

    private static String retry(int at, String response) {
        List<ClientRequest> requests =
                List.of(ask(10, "schedule", "tea", 0), ask(100, "take", "w1"), ask(at, "take", "w2"));
        return mistake(new DelayedJobsRules(2), requests, List.of(), "null", TEA, response);
    }

    @Test
    void aRetryMayComeAnywhereBetweenItsWaitAndItsJitter() {
        assertThat(retry(2_000, TEA)).isEqualTo("w2 gets \"tea\", although w1 still holds it.");
        assertThat(retry(3_000, TEA)).contains("98 ms too early");
        assertThat(retry(3_100, TEA)).isEmpty();
        assertThat(retry(4_100, NO_JOB)).isEmpty();
        assertThat(retry(4_110, NO_JOB)).startsWith("w2 gets no job, although attempt 2 of");
    }

    @Test
    void aTakeThatACrashInterruptsMayHaveUsedAnAttemptOrNot() {
        List<ClientRequest> requests =
                List.of(ask(10, "schedule", "tea", 0), ask(100, "take", "w1"), ask(1_000, "take", "w2"));
        List<Fault> crash = List.of(Fault.crash(105, 110, "n1"));
        var rules = new DelayedJobsRules(3);

        assertThat(mistake(rules, requests, crash, "null", "", TEA)).isEmpty();
        assertThat(mistake(rules, requests, crash, "null", "", NO_JOB)).isEmpty();
        assertThat(mistake(rules, requests, crash, "null", NO_JOB, NO_JOB)).startsWith("w2 gets no job");
        assertThat(mistake(rules, requests, List.of(), "null", "", TEA))
                .isEqualTo("n1 is up, but doesn't respond in time to client 100's “take”.");
    }

    private static String secondConsumer(int stage, int at, List<Fault> faults) {
        List<ClientRequest> polls = List.of(ask(10, "poll", "billing", "ann"), ask(at, "poll", "billing", "ben"));
        return mistake(new SmallKafkaRules(stage), polls, faults, ALL, ALL);
    }

    @Test
    void onlySilenceOrACrashTakesPartitionsFromTheirOwner() {
        String stolen = "ben gets partition 0, although ann still owns it.";

        assertThat(secondConsumer(2, 5_000, List.of())).isEqualTo(stolen);
        assertThat(secondConsumer(3, 2_000, List.of())).isEqualTo(stolen);
        assertThat(secondConsumer(3, 2_010, List.of())).isEmpty();
        assertThat(secondConsumer(4, 100, List.of(Fault.crash(50, 60, "n1")))).isEmpty();
    }

    @Test
    void requestsThatOverlapMayTakeEffectInEitherOrder() {
        var rules = new SmallKafkaRules(1);
        ClientRequest first = ask(10, "publish", "a", "paid");

        assertThat(mistake(rules, List.of(first, first.by(2)), List.of(), "[0,1]", "[0,0]"))
                .isEmpty();
        assertThat(mistake(rules, List.of(first, first.at(50)), List.of(), "[0,1]", "[0,0]"))
                .isEqualTo("\"paid\" gets offset 1, although partition 0 had 0 values before it.");
    }

    @Test
    void aReplyOfTheWrongTypeGetsASentence() {
        List<ClientRequest> poll = List.of(ask(10, "poll", "billing", "ann"), ask(50, "done", "billing", "ann", 0, 0));
        for (String wrong : List.of("7", "[7]", "[[4,0,[]]]", "[[0,0,[1]]]", "[[null,0,[]]]")) {
            assertThat(mistake(new SmallKafkaRules(2), poll, List.of(), wrong))
                    .startsWith("n1 responds to poll with " + wrong + " instead of");
        }
        assertThat(mistake(new DelayedJobsRules(2), List.of(ask(1, "deadLetters")), List.of(), "[1]"))
                .endsWith("instead of a list of names.");
        List<ClientRequest> order = List.of(ask(10, "order", "ann", "k1", "tea"));
        assertThat(mistake(new ExactlyOnceShippingRules(1), order, List.of(), "0"))
                .isEqualTo("n1 responds to order with 0 instead of a positive integer.");
    }
}
