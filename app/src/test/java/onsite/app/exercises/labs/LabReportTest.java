package onsite.app.exercises.labs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import onsite.app.TestContent;
import onsite.app.platform.report.Report;
import onsite.app.platform.report.ReportBlock;
import onsite.exercise.ExerciseId;
import onsite.exercise.Judgement;
import onsite.exercise.Judgement.CaseResult;
import onsite.exercise.Language;
import onsite.exercise.Slug;
import onsite.exercise.TestScope;
import onsite.exercise.Verdict;
import onsite.labs.LabCatalog;
import onsite.labs.LabResult;
import onsite.labs.LabStage;
import onsite.labs.world.Story;
import org.junit.jupiter.api.Test;

class LabReportTest {
    private static final LabStage STAGE = Objects.requireNonNull(
                    LabCatalog.read(TestContent.FEW).labs().get(new Slug("like-counter")))
            .stages()
            .getFirst();

    private static Report report(Judgement judgement, TestScope scope) {
        return new LabReport(STAGE, judgement, scope).build();
    }

    private static String caveat(Judgement judgement) {
        return ((LabReplayFigure)
                        report(judgement, new TestScope.All()).blocks().getFirst())
                .caveat();
    }

    private static Judgement judged(Verdict verdict, int stories) {
        return new Judgement(
                verdict,
                ExerciseId.of("lab:like-counter"),
                Language.JAVA,
                stories,
                stories,
                Optional.empty(),
                List.of(),
                List.of(),
                Optional.empty(),
                Judgement.Timings.NONE,
                0,
                "");
    }

    private static Judgement passed(int stories, int undecided) {
        return judged(Verdict.ACCEPTED, stories)
                .withEvidence(new LabResult.Passed(stories, undecided, List.of(), Optional.empty()));
    }

    private static Judgement failed(boolean repeats) {
        Story story = Counters.story(List.of(), List.of());
        var shown = new LabResult.Shown(story, new Counters(0).replay(story));
        return judged(Verdict.WRONG_ANSWER, 0).withEvidence(new LabResult.Failed(0, 0, shown, 0, repeats));
    }

    @Test
    void undecidedStoriesAreCounted() {
        assertThat(report(passed(1500, 3), new TestScope.All()).summary())
                .isEqualTo(
                        "Onsite found no bug in 1,500 stories, but 3 of them had too many possible outcomes to check.");
    }

    @Test
    void aReplayThatIsUndecidedDoesNotEndWell() {
        Report outcome = report(passed(1, 1), new TestScope.Custom(List.of()));

        assertThat(outcome.label()).isEqualTo("Undecided");
        assertThat(outcome.verdict()).isEqualTo(Verdict.JUDGE_ERROR);
    }

    @Test
    void aStoryThatVariesSaysWhatToDo() {
        assertThat(caveat(failed(false))).contains("doesn't end the same way each time", "Sort");
        assertThat(caveat(failed(true))).isEmpty();
    }

    @Test
    void aDamagedStoryIsNotShown() {
        CaseResult damaged = CaseResult.of("story", Verdict.WRONG_ANSWER, "")
                .withValues(Optional.of("{"), Optional.empty(), Optional.of(""));

        assertThat(report(judged(Verdict.WRONG_ANSWER, 0).withCases(List.of(damaged)), new TestScope.All())
                        .blocks())
                .containsExactly(new ReportBlock.Paragraph(
                        "Onsite can't read the details of this result. Submit the code again."));
    }
}
