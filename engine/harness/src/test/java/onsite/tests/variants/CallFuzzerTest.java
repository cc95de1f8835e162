package onsite.tests.variants;

import static onsite.tests.Values.constructed;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import onsite.exercise.Signature;
import onsite.exercise.Signature.Method;
import onsite.tests.Calls;
import onsite.tests.Calls.Call;
import onsite.tests.Rand;
import org.junit.jupiter.api.Test;

class CallFuzzerTest {
    private static final Signature.ClassOf LOCKS = new Signature.ClassOf(
            "Locks",
            List.of(),
            List.of(
                    Method.parse("lock(time: int, until: int) -> int"),
                    Method.parse("pay(time: int, amount: int) -> int")));
    private static final Calls SOURCE =
            constructed().call("lock", 1, 4).call("pay", 3, 5).build();

    private static boolean isValid(Calls calls) {
        int before = 0;
        for (Call call : calls.calls()) {
            int time = call.intAt(0);
            int number = call.intAt(1);
            boolean fits =
                    call.method().equals("lock") ? time < number && number <= 1_000_000 : Math.abs(number) <= 1_000;
            if (time <= before || time > 1_000_000 || !fits) {
                return false;
            }
            before = time;
        }
        return true;
    }

    private static List<Calls> fuzzed(long seed) {
        var fuzzer = new CallFuzzer(LOCKS, CallFuzzerTest::isValid);
        var random = Rand.seeded(seed);
        return IntStream.range(0, 2_000)
                .boxed()
                .flatMap(_ -> fuzzer.fuzz(List.of(SOURCE, SOURCE), random).stream())
                .toList();
    }

    @Test
    void everySequenceIsValidAndTheSameSeedGivesTheSameOnes() {
        assertThat(fuzzed(1))
                .hasSizeGreaterThan(1_000)
                .allMatch(CallFuzzerTest::isValid)
                .isEqualTo(fuzzed(1));
    }

    @Test
    void sourcesFollowEachOtherWithAllOrSomeOfTheirMethods() {
        assertThat(fuzzed(2))
                .contains(SOURCE.call("lock", 4, 7).call("pay", 6, 5))
                .contains(constructed().call("lock", 1, 4).call("lock", 2, 5).build());
    }

    @Test
    void timesAndNumbersReachTheirLimits() {
        assertThat(fuzzed(3))
                .flatMap(Calls::calls)
                .contains(new Call("lock", List.of(999_997, 1_000_000)), new Call("pay", List.of(1_000_000, 5)))
                .contains(new Call("pay", List.of(3, 1_000)), new Call("pay", List.of(3, -1_000)));
    }
}
