package onsite.app.platform.drawing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Objects;
import onsite.systemdesign.drawing.DiagramLayout;
import onsite.systemdesign.drawing.DiagramLayout.Position;
import onsite.systemdesign.imports.DrawingImporter;
import onsite.systemdesign.imports.DrawingReader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CanvasInsertionTest {
    private static DrawingImporter.Result imported(String flowchart) {
        return DrawingImporter.into("", DrawingReader.read(flowchart), false);
    }

    @ParameterizedTest
    @CsvSource({"LR, 1, 0", "RL, -1, 0", "TD, 0, 1", "BT, 0, -1"})
    void aFlowchartRunsTheWayThatItSays(String direction, int right, int down) {
        Map<String, Position> positions =
                CanvasInsertion.of(imported("flowchart " + direction + "\nUser --> LB --> API --> DB"), Map.of());
        Position first = Objects.requireNonNull(positions.get(DiagramLayout.CLIENTS));
        Position last = Objects.requireNonNull(positions.get("DB"));
        assertThat(Integer.signum((last.x() - first.x()) / 100)).isEqualTo(right);
        assertThat(Integer.signum((last.y() - first.y()) / 100)).isEqualTo(down);
    }

    @Test
    void aPushIsItsGatewaysDelivery() {
        String design = imported("graph LR\nUser --> API --> G[Socket Gateway] -->|new score| User")
                .text();
        assertThat(DesignCanvas.of(design, "", Map.of()).words())
                .contains("Socket Gateway sends to clients: new score")
                .doesNotContain("not simulated");
    }
}
