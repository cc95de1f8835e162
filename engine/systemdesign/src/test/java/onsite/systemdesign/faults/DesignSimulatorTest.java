package onsite.systemdesign.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import onsite.exercise.interview.Level;
import onsite.systemdesign.DesignInterview;
import onsite.systemdesign.DesignInterviewCatalog;
import onsite.systemdesign.ReferenceDesign;
import onsite.systemdesign.SampleDesignVerifier;
import onsite.systemdesign.ScaleParameters;
import onsite.systemdesign.ScaleRandomizer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The architectures that come with each interview, run. `-Ddesign=news-feed` runs only one, and
/// `-DeveryNumber` runs the reference with all numbers instead of the smallest and largest.
@Tag("slow")
class DesignSimulatorTest {

    static Stream<DesignInterview> interviews() {
        String only = System.getProperty("design", "");
        return DesignInterviewCatalog.read(Path.of("../../content")).interviews().values().stream()
                .filter(each -> only.isEmpty() || each.slug().text().equals(only));
    }

    /// With every number that an interview can draw. `onsite content check` tries the extremes.
    @Tag("benchmark")
    @EnabledIfSystemProperty(named = "everyNumber", matches = "true")
    @ParameterizedTest(name = "{index}")
    @MethodSource("interviews")
    void designsHoldUpOrFailForTheirReason(DesignInterview interview) {
        List<ScaleParameters> all = Stream.of(Level.values())
                .flatMap(level -> ScaleRandomizer.all(interview, level).stream())
                .toList();
        assertThat(SampleDesignVerifier.complaints(interview, all))
                .as(interview.title())
                .isEmpty();
    }

    @Test
    @Tag("long")
    void aDesignThatDrownsBeforeTheEventHasAnOutcome() {
        DesignInterview interview = interviews().findFirst().orElseThrow();
        ScaleParameters scale = interview.scale(Level.STAFF);
        String small =
                ReferenceDesign.of(interview, interview.scale(Level.JUNIOR)).text();
        SimulationOutcome outcome = new DesignSimulator(interview, scale, ReferenceDesign.read(small, interview, scale))
                .run(interview.faults().getFirst());
        assertThat(outcome.survives(interview.objectives(), scale)).isFalse();
    }
}
