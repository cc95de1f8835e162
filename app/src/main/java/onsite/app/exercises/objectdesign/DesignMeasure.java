package onsite.app.exercises.objectdesign;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import onsite.app.platform.registry.ExerciseStage;
import onsite.app.platform.rounds.Measure;
import onsite.app.platform.rounds.StandardMeasure;
import onsite.app.platform.store.StoredSubmission;
import onsite.coach.mock.Measurement;
import onsite.debrief.Fact;
import onsite.exercise.ExerciseId;
import onsite.exercise.Judgement;
import onsite.exercise.Submission;
import onsite.exercise.Verdict;
import onsite.exercise.text.HumanFormat;
import onsite.objectdesign.DesignEvidence;
import onsite.objectdesign.DesignReviewComment;
import onsite.objectdesign.churn.CodeChurn;

/// Measures an object design round: its verdicts, the logic that each stage changed, and the review of the final code.
/// If one class does everything there, the round can't be a yes.
final class DesignMeasure implements Measure {
    private static final String GOD_CLASS =
            "One class does everything in your final code, and a yes needs a design that splits up the work.";

    @Override
    public Optional<Measurement> of(Work work) {
        return StandardMeasure.VERDICTS.of(work).map(verdicts -> withDesign(verdicts, passed(work)));
    }

    /// The last accepted submission of each stage that has one, in the order of the stages.
    private static List<StoredSubmission> passed(Work work) {
        List<StoredSubmission> newestFirst =
                work.scorer().judged(work.round(), work.item()).reversed();
        var passed = new ArrayList<StoredSubmission>();
        var stages = new ArrayList<>(ExerciseStage.ids(work.item().exercise()));
        stages.addLast(stages.removeFirst()); // the exercise's own id is that of its last stage
        for (ExerciseId stage : stages) {
            newestFirst.stream()
                    .filter(each -> each.submission().exercise().equals(stage))
                    .filter(each -> each.judgement().orElseThrow().verdict() == Verdict.ACCEPTED)
                    .findFirst()
                    .ifPresent(passed::add);
        }
        return passed;
    }

    private static Measurement withDesign(Measurement verdicts, List<StoredSubmission> passed) {
        if (passed.isEmpty()) {
            return verdicts;
        }
        Judgement last = passed.getLast().judgement().orElseThrow();
        var facts = new ArrayList<Fact>();
        facts.add(review(last));
        churn(passed.stream().map(StoredSubmission::submission).toList()).ifPresent(facts::add);
        Measurement measured = verdicts.withFacts(facts);
        return DesignReviewComment.aboutGodClass(last).isPresent() ? measured.rulingOutYes(GOD_CLASS) : measured;
    }

    private static Fact review(Judgement judgement) {
        String name = "Design review";
        Optional<String> skipped = judgement.evidence(DesignEvidence.class).flatMap(DesignEvidence::skipped);
        if (skipped.isPresent()) {
            return new Fact(name, "", skipped.get());
        }
        List<String> findings = DesignReviewComment.of(judgement).stream()
                .map(DesignReviewComment::advice)
                .toList();
        return findings.isEmpty()
                ? new Fact(name, "No findings", "Onsite's rules only know a few flaws, so that isn't praise.")
                : new Fact(name, HumanFormat.count(findings.size(), "finding"), String.join("\n", findings));
    }

    /// Empty unless two stages in a row can be compared.
    private static Optional<Fact> churn(List<Submission> stages) {
        var lines = new ArrayList<String>();
        int total = 0;
        boolean isMeasured = false;
        for (int i = 1; i < stages.size(); i++) {
            Submission before = stages.get(i - 1);
            Submission after = stages.get(i);
            Optional<CodeChurn> churn = before.language() == after.language()
                    ? CodeChurn.between(after.language(), before.files(), after.files())
                    : Optional.empty();
            String stage = ExerciseStage.of(after.exercise())
                    .map(it -> "Stage " + it.number())
                    .orElse("Last stage");
            lines.add(stage + ": "
                    + churn.map(DesignMeasure::describe).orElse("Onsite couldn't compare it with the stage before."));
            total += churn.map(CodeChurn::changed).orElse(0);
            isMeasured |= churn.isPresent();
        }
        lines.add(CodeChurnFigure.WHAT_COUNTS + " A poor design can get a low count, too.");
        var fact = new Fact("Existing logic changed", HumanFormat.count(total, "statement"), String.join("\n", lines));
        return isMeasured ? Optional.of(fact) : Optional.empty();
    }

    private static String describe(CodeChurn churn) {
        String unchanged = churn.changed() == 0 ? " Your existing logic didn't change." : "";
        return (CodeChurnFigure.describe(churn) + unchanged).strip();
    }
}
