package onsite.systemdesign.imports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import onsite.systemdesign.drawing.ClientArrow;
import onsite.systemdesign.drawing.DiagramLayout.Position;
import onsite.systemdesign.drawing.DiagramShapeExtractor;
import onsite.systemdesign.imports.ImportedDrawing.Box;
import onsite.systemdesign.imports.ImportedDrawing.Link;
import onsite.systemdesign.imports.ImportedDrawing.Note;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DrawioParserTest {
    private static final String STORE = model(
            box("u", "Browser", "", 0, 0),
            box("s", "Cart + Checkout API", "", 300, 0),
            box("d", "Carts", "shape=cylinder3", 600, 0),
            edge("a", "u", "s", ""),
            edge("b", "s", "d", ""));

    private static String escaped(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace("'", "&apos;");
    }

    private static String cell(String id, String parent, String label, String style, String geometry) {
        return "<mxCell id='%s' parent='%s' value='%s' style='%s' vertex='1'><mxGeometry %s/></mxCell>"
                .formatted(id, parent, escaped(label), style, geometry);
    }

    /// It's 120 by 60.
    private static String box(String id, String label, String style, int x, int y) {
        return cell(id, "1", label, style, "x='%s' y='%s' width='120' height='60'".formatted(x, y));
    }

    private static String edge(String id, String source, String target, String style) {
        return "<mxCell id='%s' parent='1' edge='1' source='%s' target='%s' style='%s'/>"
                .formatted(id, source, target, style);
    }

    private static String looseEdge(String id, int fromX, int toX, int y) {
        return ("<mxCell id='%s' parent='1' edge='1'><mxGeometry><mxPoint x='%s' y='%s' as='sourcePoint'/>"
                        + "<mxPoint x='%s' y='%s' as='targetPoint'/></mxGeometry></mxCell>")
                .formatted(id, fromX, y, toX, y);
    }

    private static String model(String... cells) {
        return "<mxGraphModel><root><mxCell id='0'/><mxCell id='1' parent='0'/>" + String.join("", cells)
                + "</root></mxGraphModel>";
    }

    private static String page(String name, String content) {
        return "<diagram name='" + name + "'>" + content + "</diagram>";
    }

    private static String file(String... pages) {
        return "<?xml version='1.0'?>\n<mxfile>" + String.join("", pages) + "</mxfile>";
    }

    private static String encoded(String xml) {
        return URLEncoder.encode(xml, StandardCharsets.UTF_8).replace("+", "%20");
    }

    private static String deflated(String text) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var deflater = new Deflater(Deflater.BEST_SPEED, true);
                var out = new DeflaterOutputStream(bytes, deflater)) {
            out.write(text.getBytes(StandardCharsets.UTF_8));
        }
        return Base64.getEncoder().encodeToString(bytes.toByteArray());
    }

    private static ImportedDrawing read(String... cells) {
        return DrawingReader.read(model(cells));
    }

    private static List<String> parts(String design) {
        return DiagramShapeExtractor.of(design).orElseThrow().stream()
                .map(part -> (part.name() + ": " + part.setting("kind") + " " + part.setting("product")).strip())
                .toList();
    }

    private static void assertRefused(String text, String words) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> DrawingReader.read(text))
                .withMessageContaining(words);
    }

    @Test
    void theClientsCallAServiceThatCallsADatabase() {
        DrawingImporter.Result imported = DrawingImporter.into("", DrawingReader.read(STORE), true);
        assertThat(parts(imported.text())).containsExactly("Cart + Checkout API: service", "Carts: database");
        assertThat(ClientArrow.defaultEntry(imported.text())).contains("Cart + Checkout API");
        assertThat(imported.positions()).containsEntry("Carts", new Position(660, 30));
        assertThat(imported.notice()).isEmpty();
    }

    @Test
    void aCompressedFileTheClipboardAndAnSvgImageAreTheSameDrawing() throws IOException {
        String compressed = file(page("One", deflated(encoded(STORE))));
        String svg = "<!DOCTYPE svg PUBLIC '-//W3C//DTD SVG 1.1//EN' 'missing.dtd'><svg content='" + escaped(compressed)
                + "'><g/></svg>";
        assertThat(List.of(file(page("One", STORE)), compressed, encoded(STORE), svg, "```xml\n" + STORE + "\n```"))
                .map(DrawingReader::read)
                .containsOnly(DrawingReader.read(STORE));
    }

    @Test
    void theFirstPageWithArrowsIsReadAndTheOthersAreNamed() {
        ImportedDrawing drawing = DrawingReader.read(file(
                page("Cover", model(box("t", "Shop", "", 0, 0))),
                page("Design", STORE),
                page("Blank", model()),
                page("Later", STORE)));
        assertThat(drawing.boxes()).hasSize(3);
        assertThat(drawing.remarks()).singleElement().asString().contains("“Design”, and skipped “Cover” and “Later”");
    }

    @Test
    void aShapeInAContainerCountsFromItsCorner() {
        ImportedDrawing drawing = read(
                box("u", "User", "", 0, 0),
                cell("vpc", "1", "VPC", "swimlane", "x='300' width='500' height='300'"),
                cell("g", "vpc", "", "group", "x='20' y='40' width='120' height='60'"),
                cell("s", "g", "API", "", "width='120' height='60'"),
                edge("a", "u", "s", ""));
        assertThat(drawing.boxes()).contains(new Box("s", "API", false, Optional.of(new Position(380, 70))));
        assertThat(drawing.groups()).map(it -> it.title() + it.members()).containsExactly("VPC[s]");
        assertThat(drawing.skipped()).isEmpty();
    }

    @Test
    void labelsBecomePlainText() {
        ImportedDrawing drawing = read(
                box("a", "<b>Feed&nbsp;API</b><div>R&amp;D</div><img src='x' onerror='y()'>", "html=1", 0, 0),
                "<object id='b' placeholders='1' c4Name='Posts' label='%c4Name% DB'><mxCell parent='1' vertex='1'>"
                        + "<mxGeometry x='300' width='120' height='60'/></mxCell></object>",
                edge("e", "a", "b", ""),
                cell("l", "e", "<i>SQL</i>", "edgeLabel;html=1", "relative='1'"),
                box("n", "Shard later", "shape=note", 300, 300),
                edge("f", "n", "b", ""));
        assertThat(drawing.boxes()).map(Box::text).containsExactly("Feed API\nR&D", "Posts DB");
        assertThat(drawing.links()).containsExactly(new Link("a", "b", "SQL", false));
        assertThat(drawing.notes()).map(Note::text).containsExactly("Shard later");
    }

    @Test
    void cloudIconsPickKindsAndNameWhatHasNoLabel() {
        ImportedDrawing drawing = read(
                box("u", "Sam", "shape=umlActor", 0, 0),
                box("l", "", "shape=mxgraph.aws4.application_load_balancer", 200, 0),
                box("t", "Orders", "shape=mxgraph.aws4.resourceIcon;resIcon=mxgraph.aws4.dynamodb", 400, 0),
                box("c", "Sessions", "image;image=img/lib/azure2/databases/Cache_Redis.svg", 600, 0),
                box("p", "Events", "shape=mxgraph.gcp2.hexIcon;prIcon=cloud_pubsub", 800, 0),
                edge("a", "u", "l", ""));
        assertThat(parts(DrawingImporter.into("", drawing, true).text()))
                .containsExactly(
                        "Application load balancer: balancer",
                        "Orders: database dynamodb",
                        "Sessions: cache redis",
                        "Events: queue");
    }

    @Test
    void anEdgeReachesTheBoxThatItEndsNearAndFollowsItsHead() {
        ImportedDrawing drawing = read(
                box("a", "API", "", 0, 0),
                box("b", "DB", "", 400, 0),
                looseEdge("near", 130, 380, 30),
                looseEdge("nowhere", 0, 300, 900),
                edge("back", "a", "b", "startArrow=classic;endArrow=none"),
                edge("dot", "a", "b", "startArrow=oval"),
                edge("both", "a", "b", "startArrow=block"));
        assertThat(drawing.links())
                .containsExactly(
                        new Link("a", "b", "", false),
                        new Link("b", "a", "", false),
                        new Link("a", "b", "", false),
                        new Link("a", "b", "", true));
        assertThat(drawing.skipped()).containsExactly("an arrow that doesn't connect two boxes");
    }

    @Test
    void anEdgeThatStopsAtAContainerReachesEveryBoxInIt() {
        ImportedDrawing drawing = read(
                box("l", "LB", "", 0, 0),
                cell("all", "1", "", "", "x='380' y='-20' width='160' height='200'"),
                box("a", "API 1", "", 400, 0),
                box("b", "API 2", "", 400, 100),
                looseEdge("e", 120, 378, 30));
        assertThat(drawing.links()).containsExactly(new Link("l", "all", "", false));
    }

    @Test
    void anEmptySubnetIsNoPartAndAnUnknownIconAtTheFrontDoorIsAClient() {
        ImportedDrawing drawing = read(
                box("p", "", "shape=mxgraph.office.concepts.web_page", 0, 0),
                box("g", "API Gateway", "", 300, 0),
                box("n", "Subnet", "shape=mxgraph.aws4.group;grIcon=mxgraph.aws4.group_subnet", 600, 0),
                edge("e", "p", "g", ""));
        DrawingImporter.Result imported = DrawingImporter.into("", drawing, true);
        assertThat(parts(imported.text())).containsExactly("API Gateway: service");
        assertThat(imported.notice()).startsWith("Is Web page a client?");
    }

    @Test
    void rowsBelongToTheirTableAndHiddenLayersAreNamed() {
        ImportedDrawing drawing = read(
                box("a", "API", "", 0, 0),
                box("t", "Users table", "swimlane;childLayout=stackLayout", 300, 0),
                cell("r", "t", "id: int", "text", "y='30' width='120' height='30'"),
                edge("e", "a", "r", ""),
                "<mxCell id='old' parent='0' visible='0'/>",
                cell("h", "old", "Draft", "", "width='9' height='9'"));
        assertThat(drawing.boxes()).map(Box::text).containsExactly("API", "Users table\nid: int");
        assertThat(drawing.links()).containsExactly(new Link("a", "t", "", false));
        assertThat(drawing.skipped()).containsExactly("a hidden shape");
    }

    @Test
    void aCycleOfParentsAndBrokenNumbersAreHarmless() {
        ImportedDrawing drawing =
                read(cell("a", "b", "API", "", "x='NaN' width='1e999'"), cell("b", "a", "DB", "", "x='900' y='what'"));
        assertThat(drawing.boxes()).hasSize(2);
    }

    @Test
    void aLabelMayHaveMoreEscapesThanTheJdkAllowsByDefault() {
        assertThat(read(box("a", "API" + "<b>".repeat(110_000), "html=1", 0, 0)).boxes())
                .map(Box::text)
                .containsExactly("API");
    }

    @Test
    void aDamagedFileIsRefused() throws IOException {
        assertRefused(STORE.substring(0, 200), "incomplete or damaged");
        assertRefused(file(page("One", deflated(encoded(STORE)).substring(0, 80))), "incomplete or damaged");
        assertRefused(file(page("One", deflated("%zz"))), "incomplete or damaged");
        assertRefused("<mxfile>" + "<a>".repeat(5_000), "incomplete or damaged");
        assertRefused(file(page("One", model())), "is empty");
    }

    @Test
    void pagesThatUnpackToTooMuchTogetherAreRefused() throws IOException {
        String page = page("Bomb", deflated(" ".repeat(7_000_000) + STORE));
        assertRefused(file(page, page, page), "unpacks to more than 20 MB");
    }

    @Test
    void aPageWithTooManyShapesIsRefused() {
        assertRefused(model(box("a", "", "", 0, 0).repeat(2_001)), "the limit is 2,000");
    }

    @Test
    void entitiesAreNeverExpandedOrLoaded(@TempDir Path folder) throws IOException {
        String uses = model(box("a", "API", "", 0, 0)).replace("API", "&name;");
        String declares = "<!DOCTYPE mxGraphModel [<!ENTITY name 'API'>]>" + uses;
        assertRefused(declares, "declares XML entities");
        assertRefused(file(page("One", deflated(encoded(declares)))), "declares XML entities");

        Path dtd = Files.writeString(folder.resolve("names.dtd"), "<!ENTITY name 'Loaded'>");
        String external = "<!DOCTYPE mxGraphModel SYSTEM '" + dtd.toUri() + "'>" + uses;
        assertRefused(external, "declares XML entities");
    }
}
