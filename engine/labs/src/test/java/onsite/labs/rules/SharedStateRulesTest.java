package onsite.labs.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import onsite.labs.rules.oldprice.CacheInvalidationRules;
import onsite.labs.rules.ratelimiter.RateLimiterRules;
import onsite.labs.rules.transactions.IsolationRules;
import onsite.labs.rules.writelater.WriteBehindRules;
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

/// The limits of Transactions, Shared rate limiter, The old price and Write later.
class SharedStateRulesTest {
    private static Optional<String> judged(
            LabRules rules, Story story, Function<HandlerCall, List<ServerAction>> program) {
        SimulatedRun run = SimulatedRun.of(rules, story);
        for (Optional<HandlerCall> call = run.next(); call.isPresent(); call = run.next()) {
            run.did(call.get().method().equals(HandlerCall.START) ? List.of() : program.apply(call.get()));
        }
        assertThat(rules.isFair(story)).isTrue();
        return run.mistake().map(RuleViolation::sentence);
    }

    private static ServerAction reply(HandlerCall call, String json) {
        String client = String.valueOf(JsonValues.list(call.arguments()).getFirst());
        return new ServerAction(ServerAction.Kind.REPLY, client, "", json);
    }

    private static Function<HandlerCall, List<ServerAction>> always(String json) {
        return call -> List.of(reply(call, json));
    }

    private static Story story(int servers, List<ClientRequest> requests, Fault... faults) {
        return new Story(servers, 1, requests, List.of(faults), List.of());
    }

    /// @param steps such as `write T1 a plum1`
    private static Story transactions(String... steps) {
        var requests = new ArrayList<ClientRequest>();
        for (String step : steps) {
            List<String> words = List.of(step.split(" ", -1));
            Object[] arguments = words.subList(1, words.size()).toArray();
            requests.add(ClientRequest.of(30 * (requests.size() + 1), 1, "n1", words.getFirst(), arguments));
        }
        return story(1, requests);
    }

    /// An unfair story would pass every program without a word.
    @Test
    void allIsolationStoriesAreFair() {
        var random = new StoryRandom(1);
        for (int i = 0; i < 300; i++) {
            var isolation = new IsolationRules(2 + i % 3);
            assertThat(isolation.isFair(isolation.story(random, 2 + i % 12))).isTrue();
        }
    }

    @Test
    void writeSkewIsAMistakeFromStageThree() {
        Story skew = transactions(
                "begin T1",
                "begin T2",
                "read T1 a",
                "read T2 b",
                "write T1 b plum1",
                "write T2 a plum2",
                "commit T1",
                "commit T2");
        Function<HandlerCall, List<ServerAction>> commitsAll =
                call -> List.of(reply(call, call.method().equals("commit") ? "true" : "null"));

        assertThat(judged(new IsolationRules(2), skew, commitsAll)).isEmpty();
        assertThat(judged(new IsolationRules(3), skew, commitsAll))
                .hasValue(
                        "Both commit, but no order explains it: T2 misses T1's change to \"b\", and T1 misses T2's change to \"a\".");
    }

    @Test
    void aDeadValueIsFoundInTheServersFields() {
        Story aborted = transactions("begin T1", "write T1 a plum1", "abort T1");
        Function<String, Function<HandlerCall, List<ServerAction>>> keeping = json ->
                call -> List.of(reply(call, "null"), new ServerAction(ServerAction.Kind.KNOWS, "old", "", json));

        assertThat(judged(new IsolationRules(4), aborted, keeping.apply("[\"plum12\"]")))
                .isEmpty();
        assertThat(judged(new IsolationRules(4), aborted, keeping.apply("[\"plum1\"]")))
                .hasValueSatisfying(it -> assertThat(it).startsWith("n1 still keeps \"plum1\""));
    }

    @Test
    void theEleventhRequestMayComeASecondAfterTheFirstButNoSooner() {
        Function<Integer, Story> lastAt = last -> story(
                1,
                IntStream.range(0, 11)
                        .mapToObj(i -> ClientRequest.of(i < 10 ? 10 : last, 1 + i, "n1", "allow", "Ann"))
                        .toList());

        assertThat(judged(new RateLimiterRules(1), lastAt.apply(1_010), always("true")))
                .isEmpty();
        assertThat(judged(new RateLimiterRules(1), lastAt.apply(1_009), always("true")))
                .hasValue("Ann gets 11 requests through within 999 ms.");
    }

    /// n1 allows everything at once, and n2 after 1,100 ms.
    private static List<ServerAction> allowsSlowlyOnN2(HandlerCall call) {
        return call.server().equals("n2") && call.method().equals("allow")
                ? List.of(new ServerAction(ServerAction.Kind.AFTER, "1100", "later", call.arguments()))
                : List.of(reply(call, "true"));
    }

    @Test
    void aRequestThatWaitsNeedsRoomInOneOfTheSecondsAroundIt() {
        Function<Integer, Story> secondBurstAt = at -> {
            var requests = new ArrayList<>(List.of(ClientRequest.of(500, 21, "n2", "allow", "Ann")));
            for (int i = 1; i <= 20; i++) {
                requests.add(ClientRequest.of(i <= 10 ? 10 : at, i, "n1", "allow", "Ann"));
            }
            return story(3, requests, Fault.of(Fault.Kind.LATE, 490, 510, 1_100, "n2", "n1"));
        };
        var rules = new RateLimiterRules(2);
        assertThat(judged(rules, secondBurstAt.apply(2_010), SharedStateRulesTest::allowsSlowlyOnN2))
                .isEmpty();
        assertThat(judged(rules, secondBurstAt.apply(2_009), SharedStateRulesTest::allowsSlowlyOnN2))
                .hasValue("Ann gets 21 requests through within 1,999 ms, so more than 10 in one second.");
    }

    @Test
    void aLateYesIsTooLateInGoodTimes() {
        Story story = story(3, List.of(ClientRequest.of(10, 1, "n2", "allow", "Ann")));
        assertThat(judged(new RateLimiterRules(2), story, SharedStateRulesTest::allowsSlowlyOnN2))
                .hasValue("n2 takes over half a second to respond to Ann.");
    }

    @Test
    void aServerThatIsCutOffHasThreeSecondsToOpenAgain() {
        Fault cut = Fault.of(Fault.Kind.CUT, 1, 9_000, 0, "n3");
        Function<Integer, Story> at = time -> story(3, List.of(ClientRequest.of(time, 1, "n3", "allow", "Ann")), cut);

        assertThat(judged(new RateLimiterRules(3), at.apply(2_900), always("false")))
                .isEmpty();
        assertThat(judged(new RateLimiterRules(3), at.apply(3_100), always("false")))
                .isPresent();
    }

    @Test
    void aChangeThatTheDatabaseNeverGotCannotBeConfirmed() {
        Story change = story(3, List.of(ClientRequest.of(10, 1, "n1", "change", "tea", "3.50")));

        assertThat(judged(new CacheInvalidationRules(1), change, always("null")))
                .hasValue("n1 confirms the price \"3.50\", but the database doesn't have it.");
    }

    @Test
    void aViewHasToReachTheDatabaseEvenIfNobodyAsksForIt() {
        Story view = story(1, List.of(ClientRequest.of(10, 1, "n1", "view", "cats")));

        assertThat(judged(new WriteBehindRules(1), view, always("null")))
                .hasValue("n1 confirmed 1 view of cats, but 2 seconds later, the database has 0.");
        assertThat(judged(
                        new WriteBehindRules(2),
                        view.with(view.requests(), List.of(Fault.crash(2, 5, "n1"))),
                        always("null")))
                .hasValue(
                        "n1 confirmed 1 view of cats, but after 5 seconds in which everything works, the database has 0.");
    }

    @Test
    void aBeginAndACommitCanArriveInTheSameMillisecond() {
        Story slow = transactions("begin T1", "begin T2", "commit T1");
        Story fast = slow.with(slow.requests().stream().map(it -> it.at(30)).toList(), List.of());
        var calls = new ArrayList<HandlerCall>();
        Function<HandlerCall, List<ServerAction>> noting = call -> {
            calls.add(call);
            return List.of(reply(call, "true"));
        };

        assertThat(judged(new IsolationRules(1), fast, noting)).isEmpty();
        assertThat(calls).extracting(HandlerCall::method).containsExactly("begin", "begin", "commit");
        assertThat(calls)
                .extracting(HandlerCall::clock)
                .containsOnly(calls.getFirst().clock());
    }

    @Test
    void resultsOfTheWrongTypeGetASentence() {
        Function<String, Story> asking = method -> story(1, List.of(ClientRequest.of(10, 1, "n1", method, "cats")));

        assertThat(judged(new IsolationRules(1), transactions("begin T1", "commit T1"), always("[]")))
                .hasValue("T1's commit returns [] instead of true or false.");
        assertThat(judged(new RateLimiterRules(1), asking.apply("allow"), always("1")))
                .hasValue("n1 returns 1 instead of true or false.");
        assertThat(judged(new CacheInvalidationRules(1), asking.apply("price"), always("null")))
                .hasValue("n1 returns null for cats, but the database hasn't had that price.");
        assertThat(judged(new WriteBehindRules(1), asking.apply("views"), always("\"0\"")))
                .hasValue("n1 returns \"0\" as the number of views.");
    }
}
