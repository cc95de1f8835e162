package onsite.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.FilePayload;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Drawings from other tools, and what the page can do with the parts on the simulator's whiteboard.
@ExtendWith(Stage.class)
final class DrawingImportTest {
    private static final String FLOWCHART =
            "graph LR\nBrowser --> API[Links API] -->|lookup| DB[(Postgres)]\nAPI --> Kafka";

    /// Other tests share the simulator's draft.
    private static Whiteboard open(Visit visit) {
        var board = new Whiteboard(visit.open("/simulator").page());
        visit.button("Start over").click();
        return board.focus();
    }

    private static void paste(Whiteboard board, String text) {
        board.page().evaluate("""
                text => {
                  const clipboardData = new DataTransfer();
                  clipboardData.setData("text/plain", text);
                  document.activeElement.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true }));
                }""", text);
    }

    @Test
    void aPastedFlowchartIsOneEditThatAnyKeyboardCanUndo(Stage stage) {
        try (Visit visit = stage.visit()) {
            Whiteboard board = open(visit);
            paste(board, FLOWCHART);
            assertThat(board.arrow("Links API", "Postgres")).containsText("lookup");
            assertThat(board.parts()).hasCount(3);
            Assertions.assertThat(board.text()).contains("entry: Links API").doesNotContain("wait");

            visit.page()
                    .locator("#board")
                    .dispatchEvent("keydown", Map.of("key", "я", "code", "KeyZ", "ctrlKey", true));
            assertThat(board.part("web")).isVisible();
            assertThat(board.part("Kafka")).hasCount(0);
        }
    }

    @Test
    void whatCannotBeReadIsNamed(Stage stage) {
        try (Visit visit = stage.visit().expectRefusals()) {
            Whiteboard board = open(visit);
            Locator notice = visit.page().locator("#board-notice");
            paste(board, "sequenceDiagram\nA->>B: hi");
            assertThat(notice).containsText("can't read a sequence diagram");

            byte[] drawing = """
                    {"type": "excalidraw", "elements": [
                      {"type": "rectangle", "id": "a", "width": 120, "height": 60},
                      {"type": "text", "text": "Orders", "containerId": "a"},
                      {"type": "freedraw", "x": 400}]}""".getBytes(StandardCharsets.UTF_8);
            visit.page()
                    .waitForFileChooser(visit.button("Open a drawing")::click)
                    .setFiles(new FilePayload("orders.excalidraw", "application/json", drawing));
            assertThat(board.part("Orders")).isVisible();
            assertThat(notice).containsText("couldn't read a freehand stroke");

            byte[] image = """
                    <svg content="&lt;mxGraphModel>&lt;root>&lt;mxCell id='a' value='Billing' vertex='1'/>
                      &lt;/root>&lt;/mxGraphModel>"><g/></svg>""".getBytes(StandardCharsets.UTF_8);
            visit.page()
                    .waitForFileChooser(visit.button("Open a drawing")::click)
                    .setFiles(new FilePayload("billing.drawio.svg", "image/svg+xml", image));
            assertThat(board.part("Billing")).isVisible();
            assertThat(notice).containsText("Is Billing a service?");
        }
    }

    @Test
    void aRouteOnThePageLightsUpTheBoard(Stage stage) {
        try (Visit visit = stage.visit()) {
            Whiteboard board = open(visit);
            Page page = visit.page();
            page.evaluate("""
                    () => document.addEventListener("board-part", ({ detail }) => {
                      const route = JSON.stringify([["@clients", "balancer"], ["balancer", detail.name]]);
                      Object.assign(document.querySelector("h1").dataset, { route, shown: "" });
                    })""");
            board.part("database").click();
            assertThat(page.locator("#board .route-number")).hasText(new String[] {"1", "2"});
            assertThat(page.locator("#board .route-gap")).hasCount(1);
            assertThat(page.locator("#board .on-route")).hasCount(4);
        }
    }

    @Test
    void anArrowCarriesAnySelectionOfRequestTypes(Stage stage) {
        try (Visit visit = stage.visit()) {
            Whiteboard board = open(visit);
            Page page = visit.page();
            page.locator("#as-text").evaluate("details => { details.open = true; }");
            page.locator("#drawing").fill("""
                    requests: {list: {rate: 1/s}, get: {rate: 1/s}, put: {rate: 1/s}, share: {rate: 1/s}}
                    entry: api
                    components:
                      api: {kind: service, machines: 1, calls: [db]}
                      db: {kind: database, machines: 1}
                    """);
            board.arrow("api", "db").focus();
            page.locator("#editing [name=for][value=list]").check();
            page.locator("#editing [name=for][value=put]").check();
            Assertions.assertThat(board.text()).contains("for: [list, put]");
        }
    }
}
