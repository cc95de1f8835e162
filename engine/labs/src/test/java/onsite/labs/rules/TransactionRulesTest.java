package onsite.labs.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import onsite.labs.rules.bookatrip.TripSagaRules;
import onsite.labs.rules.twobanks.BankTransferRules;
import onsite.labs.world.ClientRequest;
import onsite.labs.world.Fault;
import onsite.labs.world.HandlerCall;
import onsite.labs.world.JsonValues;
import onsite.labs.world.LabRules;
import onsite.labs.world.RuleViolation;
import onsite.labs.world.ServerAction;
import onsite.labs.world.SimulatedRun;
import onsite.labs.world.Story;
import onsite.labs.world.StoryRandom;
import org.junit.jupiter.api.Test;

/// What the broken versions of two-banks and book-a-trip don't show.
class TransactionRulesTest {
    private static final LabRules BANKS = new BankTransferRules(3);
    private static final LabRules TRIPS = new TripSagaRules(2);
    private static final ClientRequest ROME = ClientRequest.of(10, 1, "n1", "book", "Rome");

    @Test
    void aBalanceHasToBeAWholeNumber() {
        var story = new Story(3, 1, List.of(ClientRequest.of(10, 1, "n2", "balance")), List.of(), List.of());

        assertThat(mistake(BANKS, story, (_, client) -> List.of(reply(client, "100"))))
                .hasValue("n2 returns \"100\" as its balance.");
    }

    @Test
    void onlyALackOfMoneyExcusesAnUndisturbedRefusal() {
        BiFunction<String, String, List<ServerAction>> refuses =
                (_, client) -> List.of(new ServerAction(ServerAction.Kind.REFUSE, client, "", "\"no\""));

        assertThat(mistake(BANKS, transferOf(101), refuses)).isEmpty();
        assertThat(mistake(BANKS, transferOf(100), refuses))
                .hasValue("n1 has enough money and nothing is in the way, but n3 refuses the transfer of 100.");
    }

    @Test
    void onlyThePartnerOfABankThatIsGoneMayWait() {
        assertThat(mistake(BANKS, withoutN1("n2"), (_, _) -> List.of())).isEmpty();
        assertThat(mistake(BANKS, withoutN1("n3"), (_, _) -> List.of()))
                .hasValue("Everything except n1 has worked for 5 seconds, but n3 doesn't return its balance.");
    }

    @Test
    void aTripNeedsTrueOrFalse() {
        assertThat(mistake(TRIPS, trips(ROME), (_, client) -> List.of(reply(client, "booked"))))
                .hasValue("n1 replies \"booked\", instead of true or false.");
    }

    @Test
    void givingUpOnATripNeedsAReason() {
        assertThat(mistake(TRIPS, trips(ROME), (_, client) -> List.of(reply(client, false))))
                .hasValue("Everything works and nobody has refused, but n1 gives up on the trip to Rome.");
    }

    @Test
    void anOrderNeedsACustomer() {
        var swapped = new ServerAction(ServerAction.Kind.SEND, "flights", "order", "[\"Rome\",\"key\"]");

        assertThat(mistake(TRIPS, trips(ROME), (method, _) -> method.equals("book") ? List.of(swapped) : List.of()))
                .hasValue("n1 orders for the trip \"key\", which no customer asked for.");
    }

    @Test
    void nobodyIsAccusedIfCancellationsFailForever() {
        Story story = trips(ClientRequest.of(1, 2, "hotel", "failCancellations", true), ROME);

        assertThat(mistake(TRIPS, story, (_, _) -> List.of())).isEmpty();
    }

    /// Otherwise, the 5 seconds to recover would begin while messages are still late.
    @Test
    void aStoryGoesOnUntilItsLateMessagesHaveArrived() {
        var random = new StoryRandom(1);
        for (int i = 0; i < 6_000; i++) {
            int stage = 1 + i / 2_000;
            LabRules rules = i % 2 == 0 ? new BankTransferRules(stage) : new TripSagaRules(stage);
            Story story = rules.story(random, 2 + random.nextInt(12));
            int last = story.requests().getLast().at();
            assertThat(story.faults())
                    .as(story::json)
                    .filteredOn(it -> it.kind().hitsLink())
                    .allMatch(it -> it.until() + it.amount() <= last);
        }
    }

    @Test
    void noMessageTakesTwoSeconds() {
        Fault late = Fault.of(Fault.Kind.LATE, 1, 100, 1_000, "n1", "hotel");
        Fault twice = Fault.of(Fault.Kind.TWICE, 50, 100, 990, "n1", "hotel");

        assertThat(TRIPS.isFair(trips().with(List.of(ROME), List.of(late, twice))))
                .isTrue();
        assertThat(TRIPS.isFair(trips().with(List.of(ROME), List.of(late, twice.with(995, 0)))))
                .isFalse();
    }

    private static Story transferOf(int amount) {
        return new Story(
                3, 1, List.of(ClientRequest.of(10, 1, "n3", "transfer", "n1", "n2", amount)), List.of(), List.of());
    }

    private static Story withoutN1(String asked) {
        return new Story(
                3,
                1,
                transferOf(70).requests(),
                List.of(Fault.crash(20, Fault.FOREVER, "n1")),
                List.of(ClientRequest.of(0, 2, asked, "balance")));
    }

    private static Story trips(ClientRequest... requests) {
        return new Story(1, 1, List.of(requests), List.of(), List.of());
    }

    private static ServerAction reply(String client, Object value) {
        return new ServerAction(ServerAction.Kind.REPLY, client, "", JsonValues.json(value));
    }

    /// @param server gets the method, and the client or sender
    private static Optional<String> mistake(
            LabRules rules, Story story, BiFunction<String, String, List<ServerAction>> server) {
        SimulatedRun run = SimulatedRun.of(rules, story);
        for (Optional<HandlerCall> next = run.next(); next.isPresent(); next = run.next()) {
            HandlerCall call = next.get();
            String caller = String.valueOf(JsonValues.list(call.arguments()).getFirst());
            run.did(call.method().equals(HandlerCall.START) ? List.of() : server.apply(call.method(), caller));
        }
        return run.mistake().map(RuleViolation::sentence);
    }
}
