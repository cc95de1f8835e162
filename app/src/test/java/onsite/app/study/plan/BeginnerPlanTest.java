package onsite.app.study.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Clock;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.ApiClient;
import onsite.app.Server;
import onsite.app.TestContent;
import onsite.app.TestContext;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.problemlists.ProblemList;
import onsite.app.platform.registry.LearningPath;
import onsite.app.platform.registry.LessonCatalog;
import onsite.coach.plan.StudySession;
import onsite.exercise.Difficulty;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.Slug;
import onsite.exercise.interview.Level;
import onsite.exercise.interview.RoundType;
import org.jsoup.Jsoup;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A beginner's plan and cards follow the lessons.
@Tag("slow")
class BeginnerPlanTest {
    private final List<LearningPath> paths = LessonCatalog.of(TestContent.all()).paths();

    @TempDir
    private Path home;

    @Test
    void thePlanHasMostlyProblemsOfPathsInTheirOrder() {
        var target = PlanCase.target(new Slug("google"), Level.JUNIOR, 84, 120, Optional.of(ProblemList.PATHS));
        // Hard problems come late in every plan.
        List<ExerciseId> planned = PlanCase.of(home, List.of(target)).getFirst().problems().keySet().stream()
                .filter(each -> each.difficulty() != Difficulty.HARD)
                .map(ExerciseInfo::id)
                .toList();

        for (LearningPath path : paths) {
            assertThat(planned.stream()
                            .filter(path.problems()::contains)
                            .map(path.problems()::indexOf)
                            .toList())
                    .as(path.slug())
                    .isSorted();
        }
        long onPaths = paths.stream()
                .flatMap(path -> path.problems().stream())
                .filter(planned::contains)
                .count();
        assertThat(onPaths).isGreaterThan(planned.size() / 2);
    }

    @Test
    void theCodingPageShowsAPathAndNeitherUpNextNorTheCardsSkipALesson() throws Exception {
        CommandContext context = TestContext.of(
                home, TestContent.ALL, new PrintStream(OutputStream.nullOutputStream()), Clock.systemUTC());
        try (Server server = Server.start(context, 0)) {
            var api = new ApiClient(server.address());
            LearningPath dfs = paths.stream()
                    .filter(path -> path.slug().equals("dfs"))
                    .findFirst()
                    .orElseThrow();
            assertThat(Jsoup.parse(api.get("/problems?path=dfs").body())
                            .select("#path[open]")
                            .text())
                    .containsSubsequence(
                            dfs.steps().stream().map(LearningPath.Step::idea).toList());

            String date = LocalDate.now(ZoneOffset.UTC).plusWeeks(12).toString();
            api.form(
                    "/plan",
                    Map.of(
                            "company",
                            "google",
                            "level",
                            "junior",
                            "date",
                            date,
                            "hours",
                            "3",
                            "list",
                            ProblemList.PATHS));
            api.form("/questions/made-a-mistake/done", Map.of("times", "0", "rating", "3", "minutes", "5"));
            assertThat(Jsoup.parse(api.get("/today").body())
                            .select("section.next h2.title")
                            .text())
                    .isEqualTo("Lesson: Hash tables");
            assertThat(api.get("/review").body()).doesNotContain("pointer", "window", "prefix");
        }
    }

    @Test
    void aNewJuniorStartsOnTheFirstPathAndGetsNoDesignOnTheSecondDay() throws Exception {
        try (Server server = Server.start(
                TestContext.of(
                        home, TestContent.ALL, new PrintStream(OutputStream.nullOutputStream()), Clock.systemUTC()),
                0)) {
            var api = new ApiClient(server.address());
            api.form(
                    "/welcome",
                    Map.of("company", "", "date", "unknown", "level", "junior", "hours", "1", "language", "python"));

            var today = Jsoup.parse(api.get("/today").body());
            assertThat(today.select("section.next a.primary").attr("href"))
                    .isEqualTo(paths.getFirst().lesson().address());
            assertThat(today.select(".tomorrow").text()).contains("Tomorrow").doesNotContain("Design");
        }
    }

    @Test
    void spareTimeDoesNotGoToEveryStory() {
        var target = PlanCase.target(new Slug("google"), Level.JUNIOR, 84, 180, Optional.empty());

        assertThat(PlanCase.of(home, List.of(target)).getFirst().sessions(StudySession.Kind.NEW))
                .filteredOn(each -> each.round() == RoundType.BEHAVIORAL)
                .hasSizeBetween(4, 14);
    }

    @Test
    void aJuniorsFirstCardsNeedNoBackgroundAndSkipOtherLanguages() throws Exception {
        try (Server server = Server.start(
                TestContext.of(
                        home, TestContent.ALL, new PrintStream(OutputStream.nullOutputStream()), Clock.systemUTC()),
                0)) {
            var api = new ApiClient(server.address());
            api.form(
                    "/welcome",
                    Map.of("company", "", "date", "unknown", "level", "junior", "hours", "1", "language", "python"));

            // The decks about algorithms, caching and Go all sort before this one.
            assertThat(Jsoup.parse(api.get("/review").body()).select("main").text())
                    .contains("The interview itself");
        }
    }
}
