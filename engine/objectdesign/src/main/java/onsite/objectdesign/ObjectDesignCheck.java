package onsite.objectdesign;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import onsite.exercise.CheckDepth;
import onsite.exercise.JudgingListener;
import onsite.objectdesign.DesignStage.Wrong;
import onsite.objectdesign.StageResult.Failure;
import onsite.runner.ExecutionSlot;

/// Content check: a design's reference and tangled solutions must pass every stage, and each wrong one must fail a
/// scenario of its own stage.
///
/// @param depth for `SOLUTIONS`, only the reference runs, and a failing scenario isn't shrunk
public record ObjectDesignCheck(StageScenarioRunner check, ExecutionSlot slot, CheckDepth depth) {

    /// Checks the design in one language: Java, unless it comes from [ObjectDesign#in].
    ///
    /// @return sentences that tell the author what to fix
    /// @throws IOException if our own infrastructure failed
    public List<String> complaints(ObjectDesign design) throws IOException, InterruptedException {
        var complaints = new ArrayList<String>();
        for (DesignStage stage : design.stages()) {
            String where =
                    stage.translation().map(it -> it.language().label() + ", ").orElse("")
                            + "stage "
                            + stage.number()
                            + ": ";
            passing(stage, stage.reference(), where + "the solution", complaints);
            if (depth == CheckDepth.SOLUTIONS) {
                continue;
            }
            if (stage.translation().isPresent() && design.refactoring().isEmpty()) {
                starting(stage, stage.translation().get().starter(), where, complaints);
            }
            if (!stage.tangled().isEmpty()) {
                passing(stage, stage.tangled(), where + "the tangled solution", complaints);
            }
            for (Wrong wrong : stage.wrong()) {
                failing(stage, wrong, where + "wrong/" + wrong.name(), complaints);
            }
        }
        return complaints;
    }

    /// Such as `4 stages, 61 scenarios, 6 wrong versions`.
    public static String contents(ObjectDesign design) {
        return "%d stages, %d scenarios, %d wrong versions"
                .formatted(
                        design.stages().size(),
                        design.stages().getLast().scenarios().size(),
                        design.stages().stream()
                                .mapToInt(stage -> stage.wrong().size())
                                .sum());
    }

    private StageResult run(DesignStage stage, Map<String, String> files) throws IOException, InterruptedException {
        return stage.translation().isPresent() || depth == CheckDepth.SOLUTIONS
                ? check.verdict(slot, stage, files)
                : check.check(slot, stage, files, _ -> {}, JudgingListener.NONE);
    }

    private void starting(DesignStage stage, Map<String, String> starter, String where, List<String> complaints)
            throws IOException, InterruptedException {
        StageResult result = run(stage, starter);
        if (result.isPassed()) {
            complaints.add(where + "the starter passes.");
        } else if (result.failure().isEmpty()) {
            complaints.add(where + "the starter doesn't compile. " + why(result));
        }
    }

    private void passing(DesignStage stage, Map<String, String> files, String what, List<String> complaints)
            throws IOException, InterruptedException {
        StageResult result = run(stage, files);
        if (!result.isPassed()) {
            complaints.add(what + " fails. " + why(result));
        }
    }

    private static String why(StageResult result) {
        return result.failure()
                .map(failure -> "[%s] %s Expected: %s."
                        .formatted(failure.scenario().setup(), failure.sentence(), failure.expected()))
                .orElseGet(() -> result.messages().getFirst().message());
    }

    private void failing(DesignStage stage, Wrong wrong, String what, List<String> complaints)
            throws IOException, InterruptedException {
        StageResult result = run(stage, wrong.files());
        if (result.isPassed()) {
            complaints.add(what + " passes. Add a scenario that it fails.");
        } else if (result.failure().isEmpty()) {
            complaints.add(what + " doesn't compile. " + why(result));
        } else {
            Failure failure = result.failure().get();
            if (failure.scenario().stage() != stage.number()) {
                complaints.add("%s already fails in a scenario of stage %s. %s"
                        .formatted(what, failure.scenario().stage(), why(result)));
            }
        }
    }
}
