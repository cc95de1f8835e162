package onsite.app.study.progress;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import onsite.app.ApiClient;
import onsite.app.FeatureRegistry;
import onsite.app.Server;
import onsite.app.TestContent;
import onsite.app.TestContext;
import onsite.app.platform.context.Feature;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.registry.PracticeEntry;
import onsite.app.platform.registry.PracticeEntryLog;
import onsite.app.platform.store.Journal;
import onsite.coach.memory.Rating;
import onsite.codebase.squash.BugSquash;
import onsite.exercise.Difficulty;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Progress and Practice follow the rounds of the interviews ahead.
@Tag("slow")
class RoundsAheadTest {
    private static final String TABS = ".subnav > div a";

    private Server server;
    private ApiClient api;

    @BeforeEach
    void start(@TempDir Path home) {
        server = Server.start(TestContext.of(home, TestContent.all().root(), System.err, Clock.systemUTC()), 0);
        api = new ApiClient(server.address());
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private void interview(String company, String stage, int days) throws Exception {
        String date = LocalDate.now(ZoneId.systemDefault()).plusDays(days).toString();
        var fields = Map.of(
                "company", company, "stage", stage, "date", date, "level", "senior", "hours", "2", "language", "java");
        assertThat(api.form("/welcome", fields).statusCode()).isEqualTo(303);
    }

    private Document page(String path) throws Exception {
        return Jsoup.parse(api.get(path).body());
    }

    private void finish(String kind, Difficulty difficulty, int count) {
        Journal journal = server.store().journal();
        Feature.exercises(FeatureRegistry.ALL, TestContent.all(), journal)
                .all(kind)
                .filter(each -> each.difficulty() == difficulty)
                .limit(count)
                .forEach(each -> new PracticeEntryLog(journal)
                        .add(PracticeEntry.rated(each.id(), Rating.GOOD, Duration.ofMinutes(30), Instant.now())));
    }

    private String row(String name) throws Exception {
        return page("/progress")
                .expectFirst(".readiness > li:has(.name:containsOwn(" + name + "))")
                .text();
    }

    @Test
    void stripesRoundsHaveTheirOwnRowsAndOtherPracticeShowsByKind() throws Exception {
        interview("Stripe", "", 20);
        finish(BugSquash.KIND, Difficulty.HARD, 1);
        finish(BugSquash.KIND, Difficulty.MEDIUM, 1);
        finish(ExerciseRegistry.KATA, Difficulty.HARD, 1);
        finish(ExerciseRegistry.SQL, Difficulty.MEDIUM, 3);

        Document progress = page("/progress");
        assertThat(progress.select(".readiness .name").eachText())
                .containsExactlyInAnyOrder("Programming", "Bug squash", "Integration", "System design", "Behavioral");
        assertThat(row("Bug squash"))
                .contains(
                        "Your Stripe interview has 1",
                        "Practice: 2 bug squashes, one of them hard",
                        "Only practice so far")
                .doesNotContain("problems");
        assertThat(progress.select("[aria-labelledby=other-practice] small").eachText())
                .containsExactly("3 SQL exercises", "1 hard concurrency kata");
        assertThat(page("/roadmap").select("[aria-labelledby=beyond] li").eachText())
                .contains("SQL 3 SQL exercises", "Distributed systems");
        assertThat(progress.select(".readiness .advice a").eachAttr("href"))
                .hasSize(5)
                .contains("/mocks?round=debugging");

        Stream.of(Difficulty.values()).forEach(difficulty -> finish(BugSquash.KIND, difficulty, 100));
        assertThat(row("Bug squash")).contains("Onsite has no new bugs left").doesNotContain("Do ", "On track");
    }

    @Test
    void anAssessmentIsAKindOfItsOwn() throws Exception {
        interview("DoorDash", "assessment", 5);
        interview("Meta", "screen", 20);

        Document progress = page("/progress");
        assertThat(progress.select(".readiness .name").eachText()).containsExactly("Online assessment", "Coding");
        assertThat(progress.select(".readiness .advice a").eachAttr("href"))
                .containsExactly("/mocks?round=assessment", "/mocks?round=coding");
        assertThat(row("Coding")).contains("Your Meta phone screen has 1", "Do 5 mock rounds");
    }

    @Test
    void practiceShowsWhatTheInterviewsNeedAndFoldsTheRest() throws Exception {
        assertThat(page("/problems").select(TABS).eachText())
                .containsExactly("All", "Coding", "System design", "Questions", "Cards");

        interview("Stripe", "onsite", 20);

        List<String> needed = List.of("/practice/levels", "/systems", "/questions", "/practice/card");
        Document home = page("/practice");
        assertThat(home.select(".page > .tiles a").eachAttr("href")).isEqualTo(needed);
        assertThat(home.select("details:not([open]) .tiles a").eachAttr("href")).contains("/problems", "/practice/sql");
        Document sql = page("/practice/sql");
        assertThat(sql.select(TABS).eachText())
                .containsExactly("All", "Practical coding", "SQL", "System design", "Questions", "Cards");
        assertThat(sql.select(".subnav details a").eachText())
                .contains("Coding", "Concurrency")
                .doesNotContain("SQL");
        assertThat(page("/search?q=concurrency").select("a[href=/practice/kata]"))
                .isNotEmpty();
    }
}
