package onsite.app.exercises.labs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import onsite.app.TestContent;
import onsite.app.platform.compat.JudgementEncoding;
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

    private static Judgement judged(
            Verdict verdict, int stories, String name, String input, String actual, String message) {
        var only = new CaseResult(
                name, verdict, 0, Optional.of(input), Optional.empty(), Optional.of(actual), "", message);
        return JudgementEncoding.decode(new Judgement(
                verdict,
                ExerciseId.of("lab:like-counter"),
                Language.JAVA,
                stories,
                stories,
                Optional.empty(),
                List.of(only),
                List.of(),
                Optional.empty(),
                Judgement.Timings.NONE,
                0,
                ""));
    }

    @Test
    void undecidedStoriesAreCounted() {
        assertThat(report(judged(Verdict.ACCEPTED, 1500, "undecided", "", "3.0", ""), new TestScope.All())
                        .summary())
                .isEqualTo(
                        "Onsite found no bug in 1,500 stories, but 3 of them had too many possible outcomes to check.");
    }

    @Test
    void aReplayThatIsUndecidedDoesNotEndWell() {
        Report outcome =
                report(judged(Verdict.ACCEPTED, 1, "undecided", "", "1.0", ""), new TestScope.Custom(List.of()));

        assertThat(outcome.label()).isEqualTo("Undecided");
        assertThat(outcome.verdict()).isEqualTo(Verdict.JUDGE_ERROR);
    }

    @Test
    void aStoryThatVariesSaysWhatToDo() {
        Story story = Counters.story(List.of(), List.of());
        String replay = new Counters(0).replay(story).json();

        assertThat(caveat(judged(Verdict.WRONG_ANSWER, 0, "story", story.json(), replay, "varies")))
                .contains("doesn't end the same way each time", "Sort");
        assertThat(caveat(judged(Verdict.WRONG_ANSWER, 0, "story", story.json(), replay, "")))
                .isEmpty();
    }

    @Test
    void aDamagedStoryIsNotShown() {
        assertThat(report(judged(Verdict.WRONG_ANSWER, 0, "story", "{", "", ""), new TestScope.All())
                        .blocks())
                .containsExactly(new ReportBlock.Paragraph(
                        "Onsite can't read the details of this result. Submit the code again."));
    }
}
