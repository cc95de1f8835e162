package onsite.judge.tests;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Iterator;
import java.util.OptionalLong;
import onsite.catalog.ProblemCatalog;
import onsite.exercise.Language;
import onsite.exercise.Limits;
import onsite.exercise.Problem;
import onsite.exercise.Slug;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CpuLimitCalibratorTest {
    private static final Problem TWO_SUM = ProblemCatalog.read(Path.of("../../content"))
            .problem(new Slug("two-sum"))
            .orElseThrow();

    @TempDir
    Path cache;

    @ParameterizedTest
    @CsvSource({"0,1000", "100000,1000", "250000,1000", "400000,1600", "2500000,10000", "9000000,10000"})
    void limitIsAMultipleOfTheSlowestBetweenFloorAndCeiling(long slowestMicros, long limitMillis) {
        assertThat(CpuLimitCalibrator.within(Limits.DEFAULT, slowestMicros)).isEqualTo(Duration.ofMillis(limitMillis));
    }

    @Test
    void whatABusyMachineMeasuredLetsNothingPass() throws Exception {
        assertThat(measuring(1_500_000, 500_000, 900_000).of(TWO_SUM, Language.PYTHON))
                .isEqualTo(Duration.ofSeconds(2));
        assertThat(measuring(1_500_000, 50_000).of(TWO_SUM, Language.JAVA)).isEqualTo(Duration.ofSeconds(1));
    }

    @Test
    void threeMeasurementsAreEnough() throws Exception {
        CpuLimitCalibrator limits = measuring(200_000, 100_000, 300_000);

        for (int i = 0; i < 5; i++) {
            limits.refine(TWO_SUM, Language.PYTHON);
        }
        assertThat(limits.referenceMicros(TWO_SUM, Language.PYTHON)).hasValue(100_000);
    }

    @Test
    void limitsOutliveTheProgram() throws Exception {
        measuring(500_000, 500_000, 500_000).of(TWO_SUM, Language.PYTHON);

        CpuLimitCalibrator later = measuring();
        assertThat(later.isKnown(TWO_SUM, Language.PYTHON)).isTrue();
        assertThat(later.isKnown(TWO_SUM, Language.GO)).isFalse();
        assertThat(later.of(TWO_SUM, Language.PYTHON)).isEqualTo(Duration.ofSeconds(2));
    }

    @Test
    void languagesThatAreNotCoreBorrowJavasLimit() throws Exception {
        var limits = new CpuLimitCalibrator(
                cache, Language::id, (_, language) -> OptionalLong.of(language == Language.JAVA ? 500_000 : 1));

        assertThat(limits.of(TWO_SUM, Language.CPP)).isEqualTo(Duration.ofSeconds(2));
        assertThat(limits.isKnown(TWO_SUM, Language.JAVA)).isTrue();
        assertThat(limits.isKnown(TWO_SUM, Language.TYPESCRIPT)).isTrue();
    }

    private CpuLimitCalibrator measuring(long... micros) throws IOException {
        Iterator<Long> next = Arrays.stream(micros).boxed().iterator();
        return new CpuLimitCalibrator(cache, _ -> "harness", (problem, language) -> OptionalLong.of(next.next()));
    }
}
