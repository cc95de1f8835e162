package onsite.rubrics;

import static onsite.rubrics.Answers.WORDS;
import static onsite.rubrics.Answers.allBut;
import static onsite.rubrics.Answers.answer;
import static onsite.rubrics.Answers.findings;
import static onsite.rubrics.Answers.flagged;
import static onsite.rubrics.Answers.story;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import onsite.exercise.interview.Grade;
import onsite.exercise.interview.Level;
import onsite.rubrics.Rubric.Criterion;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class AssessmentTest {
    private static final Answer STORY = story(WORDS);

    @ParameterizedTest
    @CsvSource(textBlock = """
            STORY,         '',          STRONG_YES, STRONG_YES, STRONG_YES
            STORY,         lesson,      YES,        YES,        YES
            STORY,         event,       NO,         NO,         NO
            STORY,         own,         NO,         NO,         NO
            STORY,         principle,   NO,         NO,         NO
            STORY,         result,      NO,         NO,         NO
            STORY,         ownership,   STRONG_YES, YES,        YES
            STORY,         org,         STRONG_YES, STRONG_YES, YES
            PROJECT,       mechanism,   NO,         NO,         NO
            PROJECT,       scale,       STRONG_YES, NO,         NO
            ANSWER,        sound,       NO,         NO,         NO
            APPROACH,      works,       NO,         NO,         NO
            APPROACH,      matches,     NO,         NO,         NO
            APPROACH,      alternative, YES,        YES,        YES
            DESIGN_API,    write,       NO,         NO,         NO
            DESIGN_API,    errors,      STRONG_YES, NO,         NO
            DESIGN_DATA,   key,         NO,         NO,         NO
            DESIGN_DATA,   growth,      STRONG_YES, STRONG_YES, NO
            DESIGN_DIVE,   fix,         NO,         NO,         NO
            DESIGN_DIVE,   cost,        STRONG_YES, NO,         NO
            POSTMORTEM,    cause,       NO,         NO,         NO
            STATUS_UPDATE, next,        STRONG_YES, NO,         NO
            """)
    void aMissingCriterionCostsWhatTheLevelNeeds(
            AnswerType type, String missing, Grade junior, Grade senior, Grade staff) {
        Answer answer = answer(type, WORDS);

        assertThat(Stream.of(Level.JUNIOR, Level.SENIOR, Level.STAFF)
                        .map(level -> new Assessment(answer, allBut(answer, missing), level).vote()))
                .containsExactly(junior, senior, staff);
    }

    @ParameterizedTest
    @EnumSource
    void nothingFoundIsANoAndAnyRedFlagAStrongNo(AnswerType type) {
        Answer answer = answer(type, WORDS);
        for (Level level : Level.values()) {
            // A bonus only decides between a yes and a strong yes.
            assertThat(new Assessment(answer, Map.of(), level).vote())
                    .isEqualTo(type == AnswerType.DESIGN_BONUS ? Grade.YES : Grade.NO);
            for (Rubric.RedFlag flag : type.rubric().flags()) {
                var read = new Assessment(answer, flagged(answer, flag.id()), level);
                assertThat(flag.id().equals(Rubric.RedFlag.STEERING) ? read.steers() : read.vote() == Grade.STRONG_NO)
                        .as(flag.id())
                        .isTrue();
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "SENIOR, ownership org, MID",
        "SENIOR, org, SENIOR",
        "SENIOR, size org, MID",
        "STAFF, size org, MID",
        "MID, size org, MID",
        "STAFF, org, SENIOR",
        "STAFF, ownership org, MID",
        "STAFF, '', STAFF",
        "JUNIOR, '', JUNIOR"
    })
    void scopeLowersTheLevelAndNotTheVote(Level level, String missing, Level fits) {
        var read = new Assessment(STORY, allBut(STORY, missing.split(" ", -1)), level);

        assertThat(read.vote().isForHiring()).isTrue();
        assertThat(read.fits()).isEqualTo(fits);
    }

    @Test
    void onlyAStoryThatGetsAYesShowsAValue() {
        Answer claiming = STORY.withValues(Map.of("frugality", "saved money"));
        Function<Set<String>, Boolean> shows = changed -> new Assessment(
                        claiming,
                        findings(
                                claiming,
                                id -> changed.contains(id)
                                        != claiming.type()
                                                .rubric()
                                                .criterion(id)
                                                .isPresent()),
                        Level.SENIOR)
                .shows("frugality");

        assertThat(shows.apply(Set.of("value-frugality"))).isTrue();
        assertThat(shows.apply(Set.of())).isFalse();
        for (String flaw : List.of("own", "deceit", "steering")) {
            assertThat(shows.apply(Set.of("value-frugality", flaw))).as(flaw).isFalse();
        }
    }

    @Test
    void adviceContainsTheNote() {
        var noted = new Answer(AnswerType.STORY, "", "", Map.of("principle", "saved $1"), STORY.conversation());
        Criterion principle = noted.type().rubric().criterion("principle").orElseThrow();

        assertThat(new Assessment(noted, Map.of(), Level.SENIOR).advice(principle))
                .endsWith("when you saved $1.");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            STORY | How did you learn it? | That is all. | YES
            STORY | How did you learn it? | I'm not sure who called, but I read the ticket. | STRONG_YES
            APPROACH | One more question: What about a stream? | I'm not sure, I don't know how I'd do that. | YES
            APPROACH | Can you do better? | I don't know. | STRONG_YES
            """)
    void aStrongYesLeavesNoFollowUpUnanswered(AnswerType type, String question, String reply, Grade vote) {
        Answer answer = Answers.answer(type, Answers.WORDS).followedBy(List.of(new Exchange(question, reply)));

        assertThat(new Assessment(answer, allBut(answer), Level.SENIOR).vote()).isEqualTo(vote);
    }

    @ParameterizedTest
    @EnumSource
    void withoutStakesOrDifficultyItIsANoAtEveryLevelAndEitherMakesItMidLevel(Level level) {
        for (Answer answer : List.of(STORY, answer(AnswerType.PROJECT, WORDS))) {
            var trivial = new Assessment(answer, allBut(answer, "stakes", "difficulty"), level);
            var modest = new Assessment(answer, allBut(answer, "stakes"), level);

            assertThat(trivial.vote()).isEqualTo(Grade.NO);
            assertThat(trivial.probes()).as("asked before it counts").hasSize(2);
            assertThat(modest.vote().isForHiring()).isTrue();
            assertThat(modest.fits()).isEqualTo(level == Level.JUNIOR ? level : Level.MID);
        }
    }

    @Test
    void coachingQuotesOnlyWhatTheCandidateSaid() {
        var findings = new HashMap<>(allBut(STORY, "lesson"));
        findings.put("stakes", new Finding(false, "prices went stale", ""));
        var coaching = new Assessment(STORY, findings, Level.SENIOR).coaching().orElseThrow();
        assertThat(coaching.passage()).map(Quotes.Passage::quote).contains("prices went stale");
        assertThat(coaching.question()).startsWith("What would have happened");

        findings.put("stakes", new Finding(false, "we lost a million", ""));
        assertThat(new Assessment(STORY, findings, Level.SENIOR)
                        .coaching()
                        .orElseThrow()
                        .passage())
                .isEmpty();
    }
}
