package onsite.app.upgrades;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import onsite.app.RecordedVersion;
import onsite.app.platform.rounds.DebriefStore;
import onsite.app.platform.rounds.KeptMeasurement;
import onsite.app.platform.rounds.RoundEntries;
import onsite.app.platform.store.Store;
import onsite.coach.session.ScoreRow;
import onsite.debrief.Ceiling;
import onsite.debrief.Debrief;
import onsite.debrief.Fact;
import onsite.debrief.Habit;
import onsite.debrief.Measured;
import onsite.debrief.Reader;
import onsite.exercise.interview.Grade;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The grades, points and advice of format 232 become plain entries. [ConversionTest] checks that they never change.
@Tag("slow")
@Timeout(300)
class ConvertedDebriefsTest {
    private static Store store;

    @BeforeAll
    static void convert(@TempDir Path temp) throws Exception {
        var recorded = new RecordedVersion(232);
        Path content = recorded.exercises(temp);
        Path home = recorded.open(RecordedVersion.Source.FOLDER, temp, content);
        store = RecordedVersion.surroundings(home, content).openStore();
    }

    @AfterAll
    static void close() {
        store.close();
    }

    private static Debrief debrief(String subject) {
        return store.journal()
                .entries(DebriefStore.KIND)
                .all(subject)
                .getFirst()
                .body();
    }

    private static Measured measured(String round) {
        return store.journal()
                .results(KeptMeasurement.KIND)
                .all(round)
                .getFirst()
                .measured();
    }

    @Test
    void aCodingRoundKeepsItsPointsItsAdviceAndItsFriendsGrades() {
        String round = "392jz72s0hrqa5cmm6tq3003b7";
        Debrief debrief = debrief("round/" + round);

        assertThat(measured(round).headline()).containsExactly("Both problems got a yes.");
        assertThat(measured(round).facts())
                .startsWith(
                        new Fact("Points", "18 of 20", ""),
                        new Fact("About the grade", "", "A strong yes also takes a strong yes on every question."),
                        new Fact(
                                "Question 1",
                                "17 of 20",
                                "Top K Frequent Messages: Your code is right and fast. You needed help."),
                        new Fact("Question 1: Solution", "4 of 4", "Accepted. It passed every test."));
        assertThat(debrief.countedGrade()).contains(Grade.YES);
        assertThat(debrief.reader()).contains(new Reader(Reader.Delivery.FRIEND, ""));
        assertThat(debrief.weaknesses()).containsExactly(Habit.INDEPENDENCE, Habit.COMPLEXITY, Habit.THINKING_ALOUD);
        assertThat(debrief.text()).contains("""
            ### You misjudged the complexity

            *Question 1, at 6:32*

            > **You:** One pass, and a map of what I met\s\s
            > O(n) time and O(n) space.

            You said O(n). Your code takes O(n log n).
            """, "Testing: No. Tests one easy case, and only when asked.");
    }

    @Test
    void aDesignKeepsTheRowsOfItsScoreAndItsNoBecomesACeiling() {
        Measured design = measured("82952k2fn8tw37ac5em9prpa8y");

        assertThat(design.facts())
                .contains(
                        new Fact("Points", "12 of 20", ""),
                        new Fact("Spare machines", "0 of 2", "When Web lost a machine, 5.1% of requests failed."));
        assertThat(design.ceiling())
                .contains(new Ceiling(Grade.NO, "Your design survived every fault. You didn't ask enough questions."));
        assertThat(design.alone()).isEmpty();
    }

    @Test
    void aModelsCoachingStaysWithItsGrade() {
        Debrief debrief = debrief("round/fctg9xbagyan516rwe8kvzcc68");

        assertThat(debrief.countedGrade()).contains(Grade.STRONG_YES);
        assertThat(debrief.text())
                .contains("own impression:\n\nYou were clear and calm, but you rarely gave a reason.")
                .contains(
                        "### Say why you chose it",
                        "calls fell by 90%. **What was at stake for the team?**",
                        "10 of 10: Strong yes");
    }

    @Test
    void answersToFollowUpsSurviveWithoutAGrade() {
        Debrief debrief = debrief("round/c0f7x9gqa1tq9m2mrjh2m7fgt5");

        assertThat(debrief.grade()).isEmpty();
        assertThat(debrief.counts()).isFalse();
        assertThat(debrief.text()).endsWith("> **You:** My manager wanted to wait, so I showed her the numbers.");
    }

    @Test
    void aReaderCantRaiseAYesByPoints() {
        assertThat(measured("392jz72s0hrqa5cmm6tq3003b7").ceiling().map(Ceiling::grade))
                .contains(Grade.YES);
    }

    @Test
    void adviceWithoutAGradeStaysBelowLaterDebriefs() {
        Debrief old = debrief("round/c0f7x9gqa1tq9m2mrjh2m7fgt5");
        Debrief graded = debrief("round/fctg9xbagyan516rwe8kvzcc68");

        Debrief second =
                graded.withText("Second.").replacing(graded.withText("First.").replacing(old));

        assertThat(second.text()).isEqualTo("Second.\n\n## Earlier advice\n\n" + old.text());
    }

    @Test
    void whatTheyReplaceIsGone() {
        String replaced = "('reading', 'coaching', 'self-review', 'advice', 'round-result', 'round-advice')";

        assertThat(store.number("select count(*) from entries where kind in " + replaced))
                .isZero();
    }

    @Test
    void aStoryAndAShiftKeepTheirFeedback() {
        assertThat(debrief("story/01m8tw900tx83s9nnjgezf0w1m").text())
                .startsWith("## Feedback: Your story\n\n10 of 10: Strong yes");
        assertThat(debrief("shift/01m982j5wz6mrfrhhhxjgmzm8t").text())
                .contains("## Feedback: Postmortem", "## Feedback: Status updates");
    }

    @Test
    void theRowsOfAReviewNameTheirExercises() {
        assertThat(store.journal().entries(RoundEntries.SESSION_SCORE).rows("", Map.of()).stream()
                        .flatMap(row -> row.body().orElseThrow().rows().stream())
                        .map(ScoreRow::name))
                .contains("Single Number")
                .noneMatch(name -> name.matches("(problem|kata):.*"));
    }
}
