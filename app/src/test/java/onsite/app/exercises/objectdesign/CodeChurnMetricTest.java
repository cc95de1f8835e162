package onsite.app.exercises.objectdesign;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import onsite.app.TestContent;
import onsite.exercise.Slug;
import onsite.objectdesign.ObjectDesign;
import onsite.objectdesign.ObjectDesignCatalog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CodeChurnMetricTest {
    private static final SortedMap<Slug, ObjectDesign> ALL =
            ObjectDesignCatalog.read(TestContent.ALL).designs();

    @Test
    void tangledDesignsChangeAtLeastTwiceAsManyLines() {
        for (ObjectDesign design : ALL.values()) {
            int good = 0;
            int tangled = 0;
            for (int i = 1; i < design.stages().size(); i++) {
                var before = design.stages().get(i - 1);
                var now = design.stages().get(i);
                good += CodeChurnMetric.between(before.reference(), now.reference())
                        .lines();
                tangled +=
                        CodeChurnMetric.between(before.tangled(), now.tangled()).lines();
            }

            assertThat(tangled).as(design.name()).isGreaterThanOrEqualTo(2 * good);
        }
    }

    /// The old classes stay as they are, and each stage gets a changed copy.
    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void aCopyForEachStageIsMoreReworkThanAGoodDesignNeeds(int stage) throws IOException {
        var stages = Objects.requireNonNull(ALL.get(new Slug("parking-lot"))).stages();
        CodeChurnMetric good = CodeChurnMetric.between(
                stages.get(stage - 2).reference(), stages.get(stage - 1).reference());

        assertThat(CodeChurnMetric.between(copies(stage - 1), copies(stage)).lines())
                .isGreaterThan(good.lines());
    }

    private static Map<String, String> copies(int stage) throws IOException {
        var files = new TreeMap<String, String>();
        Path folder = Path.of("src/test/resources/onsite/app/exercises/objectdesign/copy-per-stage/" + stage);
        try (Stream<Path> all = Files.list(folder)) {
            for (Path file : all.toList()) {
                files.put(file.getFileName().toString(), Files.readString(file));
            }
        }
        return files;
    }
}
