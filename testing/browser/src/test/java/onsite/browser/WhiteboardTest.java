package onsite.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.util.Objects.requireNonNull;
import static onsite.browser.Whiteboard.center;

import com.google.gson.Gson;
import com.microsoft.playwright.CDPSession;
import com.microsoft.playwright.Dialog;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.BoundingBox;
import com.microsoft.playwright.options.Position;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Drawing by mouse, touch and keyboard, on the simulator's whiteboard.
@ExtendWith(Stage.class)
final class WhiteboardTest {
    private static Whiteboard open(Visit visit) {
        return new Whiteboard(visit.open("/simulator").page()).focus();
    }

    @Test
    void nothingIsLostWhileTheServerIsSlow(Stage stage) {
        try (Visit visit = stage.visit()) {
            Whiteboard board = open(visit);
            List<Route> held = new ArrayList<>();
            visit.page().route("**/simulator", held::add, new Page.RouteOptions().setTimes(1));
            board.part("database").click();
            board.press("n")
                    .type("Kafka")
                    .press("Tab")
                    .type("no\n")
                    .press("Enter")
                    .type("S3\n");
            board.part("web").click();
            board.setting("note").pressSequentially("state");
            visit.page().waitForCondition(() -> !held.isEmpty());
            held.getFirst().resume();
            board.saved().type("less");
            visit.button("Run it").click();

            assertThat(visit.page().locator("#result")).hasText("Web can't keep up");
            assertThat(board.arrow("Kafka", "S3")).hasCount(1);
            Assertions.assertThat(board.text()).contains("product: kafka", "product: s3", "note: stateless");
        }
    }

    @Test
    void textThatIsTypedWhileAnEditIsUnderWayIsKept(Stage stage) {
        try (Visit visit = stage.visit()) {
            Whiteboard board = open(visit);
            Page page = visit.page();
            page.locator("#as-text > summary").click();
            String typed = board.text().replace("components:", "components:\n  archive: {kind: database}");
            List<Route> held = new ArrayList<>();
            page.route("**/simulator", held::add, new Page.RouteOptions().setTimes(1));
            board.part("cache").click();
            board.press("Delete");
            page.waitForCondition(() -> !held.isEmpty());
            page.locator("#drawing").fill(typed);
            held.getFirst().resume();

            Assertions.assertThat(board.text()).contains("archive:").doesNotContain("cache:");
        }
    }

    @Test
    void drawingAnArrowTwiceKeepsIt(Stage stage) {
        try (Visit visit = stage.visit()) {
            Whiteboard board = open(visit);
            board.dragArrow(board.part("web"), center(board.part("database")));
            String connected = board.text();
            board.dragArrow(board.part("web"), center(board.part("database")));

            Assertions.assertThat(board.text()).isEqualTo(connected);
            assertThat(board.arrow("web", "database")).hasCount(1);
        }
    }

    @Test
    void aMouseAddsMovesConnectsAndDeletes(Stage stage) {
        try (Visit visit = stage.visit()) {
            Whiteboard board = open(visit);
            String place = requireNonNull(board.part("cache").getAttribute("transform"));
            board.doubleClick(board.at(0.2, 0.2)).type("CloudFront\n");
            assertThat(board.part("CloudFront")).containsText("managed");
            assertThat(board.setting("headroom")).isVisible();
            assertThat(board.setting("machines")).hasCount(0);
            board.dragArrow(visit.button("Clients"), center(board.part("CloudFront")));
            visit.button("All that now go to Balancer").click();
            board.dragArrow(board.part("CloudFront"), center(board.part("balancer")));
            board.dragArrow(board.part("web"), board.at(0.85, 0.5)).type("Monitoring\n");
            assertThat(board.part("Monitoring")).containsText("not simulated");
            assertThat(visit.page().locator("#board-remarks")).containsText("Monitoring isn't simulated");
            board.doubleClick(center(board.arrow("web", "Monitoring"))).type("logs, metrics\n");
            board.drag(center(visit.button("Queue")), board.at(0.85, 0.8)).type("123\n");
            assertThat(board.setting("kind")).hasValue("queue");
            board.setting("kind").selectOption("database");
            board.setting("shards").pressSequentially("8\n");
            assertThat(board.part("123")).containsText("8 shards");
            Assertions.assertThat(board.text())
                    .contains("entry: CloudFront", "misses: [{to: balancer}]", "logs, metrics");
            assertThat(board.part("cache")).hasAttribute("transform", place);
            visit.seeNoBarrier("a whiteboard");

            board.drag(board.at(0.99, 0.99), board.at(0.8, 0.4));
            board.drag(center(board.part("123")), board.at(0.2, 0.8)).saved();
            Assertions.assertThat(center(board.part("Monitoring")).x).isLessThan(board.at(0.3, 0).x);
            board.press("Delete").saved();
            assertThat(board.parts()).hasCount(5);
        }
    }

    @Test
    void everyEditByKeyboardCanBeUndoneAndRedoneEvenAfterARun(Stage stage) {
        try (Visit visit = stage.visit()) {
            Whiteboard board = open(visit);
            List<String> texts = new ArrayList<>(List.of(board.text()));
            board.part("balancer").focus();
            texts.add(board.press("Tab", "Shift+ArrowLeft").text());
            texts.add(board.press("c", "ArrowDown", "ArrowDown", "Enter").text());
            assertThat(board.arrow("web", "database")).isFocused();
            texts.add(board.press("Enter").type("writes\n").text());
            texts.add(board.press("8", "Enter").type("one\ntwo").press("Escape").text());
            board.part("web").focus();
            texts.add(board.press("e").type("12\n").press("Escape").text());
            texts.add(board.press("4", "Enter").type("Café\n").text());
            texts.add(board.press("s", "Tab", "s", "Delete").text());
            Assertions.assertThat(texts.getLast())
                    .contains("machines: 12", "label: writes")
                    .doesNotContain("Café", "notes");
            visit.button("Tidy up").press("Enter");
            texts.add(board.text());
            Assertions.assertThat(texts).doesNotHaveDuplicates();
            visit.button("Run it").click();
            assertThat(board.part("web")).containsText("busy");

            board.focus();
            for (String earlier : texts.reversed().subList(1, texts.size())) {
                Assertions.assertThat(board.press("Control+z").text()).isEqualTo(earlier);
            }
            texts.forEach(_ -> board.press("Control+Shift+z"));
            Assertions.assertThat(board.text()).isEqualTo(texts.getLast());
        }
    }

    @Test
    void movingPanningAndZoomingKeepTheResultOfARun(Stage stage) {
        try (Visit visit = stage.visit()) {
            Whiteboard board = open(visit);
            Page page = visit.page();
            visit.button("Run it").click();
            assertThat(board.part("web")).containsText("100% busy");
            String moved = board.saved()
                    .drag(center(board.part("web")), board.at(0.2, 0.5))
                    .text();
            page.keyboard().down("Space");
            board.drag(board.at(0.2, 0.5), board.at(0.6, 0.5));
            page.keyboard().up("Space");
            Assertions.assertThat(center(board.part("web")).x).isGreaterThan(board.at(0.55, 0).x);
            double width = requireNonNull(board.part("web").boundingBox()).width;
            page.keyboard().down("Control");
            page.mouse().wheel(0, -100);
            page.waitForCondition(() -> requireNonNull(board.part("web").boundingBox()).width > 1.1 * width);

            Assertions.assertThat(board.text()).isEqualTo(moved).contains("layout:");
            assertThat(board.part("web")).containsText("100% busy");
            assertThat(page.locator("#result")).hasText("Web can't keep up");
        }
    }

    @Test
    void editsWaitForALostConnection(Stage stage) {
        try (Visit visit = stage.visit().expectRefusals()) {
            Whiteboard board = open(visit);
            visit.page().context().setOffline(true);
            board.press("n").type("Kafka").press("Tab").type("Flink\n");
            assertThat(visit.page().locator("#board-notice")).containsText("isn't responding");
            visit.page().context().setOffline(false);
            Assertions.assertThat(board.text()).contains("product: kafka", "product: flink");
        }
    }

    @Test
    void fingersAddConnectMoveAndZoom(Stage stage) {
        try (Visit visit = stage.visit(Look.PHONE)) {
            Whiteboard board = open(visit);
            visit.button("Fill the window").click();
            var fingers = new Fingers(visit.page().context().newCDPSession(visit.page()));
            fingers.doubleTap(board.at(0.21, 0.1));
            board.type("Redis\n").saved();
            fingers.drag(List.of(center(board.part("Redis"))), List.of(board.at(0.17, 0.5)));
            Assertions.assertThat(center(board.saved().part("Redis")).y).isGreaterThan(board.at(0, 0.4).y);
            fingers.drag(
                    List.of(center(board.part("Redis").locator(".handle").nth(1))),
                    List.of(center(board.part("database"))));
            assertThat(board.arrow("Redis", "database")).containsText("misses");

            String text = board.text();
            double width = requireNonNull(board.part("web").boundingBox()).width;
            fingers.drag(
                    List.of(board.at(0.5, 0.4), board.at(0.5, 0.6)), List.of(board.at(0.5, 0.3), board.at(0.5, 0.7)));
            Assertions.assertThat(board.part("web").boundingBox().width).isGreaterThan(1.8 * width);
            Assertions.assertThat(board.text()).isEqualTo(text);
            visit.seeNoBarrier("a whiteboard");
        }
    }

    /// Playwright can only tap. The events carry their own time, so a slow machine can't split a double tap.
    private record Fingers(CDPSession browser, long seconds) {
        Fingers(CDPSession browser) {
            this(browser, Instant.now().getEpochSecond());
        }

        void doubleTap(Position at) {
            for (int tap = 0; tap < 2; tap++) {
                send("touchStart", List.of(at));
                send("touchEnd", List.of());
            }
        }

        void drag(List<Position> from, List<Position> to) {
            send("touchStart", from);
            send("touchMove", to);
            send("touchEnd", List.of());
        }

        private void send(String type, List<Position> points) {
            browser.send(
                    "Input.dispatchTouchEvent",
                    new Gson()
                            .toJsonTree(Map.of("type", type, "touchPoints", points, "timestamp", seconds))
                            .getAsJsonObject());
        }
    }

    @Test
    void theExportStandsAloneAndKeepsTextAsText(Stage stage) throws IOException {
        try (Visit visit = stage.visit()) {
            open(visit).press("t", "Enter").type("<b>a & b</b>").press("Escape");
            String svg = Files.readString(visit.page()
                    .waitForDownload(visit.button("Export as SVG")::click)
                    .path());
            Assertions.assertThat(svg)
                    .contains("xmlns=\"http://www.w3.org/2000/svg\"", ">Database<", "&lt;b&gt;a &amp; b", "fill=\"rgb(")
                    .doesNotContain("var(", "href", "handle", "<b>");
        }
    }

    @Test
    void partsAreDuplicatedCopiedCutAndPasted(Stage stage) {
        try (Visit visit = stage.visit()) {
            Whiteboard board = open(visit);
            board.press("n")
                    .type("Kafka\n")
                    .press("Control+d", "Control+c", "Control+v")
                    .saved();
            assertThat(board.part("Kafka 3")).isFocused();
            assertThat(board.setting("product")).hasValue("kafka");
            board.press("t", "Enter")
                    .type("Keep me")
                    .press("Escape", "Control+a", "Control+x")
                    .saved();
            assertThat(board.parts()).hasCount(0);
            Assertions.assertThat(board.press("Control+v").text()).contains("Keep me", "entry: balancer");
            board.press("Control+d").saved();
            assertThat(board.arrow("Web 2", "Cache 2")).hasCount(1);
            board.press("Control+z").saved();
            assertThat(board.parts()).hasCount(7);
        }
    }

    @Test
    void aGrowingPartPushesItsNeighborsAway(Stage stage) {
        try (Visit visit = stage.visit()) {
            Whiteboard board = Whiteboard.inNewInterview(visit);
            board.press("n")
                    .type("API")
                    .press("Tab")
                    .type("Postgres")
                    .press("Tab")
                    .type("Kafka\n")
                    .saved();
            board.part("Postgres").focus();
            board.setting("tables").fill("orders(id, user_id, total, status, created_at)\n".repeat(3));
            board.setting("shardKey").fill("user_id");
            board.setting("note").fill("One transaction writes the order and its outbox row.");
            board.press("Escape").saved();
            assertThat(board.part("Postgres")).containsText("outbox");

            BoundingBox grown = requireNonNull(board.part("Postgres").boundingBox());
            for (String name : List.of("API", "Kafka")) {
                BoundingBox other = requireNonNull(board.part(name).boundingBox());
                double across = Math.max(other.x - grown.x - grown.width, grown.x - other.x - other.width);
                double down = Math.max(other.y - grown.y - grown.height, grown.y - other.y - other.height);
                Assertions.assertThat(Math.max(across, down)).as(name).isPositive();
            }
        }
    }

    @Test
    void aMistakeIsExplainedAtItsField(Stage stage) {
        try (Visit visit = stage.visit().expectRefusals()) {
            Whiteboard board = open(visit);
            board.part("database").click();
            board.setting("shards").pressSequentially("lots\n");
            Assertions.assertThat(board.text()).doesNotContain("lots");
            assertThat(visit.page().locator("#editing [role=alert]"))
                    .hasText("“Shards” needs a whole number, such as 4.");
            assertThat(board.setting("shards")).hasValue("lots");

            board.press("Control+a").type("8\n");
            assertThat(board.part("database")).containsText("8 shards");
            assertThat(visit.page().locator("#editing [role=alert]")).hasCount(0);
        }
    }

    @Test
    void anUnfinishedNoteSurvivesAReload(Stage stage) {
        try (Visit visit = stage.visit()) {
            Whiteboard board =
                    Whiteboard.inNewInterview(visit).press("t", "Enter").type("Codes never expire");
            visit.page().onDialog(Dialog::accept);
            visit.page().reload();
            Assertions.assertThat(board.text()).containsOnlyOnce("Codes never expire");
        }
    }

    @Test
    void aPortraitTabletGivesTheBoardItsWholeWidth(Stage stage) {
        try (Visit visit = stage.visit()) {
            Whiteboard.inNewInterview(visit).page().setViewportSize(820, 1180);
            Assertions.assertThat(requireNonNull(visit.page().locator("#board").boundingBox()).width)
                    .isGreaterThan(780);
            assertThat(visit.button("Whiteboard shortcuts")).isInViewport();
            assertThat(visit.page().locator("#own-question")).isInViewport();
            visit.seeNoBarrier("a whiteboard on a tablet");
        }
    }

    @Test
    void clientsHaveSeveralArrowsInBothDirections(Stage stage) {
        try (Visit visit = stage.visit()) {
            Whiteboard board = Whiteboard.inNewInterview(visit);
            board.press("n").type("API\n");
            board.dragArrow(board.part("API"), center(visit.button("Clients")))
                    .press("Enter")
                    .type("push\n");
            assertThat(board.arrow("API", "@clients")).containsText("push not simulated");
            board.dragArrow(visit.button("Clients"), board.at(0.2, 0.7)).type("CDN\n");
            assertThat(visit.page().locator("#editing h2")).hasText("Which requests go to CDN?");

            visit.button("“click” requests").click();
            assertThat(board.arrow("@clients", "CDN")).hasText("click");
            assertThat(board.arrow("@clients", "API")).hasCount(1);
            visit.seeNoBarrier("an arrow from the clients");
            board.arrow("@clients", "CDN").press("Delete");
            Assertions.assertThat(board.text()).contains("entry: API").doesNotContain("entry: CDN", "to: CDN");
            assertThat(visit.page().locator("#board-mistakes p")).hasCount(0);
        }
    }
}
