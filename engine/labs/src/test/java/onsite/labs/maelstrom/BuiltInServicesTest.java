package onsite.labs.maelstrom;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BuiltInServicesTest {
    private static final String READ = "{'type':'read','key':'x'}";

    private long nanos;
    private final BuiltInServices services = new BuiltInServices(() -> nanos, new Random(1));

    private JsonNode ask(String node, String service, String body) {
        return services.answer(new MessageEnvelope(node, service, (ObjectNode) Script.json(body)));
    }

    private void write(String node, String service, String key, int value) {
        assertThat(ask(node, service, "{'type':'write','key':'%s','value':%d}".formatted(key, value))
                        .path("type")
                        .asText())
                .isEqualTo("write_ok");
    }

    private int read(String node, String service, String key) {
        return ask(node, service, READ.replace("x", key)).path("value").asInt();
    }

    @Test
    void linKvComparesValuesAndNamesItsErrors() {
        String cas = "{'type':'cas','key':'x','from':{'b':2,'a':1},'to':3}";
        assertThat(ask("n0", "lin-kv", READ).path("code").asInt()).isEqualTo(20);
        assertThat(ask("n0", "lin-kv", cas).path("code").asInt()).isEqualTo(20);
        assertThat(ask(
                                "n0",
                                "lin-kv",
                                "{'type':'cas','key':'x','from':0,'to':{'a':1,'b':2},'create_if_not_exists':true}")
                        .has("code"))
                .isFalse();
        assertThat(ask("n1", "lin-kv", cas).has("code")).isFalse();
        assertThat(ask("n1", "lin-kv", cas).path("code").asInt()).isEqualTo(22);
        assertThat(read("n2", "lin-kv", "x")).isEqualTo(3);
        assertThat(ask("n0", "lin-kv", "{'type':'write','key':'x'}")
                        .path("code")
                        .asInt())
                .isEqualTo(12);
        assertThat(ask("n0", "lin-kv", "{'type':'ts'}").path("code").asInt()).isEqualTo(10);
    }

    @Test
    void seqKvIsStaleButNeverGoesBackAcrossKeys() {
        int stale = 0;
        int last = 0;
        for (int i = 1; i <= 200; i++) {
            write("n0", "seq-kv", "x", i);
            write("n0", "seq-kv", "y", i);
            assertThat(read("n0", "seq-kv", "y")).isEqualTo(i);
            int y = read("n1", "seq-kv", "y");
            assertThat(y).isBetween(last, i);
            assertThat(read("n1", "seq-kv", "x")).isBetween(y, i);
            stale += y < i ? 1 : 0;
            last = y;
        }
        assertThat(stale).isGreaterThan(50);
    }

    @Test
    void aChangeBringsANodeOfSeqKvUpToDate() {
        for (int i = 1; i <= 50; i++) {
            write("n0", "seq-kv", "x", i);
            write("n1", "seq-kv", "own", i);
            assertThat(read("n1", "seq-kv", "x")).isEqualTo(i);
        }
    }

    @Test
    void aChangeInSeqKvNeverSucceedsOnAStaleValue() {
        for (int i = 1; i <= 50; i++) {
            write("n0", "seq-kv", "x", i);
            assertThat(ask("n1", "seq-kv", "{'type':'cas','key':'x','from':%d,'to':-1}".formatted(i - 1))
                            .has("code"))
                    .isTrue();
        }
    }

    @Test
    void replicasOfLwwKvDisagreeUntilTheyGossip() {
        write("n0", "lww-kv", "x", 1);
        nanos += 100_000_000;
        write("n0", "lww-kv", "x", 2);
        assertThat(IntStream.range(0, 50).map(_ -> read("n0", "lww-kv", "x"))).contains(0, 2);

        nanos += 1_000_000_000;
        assertThat(IntStream.range(0, 50).map(_ -> read("n0", "lww-kv", "x"))).containsOnly(2);
    }

    @Test
    void timestampsIncrease() {
        assertThat(ask("n0", "lin-tso", "{'type':'ts'}").path("ts").asLong())
                .isLessThan(ask("n1", "lin-tso", "{'type':'ts'}").path("ts").asLong());
    }
}
