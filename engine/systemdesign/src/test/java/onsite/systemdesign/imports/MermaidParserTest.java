package onsite.systemdesign.imports;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import onsite.systemdesign.imports.ImportedDrawing.Box;
import onsite.systemdesign.imports.ImportedDrawing.Link;
import onsite.systemdesign.imports.ImportedDrawing.Note;
import org.junit.jupiter.api.Test;

final class MermaidParserTest {
    private static final List<String> SHAPES = List.of(
            "[ ]", "( )", "(( ))", "([ ])", "[[ ]]", "[( )]", "{ }", "{{ }}", "> ]", "[/ /]", "[\\ /]", "((( )))");
    private static final List<String> LINKS =
            List.of("-->|L|", "-.->|L|", "==>|\"L\"|", "---|L|", "-- L -->", "-. L .->", "== L ==>", "-- \"L\" --->");

    private static List<String> links(String body) {
        ImportedDrawing drawing = DrawingReader.read("flowchart LR\n" + body);
        assertThat(drawing.skipped()).isEmpty();
        return drawing.links().stream()
                .map(it -> (it.from() + (it.isTwoWay() ? "<>" : ">") + it.to() + " " + it.label()).strip())
                .toList();
    }

    @Test
    void chainsAndAmpersandsBecomeSingleLinks() {
        assertThat(links("a & b --> c-->d & e; e-.->order-db"))
                .containsExactly("a>c", "b>c", "c>d", "c>e", "e>order-db");
    }

    @Test
    void everyStyleOfLinkIsRead() {
        assertThat(links("""
                a <--> b
                b <-. sync .-> c
                c --x d
                d ~~~ e
                e--read-only-->orders
                a e1@--> e
                e1@{ animate: true }
                """)).containsExactly("a<>b", "b<>c sync", "c>d", "e>orders read-only", "a>e");
    }

    @Test
    void stylesAndCommentsAreIgnored() {
        assertThat(links("""
                %% x --> y
                classDef hot fill:#f96,stroke:#333;
                a:::hot --> b[B]:::hot %% the store
                class a,b hot
                style a fill:#fff
                linkStyle 0 stroke:red
                click a "https://example.com"
                style --> endpoint
                """)).containsExactly("a>b", "style>endpoint");
    }

    @Test
    void labelsBecomePlainText() {
        ImportedDrawing drawing = DrawingReader.read("""
                graph TD
                a["<b>API</b> [v2]<br/>#quot;new#quot; &amp; fast"] --> b@{ shape: cyl, label: "fa:fa-database Orders" }
                """);
        assertThat(drawing.boxes())
                .containsExactly(
                        new Box("a", "API [v2]\n\"new\" & fast", false, Optional.empty()),
                        new Box("b", "Orders", true, Optional.empty()));
    }

    @Test
    void aSubgraphHasTheNodesThatItMentionsFirst() {
        ImportedDrawing drawing = DrawingReader.read("""
                graph TD
                subgraph all [Our side]
                  subgraph Data layer
                    direction LR
                    db
                  end
                  api --> db
                end
                subgraph jobs
                  cron --> db
                end
                web --> all
                """);
        assertThat(drawing.groups())
                .map(it -> it.title() + it.members())
                .containsExactly("Our side[db, api]", "Data layer[db]", "jobs[cron]");
        assertThat(drawing.boxes()).map(Box::id).containsExactly("db", "api", "cron", "web");
    }

    @Test
    void aBrokenLineBecomesANoteAndTheRestIsRead() {
        ImportedDrawing drawing = DrawingReader.read("graph LR\na[API --> b\nc[Web] --> d");
        assertThat(drawing.notes()).map(Note::text).containsExactly("a[API --> b");
        assertThat(drawing.skipped()).containsExactly("a line that's now on a sticky note");
        assertThat(drawing.links()).hasSize(1);
    }

    @Test
    void aFlowchartIsFoundInMarkdownBehindItsFrontMatter() {
        ImportedDrawing drawing = DrawingReader.read("""
                # Design
                ```mermaid
                sequenceDiagram
                ```
                ```mermaid
                ---
                title: Links
                ---
                %%{init: {"theme": "dark"}}%%
                graph LR; a --> b
                ```
                """.replace("\n", "\r\n"));
        assertThat(drawing.links()).containsExactly(new Link("a", "b", "", false));
        assertThat(drawing.skipped()).containsExactly("a sequence diagram");
    }

    @Test
    void aRandomFlowchartIsReadBackExactly() {
        for (int seed = 0; seed < 200; seed++) {
            var random = new Random(seed);
            List<Box> boxes = new ArrayList<>();
            List<Link> links = new ArrayList<>();
            String text = randomFlowchart(random, boxes, links);
            ImportedDrawing drawing = DrawingReader.read(text);
            assertThat(drawing.boxes()).as(text).isEqualTo(boxes);
            assertThat(drawing.links()).as(text).isEqualTo(links);
        }
    }

    @Test
    void aDamagedFlowchartStillGivesAValidDesignOrASentence() {
        for (int seed = 0; seed < 100; seed++) {
            var random = new Random(seed);
            var text = new StringBuilder(randomFlowchart(random, new ArrayList<>(), new ArrayList<>()));
            for (int i = 0; i < 4; i++) {
                text.setCharAt(9 + random.nextInt(text.length() - 9), "[]()|\"&->\n;#:@ ".charAt(random.nextInt(15)));
            }
            DrawingImporterTest.assertImportsOrExplains(text.toString());
        }
    }

    private static String randomFlowchart(Random random, List<Box> boxes, List<Link> links) {
        var text = new StringBuilder("graph TD\n");
        int size = 2 + random.nextInt(4);
        for (int i = 0; i < size; i++) {
            String shape = SHAPES.get(random.nextInt(SHAPES.size()));
            boolean isQuoted = random.nextBoolean();
            String label = isQuoted ? "a --> b; (c) [" + i + "] | %%" : "Part " + i;
            text.append("n").append(i).append(shape.replace(" ", isQuoted ? '"' + label + '"' : label));
            text.append(random.nextBoolean() ? ";" : "\n");
            boxes.add(new Box("n" + i, label, shape.startsWith("[("), Optional.empty()));
        }
        for (int i = 0; i < size; i++) {
            var link = new Link("n" + random.nextInt(size), "n" + random.nextInt(size), "step " + i, false);
            String space = random.nextBoolean() ? " " : "";
            String arrow = LINKS.get(random.nextInt(LINKS.size())).replace("L", link.label());
            text.append(String.join(space, link.from(), arrow, link.to())).append('\n');
            links.add(link);
        }
        return text.toString();
    }
}
