package onsite.labs.maelstrom;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MessageRouterTest {
    private final EventLoop loop = new EventLoop();
    private final List<JsonNode> delivered = new ArrayList<>();

    private MessageRouter router(Duration latency) {
        var links = new RunSettings.Links(latency, RunSettings.Distribution.CONSTANT, Optional.empty());
        var router = new MessageRouter(loop, links, List.of("n0", "n1"), new Random(1), _ -> {});
        List.of("n0", "n1")
                .forEach(node -> router.connect(node, delivery -> delivered.add(MessageJson.parse(delivery.line()))));
        return router;
    }

    private static String message(String src, String dest, String body) {
        return "{'src':'%s','dest':'%s','body':%s}".formatted(src, dest, body).replace('\'', '"');
    }

    @Test
    void aPartitionStopsOnlyMessagesBetweenNodes() throws InterruptedException {
        MessageRouter router = router(Duration.ZERO);
        router.partition();

        assertThat(router.fromNode("n0", message("n0", "n1", "{}"))).isEmpty();
        assertThat(router.fromNode("n0", message("n0", "c1", "{}"))).isPresent();
        assertThat(router.fromNode("n0", message("n0", "lin-tso", "{'type':'ts','msg_id':7}")))
                .isEmpty();
        loop.runUntil(() -> !delivered.isEmpty());
        router.heal();
        assertThat(router.fromNode("n0", message("n0", "n1", "{}"))).isEmpty();

        assertThat(delivered).map(it -> it.path("src").asText()).containsExactly("lin-tso", "n0");
        assertThat(delivered.getFirst().at("/body/in_reply_to").asInt()).isEqualTo(7);
        assertThat(router.traffic()).isEqualTo(new RunReport.Traffic(4, 1, 1));
    }

    @Test
    void latencyDelaysServersButNotClients() throws InterruptedException {
        MessageRouter router = router(Duration.ofMillis(1));

        assertThat(router.fromNode("n0", message("n0", "n1", "{}"))).isEmpty();
        router.fromClient(new MessageEnvelope("c1", "n1", MessageJson.of("read")));
        loop.runUntil(() -> delivered.size() == 2);

        assertThat(delivered).map(it -> it.path("src").asText()).containsExactly("c1", "n0");
    }

    @Test
    void aNodeMayPassOnAClientsRequest() {
        assertThat(router(Duration.ZERO).fromNode("n0", message("c1", "n1", "{'type':'read'}")))
                .isEmpty();

        assertThat(delivered).map(it -> it.path("src").asText()).containsExactly("c1");
    }

    @Test
    void aRequestForNobodyGetsError1() {
        assertThat(router(Duration.ZERO).fromNode("n0", message("n0", "n2", "{'msg_id':1}")))
                .isEmpty();

        assertThat(delivered.getFirst().at("/body/code").asInt()).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    {"src":"n0","dest":"n1","body":{}} {} | isn't a JSON object
                    {"src":"n0","body":{}}                | without a string in "dest"
                    {"src":"n0","dest":"n1","body":3}     | without an object in "body"
                    {"src":"","dest":"n1","body":{}}      | isn't the node_id from init
                    {"src":"n0","dest":"n2","body":{}}    | for "n2", which doesn't exist
                    """)
    void aMalformedMessageGetsASentence(String line, String words) {
        assertThatThrownBy(() -> router(Duration.ZERO).fromNode("n0", line))
                .hasMessageContainingAll("n0 printed", words);
    }

    @Test
    @Tag("slow")
    void messagesThatNobodyReadsEndTheRun() {
        MessageRouter router = router(Duration.ofHours(1));
        String large = message("n0", "n1", "{'x':'" + "x".repeat(1 << 20) + "'}");

        assertThatThrownBy(() -> IntStream.range(0, 65)
                        .forEach(_ -> assertThat(router.fromNode("n0", large)).isEmpty()))
                .hasMessageContaining("64 MB of messages piled up, most of them for n1");
    }

    @Test
    void aLateAnswerIsNotTakenForTheNextOne() throws InterruptedException {
        var clients = new ClientPool(loop, router(Duration.ZERO));
        var ended = new ArrayList<RequestResponsePair>();
        clients.ask(1, "n0", MessageJson.of("read"), Duration.ZERO, ended::add);
        loop.runUntil(clients::isIdle);
        clients.ask(1, "n0", MessageJson.of("read"), Duration.ofHours(1), ended::add);

        for (int id = 1; id <= 3; id++) {
            clients.receive(new MessageEnvelope(
                    "n1", "c1", MessageJson.of("read_ok").put("value", id).put("in_reply_to", id)));
        }

        assertThat(ended).map(it -> it.response().path("value").asInt()).containsExactly(0, 2);
        assertThat(clients.stray().orElseThrow()).contains("\"in_reply_to\":3");
    }

    @ParameterizedTest
    @CsvSource({
        "GRID,n1,n0 n2 n4",
        "GRID,n3,n0 n4",
        "LINE,n3,n2 n4",
        "TOTAL,n0,n1 n2 n3 n4",
        "TREE2,n1,n0 n3 n4",
        "TREE3,n1,n0 n4",
        "TREE4,n1,n0"
    })
    void topologiesNameTheNeighbors(Topology topology, String node, String neighbors) {
        assertThat(topology.of(List.of("n0", "n1", "n2", "n3", "n4")))
                .containsEntry(node, List.of(neighbors.split(" ")));
    }
}
