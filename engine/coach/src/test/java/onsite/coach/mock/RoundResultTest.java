package onsite.coach.mock;

import static onsite.coach.mock.Results.FAILED;
import static onsite.coach.mock.Results.LEFT_EARLY;
import static onsite.coach.mock.Results.SOLVED;
import static onsite.coach.mock.Results.TALK;
import static onsite.coach.mock.Results.read;
import static onsite.coach.mock.Results.unread;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.exercise.interview.Grade;
import onsite.exercise.interview.Level;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class RoundResultTest {
    @Test
    void anUnreadCodingRoundCountsForTheCodeAlone() {
        assertThat(Stream.of(unread(SOLVED), unread(FAILED)))
                .allMatch(result -> result.isCodeAlone() && !result.awaitsReader() && !result.canBeRepeated())
                .extracting(RoundResult::words)
                .containsExactly("Yes, for the code alone", "No, for the code alone");
    }

    @Test
    void aRoundThatIsJudgedByRunningLacksNothingWithoutAReader() {
        var result = new RoundResult(SOLVED.measured(), true, true, true, Optional.empty());

        assertThat(result.words()).isEqualTo("Yes");
        assertThat(result.isCodeAlone()).isFalse();
    }

    @Test
    void wordsHaveNoGradeUntilSomebodyReadsThem() {
        assertThat(List.of(unread(TALK), unread(SOLVED.needingReader()), unread(FAILED.needingReader())))
                .allMatch(result -> result.vote().isEmpty() && result.awaitsReader())
                .extracting(RoundResult::words)
                .containsOnly("Not graded yet");
    }

    @ParameterizedTest
    @EnumSource
    void aReadersGradeReplacesTheOneForTheCodeAlone(Grade grade) {
        RoundResult result = read(SOLVED, grade);

        assertThat(result.vote()).contains(grade);
        assertThat(result.words()).isEqualTo(grade.label());
        assertThat(result.isCodeAlone()).isFalse();
    }

    @Test
    void goodWordsCannotPayForFailedOrSkippedCode() {
        assertThat(read(FAILED, Grade.STRONG_YES).vote()).contains(Grade.NO);
        assertThat(read(LEFT_EARLY, Grade.STRONG_YES).vote()).isEmpty();
    }

    @Test
    void theGradeOfAModelThatFailedTheCheckChangesNothing() {
        RoundResult code = read(SOLVED, Grade.STRONG_YES, Level.MID, false);

        assertThat(code.words()).isEqualTo("Yes, for the code alone");
        assertThat(code.grader()).isEmpty();
        assertThat(code.lowerLevel()).isEmpty();
        assertThat(read(TALK, Grade.YES, Level.SENIOR, false).awaitsReader()).isTrue();
    }

    @Test
    void aLowerLevelIsNamedOnlyInAYes() {
        assertThat(read(TALK, Grade.YES, Level.MID, true).words()).isEqualTo("Yes, for a mid-level role");
        assertThat(read(TALK, Grade.NO, Level.MID, true).words()).isEqualTo("No");
        assertThat(read(FAILED, Grade.YES, Level.MID, true).words()).isEqualTo("No");
    }

    @Test
    void leavingEarlyIsNotEnoughToTellButDoesNotEraseAStrongNo() {
        assertThat(List.of(unread(LEFT_EARLY), read(LEFT_EARLY, Grade.NO)))
                .allMatch(result -> result.canBeRepeated() && !result.awaitsReader())
                .extracting(RoundResult::words)
                .containsOnly("Not enough to tell");
        assertThat(read(LEFT_EARLY, Grade.STRONG_NO).words()).isEqualTo("Strong no");
        assertThat(read(LEFT_EARLY, Grade.STRONG_NO).canBeRepeated()).isFalse();
    }

    @Test
    void failedCodeGetsNoSecondTryWhileItsStoryIsUnread() {
        assertThat(unread(FAILED.needingReader()).canBeRepeated()).isFalse();
        assertThat(unread(SOLVED.needingReader()).canBeRepeated()).isTrue();
    }
}
