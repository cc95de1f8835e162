package onsite.app.study.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.TestContent;
import onsite.app.platform.registry.Curriculum;
import onsite.app.platform.registry.LessonCatalog;
import onsite.app.study.plan.SimulatedCandidate.Row;
import onsite.coach.evidence.HelpUsed;
import onsite.exercise.Difficulty;
import onsite.exercise.ExerciseId;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The plan fits the week that the candidate has, teaches before it asks, and remembers help.
@Tag("slow")
class RealWeekTest {
    private static final Duration SOLVING = Duration.ofMinutes(15);

    private final Curriculum curriculum = LessonCatalog.of(TestContent.all()).curriculum();
    private SimulatedCandidate candidate;

    @BeforeEach
    void start(@TempDir Path home) throws Exception {
        candidate = new SimulatedCandidate(home);
    }

    @AfterEach
    void stop() {
        candidate.close();
    }

    private static int minutes(List<Row> rows) {
        return rows.stream().mapToInt(Row::minutes).sum();
    }

    @Test
    void twoNumbersAreTheHoursOfWeekdaysAndWeekendsAndRoundsGoWhereTheyFit() throws Exception {
        String date = SimulatedCandidate.date(14).toString();
        candidate.api.form("/plan", Map.of("company", "meta", "level", "mid", "date", date, "hours", "0.5,3"));

        assertThat(candidate
                        .page("/plan")
                        .select("#hours, #hours-saturday, #hours-sunday")
                        .eachAttr("value"))
                .containsExactly("0.5, 3", "", "");
        for (int day = 0; day < 7; day++) {
            assertThat(minutes(candidate.planned(day))).as("day %s", day).isLessThanOrEqualTo(day < 5 ? 30 : 180);
        }
        assertThat(candidate.planned(5)).anyMatch(Row::isMock);
        assertThat(minutes(candidate.planned(6))).isGreaterThan(90);
    }

    @Test
    void twentyMinutesTodayShortenTheListAndKeepWhatIsDone() throws Exception {
        candidate.interview("meta", "onsite", 30, "mid", "3");
        Row first = candidate.today().getFirst();
        candidate.complete(first, HelpUsed.NONE);

        candidate.api.form("/today/time", Map.of("minutes", "20"));

        assertThat(minutes(candidate.today())).isBetween(10, 20);
        assertThat(candidate.page("/today").select("ol.tasks > .done").text()).contains(first.name());
        candidate.goTo(1);
        assertThat(minutes(candidate.today())).isGreaterThan(120);
    }

    @Test
    void theDayBeforeAScreenRehearsesAFamiliarProblem() throws Exception {
        candidate.interview("meta", "screen", 4, "senior", "1");
        Row problem = candidate.today().stream()
                .filter(row -> row.problem().isPresent())
                .findFirst()
                .orElseThrow();
        candidate.complete(problem, HelpUsed.NONE);

        candidate.goTo(3);

        assertThat(candidate.today().getFirst())
                .returns(problem.address(), Row::address)
                .returns("Rehearsal", Row::note);
        assertThat(candidate.today()).noneMatch(Row::isMock);
    }

    @Test
    void whatTookHelpComesBackSoonerAndEveryPageNamesTheSameDay() throws Exception {
        String date = SimulatedCandidate.date(30).toString();
        candidate.api.form("/plan", Map.of("level", "mid", "date", date, "hours", "1", "off", "wed"));
        candidate.solve(ExerciseId.of("group-anagrams"), HelpUsed.NONE, SOLVING);
        candidate.solve(ExerciseId.of("valid-anagram"), HelpUsed.HINTS, SOLVING);
        candidate.solve(ExerciseId.of("isomorphic-strings"), HelpUsed.EDITORIAL, SOLVING);

        assertThat(candidate.page("/progress").select("main").text())
                .contains("1 alone, 1 with hints, 1 after the editorial")
                .contains("Valid Anagram Solved with hints, due in 1 day")
                .contains("Isomorphic Strings Solved after the editorial, due in 1 day");
        assertThat(candidate.page("/problems?path=hashing").select("#path").text())
                .contains("Solved with hints, due in 1 day", "Done once, due in 3 days");
        assertThat(candidate
                        .page("/problems/group-anagrams")
                        .select("#problem-facts")
                        .text())
                .contains("You'll see this problem again in 3 days.");
        assertThat(candidate.planned(1))
                .anyMatch(
                        row -> row.name().equals("Valid Anagram") && row.note().contains("with hints"))
                .anyMatch(row ->
                        row.name().equals("Isomorphic Strings") && row.note().contains("after the editorial"));
        assertThat(candidate.planned(3)).extracting(Row::name).contains("Group Anagrams");
    }

    @Test
    void aProblemThatAMockRoundLeftUnsolvedComesBack() throws Exception {
        candidate.interview("google", "screen", 30, "mid", "2");
        ExerciseId asked = candidate
                .complete(new Row("/mocks?round=coding", "", "", 45), HelpUsed.NONE)
                .getFirst();

        assertThat(candidate.planned(2))
                .anyMatch(row ->
                        row.problem().equals(Optional.of(asked)) && row.note().endsWith("Try again"));
    }

    @Test
    void aJuniorStartsWithALessonAndEasyProblemsAndIsOnlyAskedWhatTheyHaveLearned() throws Exception {
        candidate.api.form(
                "/plan",
                Map.of("level", "junior", "date", SimulatedCandidate.date(21).toString(), "hours", "2"));

        assertThat(candidate.page("/today").select("section.next h2.title").text())
                .isEqualTo("Lesson: Hash tables");
        for (int day = 0; day < 3; day++) {
            assertThat(candidate.planned(day)).noneMatch(row -> row.note().endsWith("Medium") || row.isMock());
        }
        for (Row row : candidate.today()) {
            candidate.complete(row, HelpUsed.NONE);
        }
        for (int round = 0; round < 3; round++) {
            assertThat(candidate.complete(new Row("/mocks?round=coding", "", "", 45), HelpUsed.NONE))
                    .isNotEmpty()
                    .allSatisfy(id -> {
                        assertThat(curriculum.patterns(id)).isSubsetOf("hashing", "two-pointers");
                        assertThat(TestContent.all()
                                        .catalog()
                                        .problem(id)
                                        .orElseThrow()
                                        .difficulty())
                                .isEqualTo(Difficulty.EASY);
                    });
        }
    }

    @Test
    void aLearnersShortDaysHaveEasyProblemsWhileMediumOnesWaitForTheWeekend() throws Exception {
        candidate.interview("", "", 60, "junior", "0.5, 2");

        assertThat(candidate.page("/plan").select("#weeks a").eachAttr("href")).contains("/lesson/big-o");
        List<Row> weekdays = new ArrayList<>();
        for (int day = 14; day < 19; day++) {
            weekdays.addAll(candidate.planned(day));
        }
        assertThat(weekdays).filteredOn(row -> row.note().endsWith("Easy")).hasSizeGreaterThanOrEqualTo(2);
    }

    @Test
    void aProblemThatIsDueOpensWithoutTheOldAnswer() throws Exception {
        candidate.api.put("/api/v1/drafts/two-sum/python", "{\"source\":\"# my old answer\"}");
        candidate.solve(ExerciseId.of("two-sum"), HelpUsed.EDITORIAL, SOLVING);
        assertThat(candidate.api.get("/problems/two-sum?language=python").body())
                .contains("# my old answer");

        candidate.goTo(1);

        assertThat(candidate.api.get("/problems/two-sum?language=python").body())
                .doesNotContain("# my old answer");
        assertThat(candidate.api.get("/api/v1/drafts/two-sum/python/earlier").body())
                .contains("# my old answer");
    }

    @Test
    void aRehearsalThatIsNotDueOpensWithoutTheOldAnswer() throws Exception {
        String slug = "minimum-remove-to-make-valid-parentheses";
        String editor = "/problems/" + slug + "?language=python";
        String draft = "/api/v1/drafts/" + slug + "/python";
        candidate.interview("meta", "screen", 4, "senior", "1");
        candidate.goTo(2);
        candidate.solve(ExerciseId.of(slug), HelpUsed.NONE, SOLVING);
        candidate.clock.pass(SOLVING);
        candidate.api.put(draft, "{\"source\":\"# my polished answer\"}");
        assertThat(candidate.api.get(editor).body()).contains("# my polished answer");

        candidate.goTo(3);

        assertThat(candidate.today().getFirst())
                .returns("/problems/" + slug, Row::address)
                .returns("Rehearsal", Row::note);
        assertThat(candidate.api.get(editor).body()).doesNotContain("# my polished answer", "due for a review");
        assertThat(candidate.api.get(draft + "/earlier").body()).contains("# my polished answer");

        candidate.api.put(draft, "{\"source\":\"# my new answer\"}");
        assertThat(candidate.api.get(editor).body()).contains("# my new answer");
    }

    @Test
    void aProblemThatNothingAsksForKeepsItsAnswer() throws Exception {
        candidate.api.put("/api/v1/drafts/two-sum/python", "{\"source\":\"# my old answer\"}");
        candidate.solve(ExerciseId.of("two-sum"), HelpUsed.NONE, SOLVING);

        candidate.goTo(1);

        assertThat(candidate.api.get("/problems/two-sum?language=python").body())
                .contains("# my old answer");
    }

    @Test
    void pastDaysKeepTheirGoalsWhenTheHoursChange() throws Exception {
        String date = SimulatedCandidate.date(30).toString();
        candidate.api.form("/plan", Map.of("level", "mid", "date", date, "hours", "0.5", "off", "tue"));
        candidate.goTo(2);

        candidate.api.form("/plan", Map.of("level", "mid", "date", date, "hours", "2", "off", "mon"));

        assertThat(candidate.page("/today").select("svg.week").attr("aria-label"))
                .startsWith("Monday: 0 min of 30 min, Tuesday: 0 min, Wednesday: 0 min of 2 h");
    }

    @Test
    void aPlacementProblemSkipsItsPathsOnlyIfItWasSolvedAlone() throws Exception {
        candidate.interview("", "", 60, "junior", "2");
        ExerciseId problem = curriculum.placement().firstEntry().getKey();
        String firstLesson = candidate.today().getFirst().address();

        candidate.solve(problem, HelpUsed.HINTS, SOLVING);
        candidate.api.form("/placement", Map.of());
        assertThat(candidate.today()).extracting(Row::address).contains(firstLesson);

        candidate.goTo(1);
        candidate.today();
        candidate.solve(problem, HelpUsed.NONE, SOLVING);
        assertThat(candidate.page("/placement").select("#placement .done")).hasSize(1);
        candidate.api.form("/placement", Map.of());
        assertThat(candidate.page("/plan").select("#weeks a").eachAttr("href"))
                .doesNotContain(firstLesson, "/lesson/two-pointers", "/problems/valid-anagram")
                .contains("/lesson/stacks", "/problems/group-anagrams");
    }

    @Test
    void aPathAndItsLessonNameTheLessonsThatTheyBuildOnUntilThoseAreRead() throws Exception {
        assertThat(candidate
                        .page("/problems?path=dynamic-programming")
                        .select("#path li a")
                        .eachAttr("href"))
                .containsSubsequence("/lesson/recursion", "/lesson/memoization", "/lesson/dynamic-programming");
        assertThat(candidate
                        .page("/lesson/dynamic-programming")
                        .select("#read-first")
                        .text())
                .contains("Memoization");

        List.of("linked-lists", "recursion", "memoization").forEach(candidate::read);

        assertThat(candidate.page("/lesson/dynamic-programming").select("#read-first"))
                .isEmpty();
    }

    @Test
    void aDebriefLinksToTheAnswerOneLevelUp() throws Exception {
        candidate.interview("", "", 30, "mid", "1");
        String round = candidate
                .api
                .form("/mocks/single", Map.of("type", "behavioral", "choice", "question:convinced-somebody"))
                .headers()
                .firstValue("Location")
                .orElseThrow();
        candidate.api.form(round + "/end", Map.of());

        assertThat(candidate.page(round).select(".answer-above a").eachAttr("href"))
                .containsExactly("/stories/examples/disagreement#senior-answer");
        assertThat(candidate
                        .page("/stories/examples/disagreement")
                        .select("#senior-answer + blockquote")
                        .text())
                .isNotEmpty();
    }

    @Test
    void upNextStaysOnThePath() throws Exception {
        List<ExerciseId> steps = curriculum.path("stacks").orElseThrow().problems();
        candidate.solve(steps.getFirst(), HelpUsed.NONE, SOLVING);

        assertThat(candidate.upNextAfter(steps.getFirst())).contains(steps.get(1));
    }
}
