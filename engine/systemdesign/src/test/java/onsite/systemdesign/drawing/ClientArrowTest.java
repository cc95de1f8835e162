package onsite.systemdesign.drawing;

import static onsite.systemdesign.drawing.DiagramLayout.CLIENTS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import onsite.simulation.design.ArchitectureFile;
import org.junit.jupiter.api.Test;

class ClientArrowTest {
    private static final String DESIGN = "components: {API: {kind: service, machines: 1}, CDN: {product: cloudfront}}";

    @Test
    void aPushReachesTheReaderButNotTheSimulation() {
        String text = DiagramNotes.set(new ClientArrow("API", CLIENTS, "new posts").addTo(DESIGN), "@note 1", "Hi");
        assertThat(ArchitectureFile.sketch(text, List.of("read"), (_, _) -> {}))
                .isPresent()
                .isEqualTo(ArchitectureFile.sketch(DESIGN, List.of("read"), (_, _) -> {}));
        var renamed = new DrawingAnnotations(DiagramEditor.rename(text, "API", "Feed"));
        assertThat(renamed.unsimulated(Set.of())).isEqualTo("Drawn, but not simulated: Feed → Clients.");
        assertThat(renamed.aboutApi()).isEqualTo("Feed → Clients: new posts\nNote: Hi");
        assertThat(DiagramEditor.remove(text, "API")).doesNotContain("API", CLIENTS);
    }

    @Test
    void aSecondArrowTakesOverOnlyWhenTheFirstIsRemoved() {
        String text = new ClientArrow(CLIENTS, "CDN", "").addTo(DESIGN);
        assertThat(ClientArrow.defaultEntry(DiagramEditor.enter(text, "read", "CDN")))
                .contains("API");
        assertThat(ClientArrow.defaultEntry(new ClientArrow(CLIENTS, "API", "").removeFrom(text)))
                .contains("CDN");
    }
}
