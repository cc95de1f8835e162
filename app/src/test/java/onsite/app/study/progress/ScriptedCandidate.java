package onsite.app.study.progress;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.LocalDate;
import java.util.Map;
import onsite.app.ApiClient;
import onsite.app.Patterns;
import onsite.app.Ran;
import onsite.app.RecordedCandidate.MovedClock;
import onsite.app.RecordedPractice;
import onsite.app.Server;
import onsite.app.TestContext;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.rounds.MockEventLog;
import onsite.app.platform.rounds.RoundPlan;
import onsite.app.platform.store.SessionId;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;

/// Somebody who prepares for Meta in Python, through the pages and commands of their own Onsite.
final class ScriptedCandidate implements AutoCloseable {
    private static final LocalDate FIRST_DAY = LocalDate.of(2026, 11, 9);

    private final MovedClock clock = new MovedClock();
    private final CommandContext context;
    private final Server server;
    private final ApiClient api;

    ScriptedCandidate(Path home, Path content) throws Exception {
        beginDay(0);
        context = TestContext.of(home, content, System.out, clock);
        server = Server.start(context, 0);
        api = new ApiClient(server.address());
        String date = FIRST_DAY.plusDays(30).toString();
        send(
                "/welcome",
                Map.of("company", "meta", "date", date, "level", "junior", "hours", "2", "language", "python"));
    }

    /// @param day from 0
    void beginDay(int day) {
        clock.setLocal(FIRST_DAY.plusDays(day) + "T12:00");
    }

    void spend(Duration time) {
        clock.pass(time);
    }

    ApiClient api() {
        return api;
    }

    String html(String path) throws Exception {
        HttpResponse<String> page = api.get(path);
        assertThat(page.statusCode()).as(path).isEqualTo(200);
        return page.body();
    }

    /// The first element that matches. Fails the test if none does.
    Element element(String path, String selector) throws Exception {
        return Jsoup.parse(html(path)).expectFirst(selector);
    }

    /// The page's text, with one line for each element.
    String page(String path) throws Exception {
        return RecordedPractice.text(html(path));
    }

    /// Sends a form, and returns where it leads.
    String send(String path, Map<String, String> fields) throws Exception {
        HttpResponse<String> answer = api.form(path, fields);
        assertThat(answer.statusCode())
                .as(() -> path + ": " + RecordedPractice.text(answer.body()))
                .isIn(200, 303);
        return answer.headers().firstValue("Location").orElse(path).replace(api.address(), "");
    }

    String terminal(String... words) {
        Ran ran = Ran.of(context.environment(), context.userHome(), context.content(), clock, _ -> 0, words);
        assertThat(ran.exit()).as(ran.err()).isZero();
        return ran.out();
    }

    /// Stops early if no card is left.
    void rateCardsGood(int count) throws Exception {
        for (int i = 0; i < count; i++) {
            Document page = Jsoup.parse(html("/review?show=1"));
            String card = page.select("[name=card]").val();
            if (card.isEmpty()) {
                return;
            }
            String seen = page.expectFirst(".grades [name=seen]").val();
            send("/review", Map.of("card", card, "seen", seen, "rating", "3"));
        }
    }

    /// Solves a problem outside of a mock round.
    void practice(String slug) throws Exception {
        html("/problems/" + slug);
        spend(Duration.ofMinutes(15));
        assertThat(api.post("/api/v1/submissions", ApiClient.body(slug, "python", solution(slug)))
                        .statusCode())
                .isBetween(200, 202);
    }

    String solution(String slug) throws IOException {
        return problemFile(slug, "submissions/accepted/solution.py");
    }

    String problemFile(String slug, String name) throws IOException {
        return Files.readString(
                context.content().resolve("problems").resolve(slug).resolve(name));
    }

    /// The last group of the first match.
    static String find(String text, String pattern) {
        return Patterns.find(pattern, text);
    }

    @Override
    public void close() {
        server.close();
    }

    /// @return the round's address
    String begin(RoundPlan plan) {
        SessionId id = SessionId.next(new SecureRandom());
        new MockEventLog(server.store().journal()).append(id, plan, clock.instant());
        return "/interview/session/" + id;
    }
}
