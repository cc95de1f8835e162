package onsite.systemdesign.drawing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import onsite.simulation.design.ComponentKind;
import onsite.systemdesign.drawing.DiagramLayout.Position;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DiagramLayoutTest {
    private static final Map<String, Position> POSITIONS = Map.of("web", new Position(10, -20));

    @Test
    void movingAPartChangesNothingElse() {
        String text = "# mine\ncomponents:\n    web:   { kind: service }\n";
        String moved = DiagramLayout.with(DiagramLayout.with(text, Map.of("web", new Position(0, 0))), POSITIONS);
        assertThat(DiagramLayout.of(moved)).isEqualTo(POSITIONS);
        assertThat(DiagramLayout.without(moved)).isEqualTo(text);
        assertThat(DiagramLayout.without(moved + "  # $5 each")).isEqualTo(text + "# $5 each\n");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "# a comment\n",
                "{}",
                "{components: {a: {}}}",
                "  components:\n    a: {}",
                "components: {}",
                "components:\n",
                "layout: nonsense\ncomponents: {a: {}}\n---",
                "notes: [one, two]"
            })
    void anyYamlCanBeDrawnOn(String text) {
        String moved = DiagramLayout.with(text, POSITIONS);
        String added = DiagramEditor.add(DiagramLayout.without(moved), "web", PartType.of(ComponentKind.SERVICE), true)
                .text();
        String noted = DiagramLayout.with(DiagramNotes.set(added, "@note 9", "no\nlayout: yes"), POSITIONS);
        assertThat(DiagramShapeExtractor.names(noted)).contains("web").containsAll(DiagramShapeExtractor.names(text));
        assertThat(DiagramNotes.of(noted))
                .containsEntry("@note 9", "no\nlayout: yes")
                .containsAllEntriesOf(DiagramNotes.of(text));
        assertThat(DiagramLayout.of(noted)).isEqualTo(POSITIONS);
    }
}
