package onsite.systemdesign.imports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.ArrayList;
import java.util.List;
import onsite.simulation.design.ArchitectureFile;
import onsite.systemdesign.drawing.ClientArrow;
import onsite.systemdesign.drawing.DiagramNotes;
import onsite.systemdesign.drawing.DiagramShapeExtractor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DrawingImporterTest {
    private static DrawingImporter.Result imported(String body) {
        return DrawingImporter.into("", DrawingReader.read("graph LR\n" + body), true);
    }

    private static List<String> calls(String design) {
        return DiagramShapeExtractor.of(design).orElseThrow().stream()
                .flatMap(part -> part.arrows().stream().map(call -> part.name() + ">" + call.to()))
                .toList();
    }

    static void assertImportsOrExplains(String drawing) {
        String design;
        try {
            design = DrawingImporter.into("load: {rate: 1/s}\n", DrawingReader.read(drawing), false)
                    .text();
        } catch (IllegalArgumentException e) {
            assertThat(e).as(drawing).hasMessageStartingWith("This drawing");
            return;
        }
        List<String> mistakes = new ArrayList<>();
        if (!DiagramShapeExtractor.names(design).isEmpty()
                && ArchitectureFile.read(design, (_, sentence) -> mistakes.add(sentence))
                        .isEmpty()) {
            assertThat(mistakes).as(drawing).isEmpty();
        }
    }

    @Test
    void namesAndCylindersPickTheKinds() {
        String design = imported(
                        "Browser --> API[Links API] --> C[(Redis)] & D[(Users)] & E[Orders DB<br>(Postgres)] & F[Feed<br>reads from the Redis cache]")
                .text();
        assertThat(DiagramShapeExtractor.of(design).orElseThrow())
                .map(part -> (part.name() + ": " + part.setting("kind") + " " + part.setting("product")).strip())
                .containsExactly(
                        "Links API: service",
                        "Redis: cache redis",
                        "Users: database",
                        "Orders DB: database postgres",
                        "Feed: service");
        assertThat(DiagramShapeExtractor.named(design, "Feed").setting("note")).isEqualTo("reads from the Redis cache");
        assertThat(ClientArrow.defaultEntry(design)).contains("Links API");
    }

    @Test
    void nothingIsDecidedThatTheDrawingDoesNotState() {
        String design = imported("User --> API -->|90% async| Kafka -.-> Workers --> Redis --> Postgres")
                .text();
        assertThat(design).contains("label: 90% async").doesNotContain("wait", "share", "hits", "for:");
        assertThat(DiagramShapeExtractor.of(design).orElseThrow()).noneMatch(part -> part.has("machines"));
    }

    @Test
    void allClientsBecomeOneAndEnterWhereMostOfTheDesignIs() {
        String design = imported(
                        "M[Mobile app] -->|images| CDN\nRider -->|POST /rides| LB --> API --> R[Redis client]\nAPI -->|push| M")
                .text();
        assertThat(DiagramShapeExtractor.names(design)).containsExactly("CDN", "LB", "API", "Redis client");
        assertThat(ClientArrow.defaultEntry(design)).contains("LB");
        assertThat(ClientArrow.all(design))
                .map(ClientArrow::label)
                .containsExactlyInAnyOrder("images", "POST /rides", "push");
        assertThat(DiagramNotes.of(design).values()).containsExactly("Clients: Mobile app, Rider");
    }

    @ParameterizedTest
    @CsvSource({
        "S[Seller App] --> LB --> API --> DB; API --> B[Courier App], Seller App and Courier App",
        "Maria --> LB --> API --> DB; API --> Chen, Maria and Chen",
        "Maria --> LB --> API --> WS --> Maria; WS --> P[Her phone], Maria and Her phone",
        "Kiosk <--> LB --> API -->|push| T[Store tablet app], Kiosk and Store tablet app"
    })
    void whoeverOnlyStartsRequestsOrReceivesPushesIsAClientAndIsAskedAbout(String body, String clients) {
        DrawingImporter.Result imported = imported(body);
        assertThat(ClientArrow.defaultEntry(imported.text())).contains("LB");
        assertThat(imported.notice()).startsWith("Are " + clients + " clients? Onsite assumed so.");
    }

    @Test
    void aPlainNameIsAPartIfItUsesAStoreOrServesAnotherPart() {
        DrawingImporter.Result imported =
                imported("User --> LB --> Orders --> Pricing; Billing --> DB; Orders <--> Fraud; Cron --> Orders");
        assertThat(DiagramShapeExtractor.names(imported.text()))
                .containsExactly("LB", "Orders", "Pricing", "Billing", "DB", "Fraud", "Cron");
        assertThat(imported.notice()).startsWith("Are Orders, Pricing, Billing and Fraud services?");
    }

    @Test
    void aTwoWayArrowAtAGatewayThatOthersCallIsAlsoAPush() {
        String design = imported("User --> API --> WS; User <--> WS").text();
        assertThat(ClientArrow.all(design))
                .filteredOn(arrow -> arrow.isDelivery(design))
                .map(ClientArrow::from)
                .containsExactly("WS");
    }

    @Test
    void aDotAtTheTailIsNotASecondHead() {
        assertThat(calls(imported("User --> API --> DB; Worker o--> DB").text()))
                .containsExactly("API>DB", "Worker>DB");
    }

    @Test
    void withoutClientsItSaysWhereRequestsStart() {
        assertThat(imported("DB\nAPI --> DB").notice())
                .isEqualTo("The drawing doesn't show where requests start, so the clients call API.");
    }

    @Test
    void aTwoWayArrowIsOneCallAwayFromTheClients() {
        assertThat(calls(imported("DB <--> API\nAPI <--> User").text())).containsExactly("API>DB");
    }

    @Test
    void withoutClientsATwoWayArrowCallsTheStore() {
        assertThat(calls(imported("DB <--> API").text())).containsExactly("API>DB");
    }

    @Test
    void anArrowToASubgraphReachesWhereItsFlowStarts() {
        String design = imported("API --> data\nsubgraph data [Storage]\nPrimary --> Replica\nS3\nend")
                .text();
        assertThat(calls(design)).containsExactly("API>Primary", "API>S3", "Primary>Replica");
        assertThat(DiagramNotes.of(design).values()).containsExactly("Storage: Primary, Replica, S3");
    }

    @Test
    void whatIsOnTheBoardStays() {
        String before = "# mine\nentry: API\ncomponents:\n  API: {kind: service, machines: 7}\nnotes: Keep me\n";
        DrawingImporter.Result after =
                DrawingImporter.into(before, DrawingReader.read("graph LR\nUser --> API --> DB\n???"), true);
        assertThat(after.text()).contains("# mine", "entry: API\n", "machines: 7");
        assertThat(after.added()).containsExactly("API 2", "DB", "@note 2");
        assertThat(DiagramNotes.of(after.text()).values()).containsExactly("Keep me", "???");
    }

    @ParameterizedTest
    @CsvSource({
        "sequenceDiagram A->>B: hi, can't read a sequence diagram",
        "<mxfile host='x'>, is incomplete or damaged",
        "%3CmxGraphModel%3E, is incomplete or damaged",
        "<svg width='1'>, can't read an image",
        "graph G { a -- b }, can't read a Graphviz graph",
        "Hello, found no drawing",
        "{\"type\": \"excalidraw\", is incomplete",
        "graph LR, has no parts"
    })
    void whatCannotBeReadIsNamed(String text, String sentence) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> DrawingImporter.into("", DrawingReader.read(text), true))
                .withMessageContaining(sentence);
    }

    @Test
    void aHugeDrawingIsRefused() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> imported("a & ".repeat(500) + "a --> " + "b & ".repeat(500) + "b"))
                .withMessageContaining("too large");
    }
}
