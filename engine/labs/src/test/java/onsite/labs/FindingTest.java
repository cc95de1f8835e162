package onsite.labs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import onsite.exercise.JudgingListener;
import onsite.exercise.Language;
import onsite.labs.program.CodeRejectedException;
import onsite.labs.program.LabSource;
import onsite.labs.search.FailureSearch;
import onsite.labs.world.Story;
import onsite.runner.ExecutionSlot;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/// Prints how often broken versions are found without their own stories, and whether solutions are
/// ever accused. It takes about an hour: `-Donsite.measurements=labs`.
@EnabledIfSystemProperty(named = "onsite.measurements", matches = "labs")
@Tag("benchmark")
class FindingTest {
    private static final int ORDERS = Integer.getInteger("onsite.orders", 20);

    @Test
    void solutionsAreNeverAccusedInAnyOrder() throws Exception {
        for (Lab lab : Fixture.LABS.labs().values()) {
            for (LabStage stage : lab.stages()) {
                LabSource solution = Objects.requireNonNull(stage.solutions().get(Language.GO));
                assertThat(failures(stage, solution, stage.known()))
                        .as("%s %d", lab.slug(), stage.number())
                        .isZero();
                for (LabStage.Broken broken : stage.broken()) {
                    var others = new ArrayList<>(stage.known());
                    broken.story().ifPresent(others::remove);
                    System.out.printf(
                            "%s, stage %d, %s: found in %d of %d orders%n",
                            lab.slug(),
                            stage.number(),
                            broken.file(),
                            failures(stage, broken.source(), others),
                            ORDERS);
                }
            }
        }
    }

    private static int failures(LabStage stage, LabSource source, List<Story> known)
            throws IOException, InterruptedException, CodeRejectedException {
        int failures = 0;
        try (ExecutionSlot slot = Fixture.programRunner().acquire(JudgingListener.NONE);
                var judge = LabJudge.open(slot, stage, source)) {
            for (int order = 1; order <= ORDERS; order++) {
                var plan =
                        new FailureSearch.Plan(known, stage.rules().settings().stories(), order);
                failures += judge.judge(plan, JudgingListener.NONE, _ -> false) instanceof LabResult.Failed ? 1 : 0;
            }
        }
        return failures;
    }
}
