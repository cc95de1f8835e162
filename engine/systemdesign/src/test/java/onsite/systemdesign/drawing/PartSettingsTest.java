package onsite.systemdesign.drawing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.simulation.design.Architecture;
import onsite.simulation.design.ArchitectureFile;
import onsite.simulation.design.ComponentKind;
import onsite.simulation.design.Product;
import onsite.systemdesign.drawing.DiagramLayout.Position;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PartSettingsTest {
    private static final String DESIGN = """
            load: {rate: 10/s}
            entry: web
            components:
              web: {kind: service, machines: 1, calls: [part]}
              part: {kind: service, machines: 1, calls: [db]}
              db: {kind: database, machines: 4}
            """;
    private static final PartSettings SETTINGS = new PartSettings(false);

    private static Architecture valid(String text) {
        List<String> mistakes = new ArrayList<>();
        Optional<Architecture> design = ArchitectureFile.read(text, (_, sentence) -> mistakes.add(sentence));
        assertThat(mistakes).as(text).isEmpty();
        return design.orElseThrow();
    }

    @ParameterizedTest
    @CsvSource({
        "Payments API, service,",
        "Orders DB (Postgres), database, postgres",
        "Kafka, queue, kafka",
        "Kafka consumer, worker,",
        "Search service, service,",
        "LB, balancer,",
        "Cleanup cron, scheduler,",
        "Monitoring, other,",
        "Metrics DB, database,",
        "WebSocket gateway, sockets,",
        "UserDB, database,",
        "Stripe API, external, stripe",
        "Stripe webhook handler, service,",
        "Cache for the DB, cache,",
        "Object store, storage,",
        "Read replicas, database,"
    })
    void aNamePicksTheKindAndTheProduct(String name, String kind, String product) {
        PartType type = PartType.guess(name).orElseThrow();
        assertThat(type.kind().id()).isEqualTo(kind);
        assertThat(type.product().map(Product::id)).isEqualTo(Optional.ofNullable(product));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Orders DB (Postgres)",
                "S3 / CDN",
                "Café",
                "no",
                "123",
                "null",
                "user-service",
                "a: b, #c",
                "layout",
                "Bob's \"box\"",
                "Cached?",
                "订单 🚀",
                "<<"
            })
    void anyOrdinaryNameWorksAndShowsAsTyped(String name) {
        String added = DiagramEditor.add(DESIGN, name, PartType.of(ComponentKind.SERVICE), false)
                .text();
        String linked = DiagramEditor.enter(DiagramEditor.connect(added, "web", name, false), "", name);
        for (String text : List.of(linked, DiagramEditor.rename(DESIGN, "db", name))) {
            String placed = DiagramLayout.with(text, Map.of(name, new Position(1, 2)));
            assertThat(valid(placed).components()).containsKey(name);
            assertThat(DiagramShapeExtractor.named(placed, name).label()).isEqualTo(name);
            assertThat(DiagramLayout.of(placed)).containsOnlyKeys(name);
        }
    }

    @Test
    @Tag("long")
    void everyChangeOfKindOrProductKeepsTheDesignValid() {
        for (ComponentKind from : ComponentKind.values()) {
            String text = SETTINGS.retype(DESIGN, "part", PartType.of(from));
            for (ComponentKind to : ComponentKind.values()) {
                valid(SETTINGS.retype(text, "part", PartType.of(to)));
            }
        }
        String sharded = SETTINGS.set(DESIGN, "db", "shards", "8");
        Product.all().forEach(product -> valid(SETTINGS.retype(sharded, "db", PartType.of(product))));
    }

    @Test
    void replicasAreAddedToTheMachinesSoFar() {
        assertThat(valid(SETTINGS.set(DESIGN, "db", "replicas", "2"))
                        .component("db")
                        .machines())
                .isEqualTo(12);
    }

    @Test
    void aNewNameChangesTheKindUnlessSomebodyChoseIt() {
        assertThat(SETTINGS.rename(DESIGN, "db", "S3")).contains("S3: {kind: storage, product: s3}");
        String chosen = SETTINGS.retype(DESIGN, "db", PartType.of(ComponentKind.QUEUE));
        assertThat(SETTINGS.rename(chosen, "db", "Jobs API")).contains("Jobs API: {kind: queue");
    }
}
