package onsite.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import onsite.simulation.design.Architecture;
import onsite.simulation.design.ArchitectureFile;

/// Reads architectures for tests.
final class Designs {
    private Designs() {}

    static Architecture read(String yaml) {
        List<String> mistakes = new ArrayList<>();
        var architecture = ArchitectureFile.read(yaml, (line, sentence) -> mistakes.add(line + ": " + sentence));
        assertThat(mistakes).isEmpty();
        return architecture.orElseThrow();
    }
}
