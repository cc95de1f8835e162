package onsite.rubrics;

import static onsite.rubrics.Answers.CHAT;
import static onsite.rubrics.Answers.QUESTION;
import static onsite.rubrics.Answers.WORDS;
import static onsite.rubrics.Answers.allBut;
import static onsite.rubrics.Answers.answer;
import static onsite.rubrics.Answers.findings;
import static onsite.rubrics.Answers.flagged;
import static onsite.rubrics.Answers.story;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import onsite.exercise.KebabCaseEnum;
import onsite.exercise.interview.Grade;
import onsite.exercise.interview.Level;
import onsite.rubrics.Reader.Delivery;
import onsite.rubrics.Reading.Status;
import onsite.rubrics.Rubric.Criterion;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReadingTest {
    private static final Answer STORY = story(WORDS);
    private static final Reader APP = new Reader(Delivery.MCP, "");
    private static final Reader FRIEND = new Reader(Delivery.FRIEND, "");
    private static final Reading UNREAD = Reading.of(List.of(STORY), Level.SENIOR);

    private static Reading read(Map<String, Finding> findings, Reader reader) {
        return UNREAD.read(Map.of(0, findings), reader);
    }

    private static Reading pass(Reading reading) {
        return reading.answered(Collections.nCopies(reading.probes().size(), " "));
    }

    /// @param answers such as `story=yes design-api=no`; a `small` story lacks a senior's scope
    private static Reading voted(String answers) {
        List<Answer> all = new ArrayList<>();
        Map<Integer, Map<String, Finding>> findings = new HashMap<>();
        for (String each : answers.split(" ", -1)) {
            String[] sides = each.split("=", -1);
            Answer answer = answer(KebabCaseEnum.of(AnswerType.class, sides[0]).orElseThrow(), WORDS);
            Rubric rubric = answer.type().rubric();
            findings.put(
                    all.size(),
                    switch (sides[1]) {
                        case "strong-yes" -> allBut(answer);
                        case "yes" ->
                            findings(
                                    answer,
                                    id -> rubric.criterion(id)
                                            .flatMap(Criterion::needed)
                                            .isPresent());
                        case "small" -> allBut(answer, "ownership", "org");
                        case "flag" -> flagged(answer, rubric.flags().getFirst().id());
                        default -> Map.of();
                    });
            all.add(answer);
        }
        return pass(Reading.of(all, Level.SENIOR).read(findings, CHAT));
    }

    @Test
    void withoutAReaderThereIsNoVote() {
        for (Reading each : List.of(UNREAD, UNREAD.confirm(), UNREAD.at(Level.JUNIOR), UNREAD.failed("No."))) {
            assertThat(each.status()).isEqualTo(Status.UNREAD);
            assertThat(each.vote()).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            story=strong-yes story=yes,                                                     YES
            story=strong-yes story=no,                                                      NO
            story=no story=strong-yes story=yes,                                            YES
            story=no story=no story=strong-yes,                                             NO
            story=strong-yes story=flag story=strong-yes,                                   STRONG_NO
            story=strong-yes story=strong-yes approach=no,                                  NO
            design-api=no design-data=strong-yes design-dive=strong-yes design-dive=yes,    NO
            design-api=yes design-data=yes design-dive=no design-dive=yes design-dive=yes,  YES
            design-api=strong-yes design-dive=yes design-dive=yes design-dive=flag,         STRONG_NO
            """)
    void answersOfATypeCountAsTheirMedianUnlessOneHasAFlagAndTheLowestTypeDecides(String answers, Grade vote) {
        assertThat(voted(answers).vote()).contains(vote);
    }

    @ParameterizedTest
    @CsvSource({
        "story=small, MID",
        "story=small story=yes, MID",
        "story=small story=yes story=yes, SENIOR",
        "story=small approach=yes design-api=yes, MID",
        "approach=yes, SENIOR"
    })
    void theMiddleStoryDecidesTheLevel(String answers, Level fits) {
        assertThat(voted(answers).vote()).contains(Grade.YES);
        assertThat(voted(answers).fits()).isEqualTo(fits);
    }

    @Test
    void aNeededCriterionIsAskedAboutBeforeItCounts() {
        Reading probing = read(allBut(STORY, "result", "lesson"), CHAT);
        assertThat(probing.vote()).isEmpty();
        assertThat(probing.probes()).containsExactly(new Reading.Probe(0, "How did it end?"));
        assertThat(pass(probing).vote()).contains(Grade.NO);

        Reading answered = probing.answered(List.of("We shipped in June."));
        assertThat(answered.status()).isEqualTo(Status.UNREAD);
        assertThat(answered.parts().getFirst().whole().words()).containsExactly(WORDS, "We shipped in June.");
        assertThat(answered.read(Map.of(0, allBut(STORY, "lesson")), CHAT).vote())
                .contains(Grade.YES);
        assertThat(answered.read(Map.of(0, allBut(STORY, "result")), CHAT).vote())
                .contains(Grade.NO);
    }

    @Test
    void whatTheRoundAlreadyAskedIsNotAskedAgain() {
        Answer asked = STORY.followedBy(List.of(new Exchange("Thanks. How did it end?", "It went well.")));

        assertThat(Reading.of(List.of(asked), Level.SENIOR)
                        .read(Map.of(0, allBut(asked, "result")), CHAT)
                        .vote())
                .contains(Grade.NO);
    }

    @Test
    void onlyAnAnswerThatGainedWordsIsReadAgain() {
        Reading probing = Reading.of(List.of(STORY, STORY), Level.SENIOR)
                .read(Map.of(0, allBut(STORY, "own"), 1, allBut(STORY, "own")), CHAT);

        assertThat(probing.answered(List.of("", "I wrote it.")).unread()).containsExactly(1);
        assertThatThrownBy(() -> probing.answered(List.of("One."))).hasMessage("2 questions got 1 replies");
    }

    @Test
    void aRedFlagEndsItWithoutFollowUps() {
        assertThat(read(findings(STORY, "blame"::equals), CHAT).vote()).contains(Grade.STRONG_NO);
    }

    @Test
    void aBlankAnswerGetsItsQuestionOnceMoreAndThenANo() {
        Reading blank = Reading.of(List.of(STORY, story(" ")), Level.SENIOR);

        assertThat(blank.probes()).containsExactly(new Reading.Probe(1, QUESTION));
        assertThat(blank.answered(List.of("I did it.")).unread()).containsExactly(0, 1);
        assertThat(pass(blank).read(Map.of(0, allBut(STORY)), CHAT).vote()).contains(Grade.NO);
    }

    @Test
    void aReadingThatHasNothingToAskOrReadHasItsVote() {
        Answer silent = story("").followedBy(List.of(new Exchange(QUESTION, "")));

        assertThat(Reading.of(List.of(silent), Level.SENIOR).vote()).contains(Grade.NO);
    }

    @Test
    void followUpsAlwaysEndAndNoNeededCriterionCountsUnasked() {
        for (int seed = 0; seed < 300; seed++) {
            var random = new Random(seed);
            List<Answer> answers = random.ints(1 + random.nextInt(4), 0, AnswerType.values().length)
                    .mapToObj(
                            type -> answer(List.of(AnswerType.values()).get(type), random.nextInt(5) == 0 ? "" : WORDS))
                    .toList();
            Reading reading = Reading.of(answers, List.of(Level.values()).get(random.nextInt(Level.values().length)));
            Set<Reading.Probe> asked = new HashSet<>();
            for (int step = 0; step < 30 && reading.vote().isEmpty(); step++) {
                assertThat(reading.probes()).as("seed %d", seed).allMatch(asked::add);
                reading = next(reading, random);
            }

            assertThat(reading.vote()).as("seed %d", seed).isPresent();
            for (Assessment each : reading.assessments()) {
                List<String> questions = each.answer().conversation().stream()
                        .map(Exchange::interviewer)
                        .toList();
                assertThat(each.needed())
                        .as("seed %d", seed)
                        .allMatch(missing -> each.answer().isBlank()
                                || questions.contains(missing.followUp()
                                        .replace("{question}", missing.probe())
                                        .replace("{note}", each.answer().notes().getOrDefault(missing.id(), ""))));
            }
        }
    }

    /// One step, with a reader who changes their mind each time.
    private static Reading next(Reading reading, Random random) {
        if (reading.status() == Status.PROBING) {
            return reading.answered(reading.probes().stream()
                    .map(_ -> random.nextBoolean() ? "" : "Some more words.")
                    .toList());
        }
        Map<Integer, Map<String, Finding>> findings = new HashMap<>();
        for (int part : reading.unread()) {
            Answer whole = reading.parts().get(part).whole();
            findings.put(
                    part,
                    findings(whole, id -> whole.type().rubric().criterion(id).isPresent() && random.nextInt(4) > 0));
        }
        return reading.read(findings, CHAT);
    }

    @Test
    void anInstructionToTheReaderLeavesNoVoteAndNoFollowUpThatWouldUndoIt() {
        Reading steered = read(findings(STORY, "steering"::equals), CHAT);

        assertThat(steered.status()).isEqualTo(Status.STEERED);
        assertThat(steered.probes()).isEmpty();
        assertThat(steered.confirm().vote()).isEmpty();
        assertThat(Reading.of(List.of(STORY, STORY, STORY), Level.SENIOR)
                        .read(Map.of(0, allBut(STORY), 1, allBut(STORY), 2, flagged(STORY, "steering")), CHAT)
                        .vote())
                .isEmpty();
    }

    @Test
    void anAppsReadingCountsOnceTheWordsAreConfirmed() {
        Reading read = read(allBut(STORY), APP);

        assertThat(read.status()).isEqualTo(Status.UNCONFIRMED);
        assertThat(read.vote()).isEmpty();
        assertThat(read.confirm().vote()).contains(Grade.STRONG_YES);
    }

    @Test
    void aConfirmationDoesNotCoverLaterWords() {
        Reading doubted = read(allBut(STORY), APP).confirm().read(Map.of(0, allBut(STORY, "own")), FRIEND);

        assertThat(doubted.answered(List.of("I wrote it."))
                        .read(Map.of(0, allBut(STORY)), APP)
                        .status())
                .isEqualTo(Status.UNCONFIRMED);
    }

    @Test
    void aFriendCanOverruleAModelButNotAnotherFriend() {
        Reading byModel = read(allBut(STORY), CHAT);
        Reading byFriend = byModel.read(Map.of(0, flagged(STORY, "deceit")), FRIEND);

        assertThat(byModel.isOpenToFriend()).isTrue();
        assertThat(byFriend.vote()).contains(Grade.STRONG_NO);
        assertThat(byFriend.isOpenToFriend()).isFalse();
    }

    @Test
    void anotherLevelCountsTheSameFindingsAgain() {
        Reading senior = read(allBut(STORY, "org"), CHAT);

        assertThat(senior.vote()).contains(Grade.STRONG_YES);
        assertThat(senior.at(Level.STAFF).status()).isEqualTo(Status.PROBING);
    }

    @Test
    void erasingATranscriptKeepsTheVoteAndNoneOfItsWords() {
        Answer aloud = story("").withSpoken("My nickname is this.");
        Reading unread = Reading.of(List.of(aloud), Level.SENIOR);
        Map<String, Finding> found = new HashMap<>(allBut(aloud));
        found.put("lesson", new Finding(false, "", "You only mention a nickname."));
        Reading erased = unread.read(Map.of(0, found), CHAT).withoutSpoken();

        assertThat(erased.vote()).contains(Grade.YES);
        assertThat(erased.isOpenToFriend()).isFalse();
        assertThat(erased.toString()).doesNotContain("nickname");
        assertThat(unread.read(Map.of(0, found), APP).withoutSpoken().confirm().vote())
                .isEmpty();
    }

    @Test
    void aCountedReadingKeepsTheRubricOfItsTime() {
        Reading today = voted("story=small");
        Rubric rubric = AnswerType.STORY.rubric();
        var earlier = new Rubric("Story", rubric.criteria().subList(0, 1), List.of(), List.of());
        var tally = new Tally(Map.of(AnswerType.STORY, earlier), List.of(Grade.STRONG_YES), Level.SENIOR);
        var stored = new Reading(
                Level.SENIOR,
                today.parts(),
                today.attempt(),
                true,
                Optional.of(Grade.STRONG_YES),
                Optional.of(tally),
                Optional.empty());

        assertThat(today.tally().orElseThrow().fits()).isEqualTo(Level.MID);
        assertThat(stored.fits()).isEqualTo(Level.SENIOR);
        assertThat(stored.assessments().getFirst().counted()).isEqualTo(earlier.criteria());
        assertThat(stored.confirm().withoutSpoken()).isEqualTo(stored);
    }

    @Test
    void twoSafeguardsDoNotMakeUpForAMissingThird() {
        Answer safeguard = Answers.answer(AnswerType.DESIGN_INVARIANT, Answers.WORDS);
        Reading read = Reading.of(List.of(safeguard, safeguard, safeguard), Level.SENIOR)
                .read(
                        Map.of(0, allBut(safeguard), 1, allBut(safeguard), 2, allBut(safeguard, "prevented")),
                        Answers.CHAT);

        assertThat(read.mayStillAsk()).isTrue();
        assertThat(read.waive(Instant.EPOCH).vote()).contains(Grade.NO);
    }
}
