package onsite.workshop;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import onsite.exercise.ExerciseId;
import onsite.exercise.Judgement;
import onsite.exercise.Language;
import onsite.exercise.Progress;
import onsite.exercise.Verdict;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// With a single worker, these tests would hang if somebody held up the others.
@Timeout(60)
@Tag("slow")
class WorkshopTest {
    private static final Judgement VERDICT = new Judgement(
            Verdict.ACCEPTED,
            ExerciseId.of("two-sum"),
            Language.PYTHON,
            1,
            1,
            Optional.empty(),
            List.of(),
            List.of(),
            Optional.empty(),
            Judgement.Timings.NONE,
            0,
            "");

    @TempDir
    private Path cache;

    private Workshop open() throws Exception {
        Path toolchains = Path.of(System.getProperty("onsite.toolchains", cache.toString()));
        return Workshop.open(
                new WorkshopSettings(cache, 1).withToolchains(toolchains).forOneIn(Language.PYTHON));
    }

    @Test
    void slowExercisesAndExplanationsHoldUpNoVerdict() throws Exception {
        var announced = new ArrayList<Judgement>();
        var waiting = new Progress() {
            @Override
            public void explaining(Judgement verdict) {
                announced.add(verdict);
            }
        };
        try (Workshop workshop = open();
                Workplace slow = workshop.enter(Progress.NONE)) {
            slow.stepAside();
            try (Workplace explained = workshop.enter(waiting)) {
                explained.explain(VERDICT);
                assertThat(announced).containsExactly(VERDICT);
                try (Workplace quick = workshop.enter(Progress.NONE)) {
                    assertThat(quick.cache()).isEqualTo(cache);
                }
            }
            assertThat(workshop.someoneWaits()).isFalse();
        }
    }
}
