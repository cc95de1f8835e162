package onsite.systemdesign.imports;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import onsite.systemdesign.drawing.DiagramLayout.Position;
import onsite.systemdesign.drawing.DiagramNotes;
import onsite.systemdesign.imports.ImportedDrawing.Box;
import onsite.systemdesign.imports.ImportedDrawing.Link;
import onsite.systemdesign.imports.ImportedDrawing.Note;
import org.junit.jupiter.api.Test;

final class ExcalidrawParserTest {
    /// @param more further keys, each after a comma, with single quotes
    private static String element(String type, String id, int x, int y, int width, int height, String more) {
        return "{'type':'%s','id':'%s','x':%s,'y':%s,'width':%s,'height':%s%s}"
                .formatted(type, id, x, y, width, height, more);
    }

    private static String text(String words, int x, int y, String more) {
        return element("text", "text " + words, x, y, 60, 20, ",'text':'" + words + "'" + more);
    }

    /// A rectangle of 120 by 60, with a bound text.
    private static String box(String name, int x, int y) {
        return element("rectangle", name, x, y, 120, 60, "") + ","
                + text(name, x + 30, y + 20, ",'containerId':'" + name + "'");
    }

    private static String arrow(String id, int x, int y, int toX, int toY, String more) {
        return element("arrow", id, x, y, 0, 0, ",'points':[[0,0],[%s,%s]]%s".formatted(toX - x, toY - y, more));
    }

    private static String bound(String from, String to) {
        return ",'startBinding':{'elementId':'%s'},'endBinding':{'elementId':'%s'}".formatted(from, to);
    }

    private static String json(String... elements) {
        return ("{'type':'excalidraw/clipboard','elements':[" + String.join(",", elements) + "]}").replace('\'', '"');
    }

    private static ImportedDrawing read(String... elements) {
        return DrawingReader.read(json(elements));
    }

    @Test
    void boxesKeepTheirPlacesAndArrowsTheirLabels() {
        ImportedDrawing drawing = read(
                box("API", 50_000, 100),
                box("DB", 50_400, 300),
                element("rectangle", "gone", 0, 0, 9, 9, ",'isDeleted':true"),
                arrow("a", 50_120, 130, 50_400, 330, bound("API", "DB")),
                text("SQL", 50_200, 200, ",'containerId':'a'"));
        assertThat(drawing.boxes())
                .containsExactly(
                        new Box("API", "API", false, Optional.of(new Position(60, 30))),
                        new Box("DB", "DB", false, Optional.of(new Position(460, 230))));
        assertThat(drawing.links()).containsExactly(new Link("API", "DB", "SQL", false));
        assertThat(drawing.skipped()).isEmpty();
    }

    @Test
    void looseTextsAndArrowsBelongToWhatTheyAreNear() {
        ImportedDrawing drawing = read(
                element("rectangle", "web", 0, 0, 120, 60, ""),
                text("Web", 30, 20, ""),
                element("image", "logo", 400, 0, 60, 60, ""),
                text("Kafka", 400, 70, ""),
                arrow("a", 390, 30, 135, 30, ",'startArrowhead':'arrow','endArrowhead':null"),
                text("clicks", 230, 0, ""),
                text("100 requests a second", 0, 400, ""));
        assertThat(drawing.boxes()).map(Box::text).containsExactly("Web", "Kafka");
        assertThat(drawing.links()).containsExactly(new Link("web", "logo", "clicks", false));
        assertThat(drawing.notes()).map(Note::text).containsExactly("100 requests a second");
    }

    @Test
    void onlyATipThatPointsIsAHead() {
        for (String mark : List.of("dot", "circle_outline", "bar", "diamond", "crowfoot_many")) {
            String tips = ",'startArrowhead':'" + mark + "','endArrowhead':'triangle'";
            assertThat(read(box("Job", 0, 0), box("DB", 300, 0), arrow("a", 120, 30, 300, 30, tips))
                            .links())
                    .containsExactly(new Link("Job", "DB", "", false));
        }
    }

    @Test
    void anArrowThatStopsShortReachesTheBoxItPointsAtAndNeverItsLabel() {
        String arrow = arrow("a", 120, 30, 320, 30, "");
        String label = text("write row", 255, 5, "");
        ImportedDrawing near = read(box("API", 0, 0), box("DB", 400, 0), arrow, label);
        assertThat(near.links()).containsExactly(new Link("API", "DB", "write row", false));
        assertThat(near.remarks()).containsExactly("Should the loose arrow near DB reach it? Onsite assumed so.");

        ImportedDrawing far = read(box("API", 0, 0), box("DB", 900, 0), arrow, label);
        assertThat(far.boxes()).map(Box::text).containsExactly("API", "DB");
        assertThat(far.skipped()).containsExactly("an arrow that doesn't connect two boxes");

        assertThat(read(box("API", 0, 0), arrow, text("Kafka", 330, 20, "")).boxes())
                .map(Box::text)
                .containsExactly("API", "Kafka");
    }

    @Test
    void aGroupedIconIsOneBoxAndMayBeACylinder() {
        String group = ",'groupIds':['icon']";
        ImportedDrawing drawing = read(
                element("line", "side", 0, 10, 80, 90, group),
                element("ellipse", "lid", 0, 0, 80, 20, group),
                text("Orders", 10, 110, group),
                box("API", 300, 0),
                arrow("a", 300, 30, 80, 30, bound("API", "lid")));
        assertThat(drawing.boxes())
                .map(it -> it.text() + " " + it.isCylinder())
                .containsExactly("Orders true", "API false");
        assertThat(drawing.links()).containsExactly(new Link("API", "side", "", false));
    }

    @Test
    void framesAndShapesAroundBoxesAreGroups() {
        ImportedDrawing drawing = read(
                element("frame", "frame", -100, -100, 900, 400, ",'name':'Region'"),
                element("rectangle", "around", -40, -60, 260, 200, ""),
                text("Cluster", -30, -50, ""),
                box("API", 0, 0),
                box("DB", 500, 0),
                arrow("a", 125, 30, 495, 30, ""));
        assertThat(drawing.groups())
                .map(it -> it.title() + it.members())
                .containsExactly("Region[API, DB]", "Cluster[API]");
        assertThat(drawing.links()).containsExactly(new Link("API", "DB", "", false));
    }

    @Test
    void whatCannotBeReadIsNamedAndItsWordsAreKept() {
        String drawing = json(
                box("User", 0, 0),
                box("API", 300, 0),
                arrow("a", 120, 30, 300, 30, ""),
                arrow("b", 0, 500, 300, 500, ""),
                text("later", 100, 490, ",'containerId':'b'"),
                element("image", "photo", 900, 0, 50, 50, ""),
                element("freedraw", "one", 900, 300, 50, 50, ""),
                element("freedraw", "two", 900, 600, 50, 50, ""));
        DrawingImporter.Result imported = DrawingImporter.into("", DrawingReader.read(drawing), true);
        assertThat(imported.notice())
                .isEqualTo(
                        "Onsite couldn't read an arrow that doesn't connect two boxes, an image and 2 freehand strokes.");
        assertThat(DiagramNotes.of(imported.text()).values()).containsExactly("later");
    }

    @Test
    void aSequenceDiagramIsNamed() {
        ImportedDrawing drawing = read(
                box("API", 0, 0),
                box("DB", 300, 0),
                element("line", "left", 60, 60, 0, 500, ""),
                element("line", "right", 360, 60, 0, 500, ""),
                arrow("a", 60, 300, 360, 300, ""));
        assertThat(drawing.skipped()).startsWith("a sequence diagram");
    }

    @Test
    void aRandomDrawingIsReadBackInAnyOrderWithOrWithoutBindings() {
        for (int seed = 0; seed < 200; seed++) {
            var random = new Random(seed);
            List<String> elements = new ArrayList<>();
            List<Link> links = new ArrayList<>();
            int size = 2 + random.nextInt(6);
            for (int i = 0; i < size; i++) {
                elements.add(box("n" + i, 400 * i, 0));
                int to = (i + 1 + random.nextInt(size - 1)) % size;
                String binding = random.nextBoolean() ? bound("n" + i, "n" + to) : "";
                elements.add(arrow(
                        "a" + i,
                        400 * i + random.nextInt(120),
                        60 + random.nextInt(30),
                        400 * to + 60,
                        -random.nextInt(30),
                        binding));
                links.add(new Link("n" + i, "n" + to, "", false));
            }
            Collections.shuffle(elements, random);
            ImportedDrawing drawing = read(elements.toArray(String[]::new));
            assertThat(drawing.boxes()).as("seed %s", seed).hasSize(size);
            assertThat(drawing.links()).as("seed %s", seed).containsExactlyInAnyOrderElementsOf(links);
        }
    }

    @Test
    void aRandomScribbleKeepsEveryWord() {
        List<String> types =
                List.of("rectangle", "ellipse", "arrow", "line", "text", "text", "frame", "freedraw", "image");
        for (int seed = 0; seed < 150; seed++) {
            var random = new Random(seed);
            List<String> elements = new ArrayList<>(List.of(text("word0", 5_000, 0, "")));
            List<String> words = new ArrayList<>();
            for (int i = 1; i < 16; i++) {
                String type = types.get(random.nextInt(types.size()));
                String more = random.nextInt(4) == 0 ? ",'groupIds':['g" + random.nextInt(2) + "']" : "";
                if (type.equals("text")) {
                    words.add("word" + i + "x");
                    more += ",'text':'" + words.getLast() + "','containerId':'e" + random.nextInt(40) + "'";
                }
                more += bound("e" + random.nextInt(30), "e" + random.nextInt(30));
                elements.add(element(
                        type,
                        "e" + i,
                        random.nextInt(600),
                        random.nextInt(600),
                        random.nextInt(-20, 300),
                        random.nextInt(200),
                        more));
            }
            String design = DrawingImporter.into("", read(elements.toArray(String[]::new)), true)
                    .text();
            assertThat(words).as("seed %s", seed).allMatch(design::contains);
        }
    }
}
