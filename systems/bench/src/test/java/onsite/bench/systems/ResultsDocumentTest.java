package onsite.bench.systems;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import onsite.systems.run.LoadGenerator;
import org.junit.jupiter.api.Test;

class ResultsDocumentTest {
    @Test
    void eachProgramReplacesItsOwnPart() {
        String document = """
                Intro
                <!-- written by a -->
                old
                <!-- end of a -->
                <!-- written by b -->
                <!-- end of b -->
                """;
        assertThat(ResultsDocument.replace(document, "a", "$1"))
                .isEqualTo(document.replace("old", "$1"))
                .isEqualTo(ResultsDocument.replace(ResultsDocument.replace(document, "a", "new"), "a", "$1"));
    }

    @Test
    void numbersHaveTwoDigits() {
        assertThat(ResultsDocument.rounded(12_345)).isEqualTo("12,000");
        assertThat(ResultsDocument.rounded(1.234)).isEqualTo("1.2");
        assertThat(ResultsDocument.rounded(0.0345)).isEqualTo("0.035");
        assertThat(ResultsDocument.rounded(99.9)).isEqualTo("100");
    }

    @Test
    void aSystemHasRecoveredOnceItStaysAsFastAsBefore() {
        var normal = new LoadGenerator.Second(100, 0, 1, 10);
        var slow = new LoadGenerator.Second(100, 0, 1, 21);
        var failing = new LoadGenerator.Second(90, 10, 1, 10);
        var stalled = new LoadGenerator.Second(0, 0, 0, 0);
        var before = List.of(normal, normal);
        assertThat(SystemUnderBenchmark.recovery(before, List.of(normal, normal)))
                .isEqualTo("at once");
        assertThat(SystemUnderBenchmark.recovery(before, List.of(failing, normal)))
                .isEqualTo("after 1 s");
        assertThat(SystemUnderBenchmark.recovery(before, List.of(normal, slow, normal)))
                .isEqualTo("after 2 s");
        assertThat(SystemUnderBenchmark.recovery(before, List.of(normal, stalled)))
                .isEqualTo("not within 2 s");
    }
}
