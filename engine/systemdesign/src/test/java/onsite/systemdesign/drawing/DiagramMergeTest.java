package onsite.systemdesign.drawing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import onsite.simulation.design.ComponentKind;
import onsite.systemdesign.drawing.DiagramLayout.Position;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class DiagramMergeTest {
    private static final String START = """
            # Reads outnumber writes.
            entry: web
            components:
              web: {kind: service, machines: 2, calls: [db]}
              db: {kind: database}
              cache: {kind: cache}
            """;

    private static String add(String text, String name) {
        return DiagramEditor.add(text, name, PartType.of(ComponentKind.SERVICE), true)
                .text();
    }

    private static String set(String text, String part, String key, String value) {
        return new PartSettings(true).set(text, part, key, value);
    }

    @Test
    void undoingTheFirstPartKeepsThoseThatCameLater() {
        String mine = add("", "mine");
        String current = add(add(mine, "one"), "two");

        assertThat(DiagramShapeExtractor.names(
                        DiagramMerge.apply(mine, "", current).orElseThrow()))
                .containsExactly("one", "two");
    }

    @Test
    void aPartThatOthersHaveChangedOrCallStays() {
        String mine = add(START, "mine");

        assertThat(DiagramMerge.apply(mine, START, set(mine, "mine", "machines", "9")))
                .isEmpty();
        assertThat(DiagramMerge.apply(mine, START, DiagramEditor.connect(mine, "web", "mine", false)))
                .isEmpty();
    }

    @Test
    void aSettingThatOthersHaveChangedAgainStays() {
        String mine = set(START, "web", "machines", "3");

        assertThat(DiagramMerge.apply(mine, START, set(mine, "web", "machines", "4")))
                .isEmpty();
    }

    @Test
    void aMoveIsUndoneUnlessOthersHaveMovedTheSamePart() {
        String before = placed(0, 0);
        String mine = placed(10, 0);

        assertThat(DiagramMerge.apply(mine, before, placed(10, 20)).map(DiagramLayout::of))
                .contains(DiagramLayout.of(placed(0, 20)));
        assertThat(DiagramMerge.apply(mine, before, placed(30, 0))).isEmpty();
    }

    private static String placed(int web, int db) {
        return DiagramLayout.with(START, Map.of("web", new Position(web, 0), "db", new Position(db, 0)));
    }

    @Test
    void aTextThatIsNotYamlIsLeftAlone() {
        assertThat(DiagramMerge.apply(add(START, "mine"), START, "components: ["))
                .isEmpty();
    }

    static IntStream seeds() {
        return IntStream.range(0, 40);
    }

    /// These edits are independent, so undoing one must equal never having made it.
    @ParameterizedTest
    @MethodSource("seeds")
    void undoingAnEditIsTheSameAsLeavingItOut(int seed) {
        List<UnaryOperator<String>> edits = new ArrayList<>(List.of(
                text -> add(text, "search"),
                text -> DiagramEditor.connect(add(text, "no"), "web", "no", false),
                text -> DiagramEditor.connect(text, "web", "cache", false),
                text -> DiagramEditor.setCall(text, "web", "db", "timeout", "50ms"),
                text -> set(text, "web", "machines", "7"),
                text -> set(text, "db", "note", "by code"),
                text -> DiagramNotes.set(text, "@note 1", "Codes never expire"),
                text -> DiagramNotes.set(text, "@note 2", "Two\nlines")));
        Collections.shuffle(edits, new Random(seed));
        String before = edits.get(1).apply(edits.getFirst().apply(START));
        String after = edits.get(2).apply(before);
        String with = after;
        String without = before;
        for (UnaryOperator<String> later : edits.subList(3, edits.size())) {
            with = later.apply(with);
            without = later.apply(without);
        }

        String undone = DiagramMerge.apply(after, before, with).orElseThrow();
        String redone = DiagramMerge.apply(before, after, undone).orElseThrow();

        assertThat(facts(undone)).containsExactlyInAnyOrderElementsOf(facts(without));
        assertThat(facts(redone)).containsExactlyInAnyOrderElementsOf(facts(with));
        assertThat(undone).startsWith("# Reads outnumber writes.");
    }

    private static List<Object> facts(String text) {
        List<Object> facts = new ArrayList<>(DiagramNotes.of(text).entrySet());
        for (DiagramShapeExtractor.Shape shape : DiagramShapeExtractor.of(text).orElseThrow()) {
            facts.add(List.of(shape.name(), shape.settings()));
            shape.arrows().forEach(arrow -> facts.add(List.of(shape.name(), arrow)));
        }
        return facts;
    }
}
