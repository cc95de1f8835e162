package onsite.app.career.applications;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import onsite.app.ApiClient;
import onsite.app.RecordedCandidate.MovedClock;
import onsite.app.Server;
import onsite.app.TestContent;
import onsite.app.TestContext;
import onsite.app.platform.store.DraftKey;
import onsite.app.platform.web.FormParams;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A real interview over HTTP: from the first question to the report afterward.
@Tag("slow")
class InterviewPageTest {

    @TempDir
    private Path home;

    private final MovedClock clock = new MovedClock();
    private Server server;
    private ApiClient api;

    @BeforeEach
    void start() throws Exception {
        clock.setLocal("2026-11-09T12:00");
        server = Server.start(TestContext.of(home, TestContent.ALL, System.out, clock), 0);
        api = new ApiClient(server.address());
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private Document page(String path) throws Exception {
        HttpResponse<String> response = api.get(path);
        assertThat(response.statusCode()).as(path).isEqualTo(200);
        return Jsoup.parse(response.body());
    }

    /// @return where it leads
    private String send(String path, Map<String, String> fields) throws Exception {
        HttpResponse<String> response = api.form(path, fields);
        assertThat(response.statusCode()).as(path).isEqualTo(303);
        return response.headers().firstValue("Location").orElseThrow();
    }

    private void welcome(String company, String stage, String date) throws Exception {
        send(
                "/welcome",
                Map.of(
                        "company",
                        company,
                        "stage",
                        stage,
                        "date",
                        date,
                        "level",
                        "mid",
                        "hours",
                        "2",
                        "language",
                        "python"));
    }

    /// The page of the next interview, by Today's link.
    private String next() throws Exception {
        return page("/today").expectFirst("#next-interview").attr("href");
    }

    private List<String> applications() throws Exception {
        return page("/applications").select(".board li b").eachText();
    }

    private List<String> rounds(String application) throws Exception {
        return page(application).select("[aria-label=Rounds] li").eachText();
    }

    @Test
    void onboardingTakesAnyCompanyAndAsksWhatIsNext() throws Exception {
        assertThat(page("/welcome?company=DoorDash").select("h1").text()).isEqualTo("What's next there?");
        assertThat(page("/welcome?company=DoorDash&stage=screen")
                        .select(".eyebrow")
                        .text())
                .isEqualTo("3 of 6 DoorDash, phone screen");
        welcome("DoorDash", "screen", "2026-11-14");

        Document today = page("/today");
        assertThat(today.select(".countdown").text())
                .contains("5 days to DoorDash", "Phone screen on Saturday, November 14", "Day 1 of your 5-day plan")
                .contains("We assumed that it's a 45-minute coding round.");
        assertThat(today.select("a[href=/stories]").eachText()).doesNotContain("prepare your stories");
        assertThat(rounds(next())).containsExactly("Coding 45 min");
        assertThat(page(next()).select("#screen").text())
                .contains("We assumed the usual rounds")
                .doesNotContain("Stories");
        assertThat(page("/applications")
                        .select("section:has(> #stage-screen) li b")
                        .eachText())
                .containsExactly("DoorDash");
    }

    @Test
    void aKnownCompanysListIsOneClickFromToday() throws Exception {
        welcome("facebook", "onsite", "2026-12-09");

        Element link = page("/today").expectFirst(".company-list");
        assertThat(link.attr("href")).isEqualTo("/problems?company=meta");
        assertThat(link.text()).startsWith("Meta's problems: 0 of");
        Document meta = page(next());
        assertThat(meta.select("#problems a").eachAttr("href")).contains(link.attr("href"));
        assertThat(meta.select("#onsite").text()).contains("System design 45 min", "You haven't written a story yet.");
        assertThat(page("/today").select("#assumed")).isEmpty();
    }

    @Test
    void roundsCanBeChangedAtAnyCompanyAndPutBack() throws Exception {
        welcome("meta", "screen", "2026-11-20");
        String meta = next();

        send(
                meta + "/rounds",
                Map.of(
                        "phase",
                        "screen",
                        "type-screen-1",
                        "coding",
                        "minutes-screen-1",
                        "1 hour",
                        "problems-screen-1",
                        "3",
                        "type-screen-3",
                        "design",
                        "minutes-screen-3",
                        "30"));
        assertThat(rounds(meta)).containsExactly("Coding 3 problems 60 min", "System design 30 min");
        send(meta, Map.of("company", "Meta", "notes", "Ask about the team", "next", "screen", "date", "Nov 20"));
        assertThat(rounds(meta)).hasSize(2);

        send(meta + "/rounds", Map.of("phase", "screen", "reset", "yes"));
        assertThat(rounds(meta)).containsExactly("Coding 2 problems 45 min");
    }

    @Test
    void aWrongLengthIsExplainedAndNothingIsLost() throws Exception {
        welcome("DoorDash", "screen", "2026-11-14");

        var response = api.form(
                next() + "/rounds",
                Map.of(
                        "phase",
                        "screen",
                        "type-screen-1",
                        "design",
                        "minutes-screen-1",
                        "600",
                        "minutes-screen-2",
                        "30"));

        assertThat(response.statusCode()).isEqualTo(422);
        Document page = Jsoup.parse(response.body());
        assertThat(page.select("details[open] .complaint").eachText())
                .containsExactly("A round takes 10 to 240 minutes.", "Choose what kind of round this is.");
        assertThat(page.select("[name=type-screen-1] [selected]").val()).isEqualTo("design");
        assertThat(api.form(next() + "/rounds", Map.of("phase", "screen")).body())
                .contains("Choose at least one round.");
    }

    @Test
    void theMockLoopHasTheCandidatesRounds() throws Exception {
        welcome("DoorDash", "screen", "2026-11-14");
        send(next() + "/rounds", Map.of("phase", "screen", "type-screen-1", "coding", "minutes-screen-1", "60"));
        assertThat(page("/today").select("#assumed")).isEmpty();

        Map<String, String> form = page(next()).select("form[action=/mocks] input").stream()
                .collect(Collectors.toMap(input -> input.attr("name"), Element::val));

        assertThat(page(send("/mocks", form)).select("#rounds li").eachText()).containsExactly("Coding 60 min");
    }

    @Test
    void anAttachedListLeadsThePlanAndATitleThatOnsiteLacksCanBeTicked() throws Exception {
        welcome("DoorDash", "screen", "2026-11-14");
        String doorDash = next();
        send(
                "/lists",
                Map.of(
                        "application",
                        doorDash.replaceFirst(".*/", ""),
                        "name",
                        "From a friend",
                        "text",
                        "Coin Change\nDashers on Shift"));
        assertThat(page("/today").select(".next").text()).contains("Coin Change", "On your list for DoorDash");

        String list = page("/lists").expectFirst("a:contains(From a friend)").attr("href");
        Element line = page(list).expectFirst("#unplaced form");
        send(
                line.attr("action"),
                Map.of("seen", line.select("[name=seen]").val(), "line", "2", "problem", "elsewhere"));
        send(
                list + "/tick",
                Map.of("tick", page(list).expectFirst("[name=tick]").val()));

        assertThat(page("/today").select(".company-list").text()).endsWith("1 of 2 solved");
    }

    @Test
    void todayOffersToResumeAPausedRound() throws Exception {
        welcome("meta", "onsite", "2026-12-09");
        String loop = send("/mocks", Map.of("company", "meta", "stage", "onsite", "level", "mid"));
        String round = send(loop + "/rounds/1", Map.of());
        api.form(round + "/pause", Map.of());

        Element link = page("/today").expectFirst("#unfinished-mocks a");

        assertThat(link.attr("href")).isEqualTo(round);
        assertThat(link.text()).contains("Meta onsite", "Round 1 of 4 is paused");
    }

    @Test
    void aDateIsEnteredOnceWhereverItChanges() throws Exception {
        welcome("meta", "screen", "2026-11-20");
        String meta = next();

        send(meta, Map.of("company", "Meta", "next", "screen", "date", "Nov 23", "time", "2pm"));
        assertThat(page("/today").select(".countdown strong").text()).isEqualTo("14");

        send("/plan", Map.of("company", "meta", "date", "Nov 25", "hours", "2"));
        assertThat(page(meta).select("[name=date]").val()).isEqualTo("2026-11-25");
        assertThat(page(meta).select("[name=time]").val()).isEqualTo("14:00");
        assertThat(api.get("/plan.ics").body()).contains("interview-2026-11-20");
        assertThat(applications()).containsExactly("Meta");

        send(meta + "/move", Map.of("to", "rejected"));
        assertThat(page("/today").select(".countdown")).isEmpty();
    }

    @Test
    void notesThatAnUndoDiscardsStayAmongTheVersions() throws Exception {
        welcome("meta", "screen", "2026-11-20");
        String meta = next();
        send(meta, Map.of("company", "Meta", "notes", "Ask about on-call", "next", "screen", "date", "Nov 20"));

        send(
                meta + "/undo",
                Map.of("at", page(meta).select("#undoing [name=at]").val()));

        assertThat(page(meta).select("#notes").text()).isEmpty();
        var draft = DraftKey.OfText.form(
                page(meta).select("[form=application-form][name=draft-name]").val());
        assertThat(server.store().journal().drafts().earlier(draft).toString()).contains("Ask about on-call");
    }

    @Test
    void correctingTheCompanyLeavesNoApplicationBehind() throws Exception {
        welcome("meta", "screen", "2026-11-20");

        send("/plan", Map.of("company", "google", "date", "2026-11-20", "hours", "2"));

        assertThat(applications()).containsExactly("Google");
    }

    @Test
    void anotherInterviewTakesThreeAnswersAndKeepsTheSettings() throws Exception {
        welcome("meta", "onsite", "2026-12-09");
        assertThat(page("/welcome?company=meta&stage=screen").select("form[method=post] [name=date]"))
                .isNotEmpty();

        send("/welcome", Map.of("company", "meta", "stage", "screen", "date", "2026-11-16"));
        send("/welcome", Map.of("company", "字节跳动", "stage", "assessment", "date", "2026-11-16"));

        assertThat(page("/today").select(".countdown").text())
                .contains(
                        "7 days to Meta",
                        "Then 字节跳动 online assessment on November 16",
                        "Then Meta onsite on December 9");
        assertThat(page(next()).select(".interview-ahead h2").eachText()).contains("Your phone screen", "Your onsite");
        assertThat(page("/plan").select("[name=hours]").val()).isEqualTo("2");
        assertThat(applications()).hasSize(2);
    }

    @Test
    void anInterviewWithoutADateIsOnlyAGoalUntilItHasOne() throws Exception {
        welcome("DoorDash", "screen", "unknown");
        assertThat(page("/today").select(".countdown").text())
                .contains("84 days to get ready for DoorDash", "Phone screen, no date yet");
        String doorDash = next();
        assertThat(page(doorDash).select("[name=date]").val()).isEmpty();
        assertThat(rounds(doorDash)).containsExactly("Coding 45 min");

        send(doorDash, Map.of("company", "DoorDash", "next", "screen", "date", "Nov 19"));

        assertThat(page("/today").select(".countdown").text())
                .contains("10 days to DoorDash")
                .doesNotContain("Then");
    }

    @Test
    void aPlanWithoutACompanyStaysAPlan() throws Exception {
        welcome("", "", "2026-12-09");
        welcome("startups", "screen", "2026-12-01");

        assertThat(applications()).isEmpty();
        assertThat(page("/today").select(".countdown strong").text()).isEqualTo("22");
    }

    @Test
    void addingAnInterviewNeverTakesAnotherAway() throws Exception {
        welcome("google", "screen", "2026-11-20");

        send("/welcome", Map.of("company", "", "date", "2026-11-20"));
        send("/welcome", Map.of("company", "google", "stage", "screen", "date", "2026-11-27"));

        assertThat(page(next()).select("#application-form [name^=date]").eachAttr("value"))
                .contains("2026-11-20", "2026-11-27");
    }

    @Test
    void planningForOneOfTwoApplicationsAtACompanyLeavesTheOtherAlone() throws Exception {
        List<String> pages = new ArrayList<>();
        for (String date : List.of("2026-11-20", "2026-11-27")) {
            pages.add(send("/applications", Map.of("company", "Google", "role", "SRE " + date))
                    .replaceFirst(".*changed=", "/applications/"));
            send(pages.getLast(), Map.of("company", "Google", "role", "SRE " + date, "next", "screen", "date", date));
        }

        welcome("Google", "screen", "2026-11-20");

        assertThat(next()).isEqualTo(pages.getFirst());
        assertThat(page(pages.getLast())
                        .select("#application-form [name^=date]")
                        .eachAttr("value"))
                .contains("2026-11-27")
                .doesNotContain("2026-11-20");
    }

    @Test
    void aPassedScreenCanBeFollowedByAnOnsiteWithoutADate() throws Exception {
        welcome("google", "screen", "2026-11-14");
        clock.setLocal("2026-11-18T09:00");

        send("/welcome", Map.of("company", "google", "stage", "onsite", "date", "unknown"));

        assertThat(page("/today").select(".countdown").text()).contains("Onsite, no date yet");
    }

    @Test
    void reachingTheOnsiteOnItsMorningKeepsItsDate() throws Exception {
        welcome("google", "screen", "2026-11-14");
        send("/welcome", Map.of("company", "google", "stage", "onsite", "date", "2026-11-27"));
        String google = next();
        clock.setLocal("2026-11-27T08:00");

        send(google + "/move", Map.of("to", "onsite"));

        assertThat(page(google).select("[name=date]").val()).isEqualTo("2026-11-27");
    }

    @Test
    void anUnknownStageIsAskedFor() throws Exception {
        welcome("meta", "", "2026-12-09");
        assertThat(page("/today").select("#assumed").text()).startsWith("Is it a screen or an onsite?");
        assertThat(rounds(next())).hasSize(5);

        send(next() + "/phase", Map.of("phase", "screen"));

        assertThat(rounds(next())).containsExactly("Coding 2 problems 45 min");
    }

    @Test
    void thePlanTheApplicationTheOfferAndPayShareTheirFacts() throws Exception {
        welcome("meta", "onsite", "2026-12-09");
        String meta = next();

        send("/applications", Map.of("company", "Meta", "role", "Backend Engineer", "on", "2026-10-19"));
        assertThat(applications()).containsExactly("Meta");
        assertThat(page(meta).select(".pairs div").eachText())
                .containsExactly("Monday, October 19 Applied", "Monday, November 9 Onsite");
        assertThat(page("/today").text()).doesNotContain("Check in");

        send("/offers", Map.of("company", "meta", "base", "200K"));
        assertThat(page(meta).select(".stages [aria-pressed=true]").text()).isEqualTo("Offer");
        assertThat(page(page(meta).expectFirst("#offers a").attr("href"))
                        .select("[name=base]")
                        .val())
                .isEqualTo("200K");
        assertThat(page("/today").select("#next-interview").text()).isEqualTo("Onsite on Wednesday, December 9");
        assertThat(page("/pay").select("h1").text()).startsWith("Mid-level roles pay");
    }

    @Test
    void afterwardTodayAsksHowItWentAndTheResultStandsBesideTheForecast() throws Exception {
        welcome("DoorDash", "screen", "2026-11-14");
        String doorDash = next();
        send(doorDash, Map.of("company", "DoorDash", "next", "screen", "date", "Nov 14", "time", "2pm"));
        clock.setLocal("2026-11-14T13:00");
        assertThat(page("/today").select("#afterward")).isEmpty();
        clock.setLocal("2026-11-14T16:00");
        assertThat(page("/today").select("#afterward h2").text()).isEqualTo("How did your DoorDash phone screen go?");

        assertThat(send(doorDash + "/report", Map.of("date", "2026-11-14", "feeling", "mixed")))
                .isEqualTo(doorDash + "#on-2026-11-14");
        send(doorDash + "/report", Map.of("date", "2026-11-14", "asked", "<b>Max path sum</b>"));
        var olderTab = Map.of("date", "2026-11-14", "asked", "LRU cache", "seen", FormParams.seen(""));
        assertThat(api.form(doorDash + "/report", olderTab).body()).contains("in another tab", "LRU cache");
        assertThat(page("/today").select("#afterward")).isEmpty();
        assertThat(page(doorDash).select(".real b").text()).isEqualTo("No result yet.");

        clock.setLocal("2026-11-18T09:00");
        send(doorDash + "/move", Map.of("to", "onsite"));
        assertThat(page("/today").select("#undated a").text()).isEqualTo("Add the date of your onsite");
        send("/welcome", Map.of("company", "doordash", "stage", "onsite", "date", "2026-11-30"));
        assertThat(page("/today").select("#undated")).isEmpty();
        Element report = page(doorDash).expectFirst("#on-2026-11-14");
        assertThat(report.select(".real").text()).contains("You got through.", "You couldn't tell how it went.");
        assertThat(report.select(".foreseen li").eachText()).containsExactly("Coding: no mock rounds");
        assertThat(report.select(".asked").text()).isEqualTo("<b>Max path sum</b>");
        assertThat(page("/today").select(".countdown").text()).contains("Day 1 of your 12-day plan");
    }

    @Test
    void aRescheduledOrDismissedInterviewIsNotAskedAbout() throws Exception {
        welcome("DoorDash", "screen", "2026-11-14");
        String doorDash = next();
        clock.setLocal("2026-11-15T09:00");
        send(doorDash, Map.of("company", "DoorDash", "next", "screen", "date", "Nov 17"));
        assertThat(page("/today").select("#afterward")).isEmpty();
        assertThat(api.form(doorDash + "/report", Map.of("date", "2026-11-14")).statusCode())
                .isEqualTo(409);

        clock.setLocal("2026-11-19T09:00");
        send(doorDash + "/move", Map.of("to", "rejected"));
        assertThat(page("/today").select("#afterward")).isNotEmpty();
        assertThat(send(doorDash + "/report", Map.of("date", "2026-11-17", "skip", "yes")))
                .isEqualTo("/today");
        assertThat(page("/today").select("#afterward")).isEmpty();
        assertThat(page(doorDash).select(".real b").text()).isEqualTo("They said no.");
    }

    @Test
    void aReportThatIsTooLongComesBack() throws Exception {
        welcome("DoorDash", "screen", "2026-11-14");
        String doorDash = next();
        clock.setLocal("2026-11-15T09:00");
        String essay = "x".repeat(10_001);

        var response = api.form(doorDash + "/report", Map.of("date", "2026-11-14", "asked", essay));

        assertThat(response.statusCode()).isEqualTo(422);
        assertThat(Jsoup.parse(response.body()).select("textarea[name=asked]").text())
                .isEqualTo(essay);
    }
}
