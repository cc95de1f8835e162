package onsite.app.group.people;

import static onsite.app.Patterns.find;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import onsite.app.ApiClient;
import onsite.app.Ran;
import onsite.app.RecordedCandidate;
import onsite.app.TestContent;
import onsite.app.TestGroup;
import onsite.app.exercises.incident.ShiftEntries;
import onsite.app.interview.friend.Seat;
import onsite.app.platform.lifecycle.SessionEventLog;
import onsite.app.platform.store.SubmissionId;
import onsite.app.platform.web.Member;
import onsite.app.platform.web.Role;
import onsite.coach.session.TimedEvent;
import onsite.incident.shift.ShiftEvent;
import org.jsoup.Jsoup;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Invitations, passwords and tokens, on two servers that share a database.
@Tag("slow")
@Timeout(120)
class MembersTest {
    private static final String PASSWORD = "correct horse battery staple";
    private static final String NEW_PASSWORD = "four other random words";
    private static final String JOIN = "/join/\\w+";
    private static final RecordedCandidate.MovedClock CLOCK = new RecordedCandidate.MovedClock();

    @TempDir
    private static Path homes;

    private static TestGroup one;
    private static TestGroup other;

    @BeforeAll
    static void start() throws Exception {
        CLOCK.set("2026-11-02T18:00:00Z");
        one = TestGroup.start(homes.resolve("one"), Map.of("ONSITE_JUDGING", "no"), CLOCK);
        other = one.secondServer(homes.resolve("other"));
        String first = find(JOIN, String.join("\n", one.server().startupMessage()));
        String second = find(JOIN, String.join("\n", other.server().startupMessage()));
        assertThat(join(first, "Mara").statusCode()).isEqualTo(303);

        assertThat(member("Mara").role()).isEqualTo(Role.ADMINISTRATOR);
        assertThat(one.nobody().get(second).statusCode()).isEqualTo(404);
        assertThat(one.server().startupMessage()).noneMatch(line -> line.contains("/join/"));
    }

    @AfterAll
    static void stop() {
        other.close();
        one.close();
    }

    private static ApiClient mara() {
        return one.signedIn("Mara");
    }

    private static Member member(String name) {
        return one.member(name, Role.MEMBER);
    }

    private static String page(String name) {
        return "/people/" + member(name).id();
    }

    private static String invite(String name) throws Exception {
        return find(
                JOIN, mara().form("/people/invitations", Map.of("names", name)).body());
    }

    private static HttpResponse<String> join(String invitation, String name) throws Exception {
        return one.nobody()
                .form(invitation, Map.of("name", name, "email", name + "@example.org", "password", PASSWORD));
    }

    private static HttpResponse<String> signIn(TestGroup server, String name, String password) throws Exception {
        return server.nobody().form("/sign-in", Map.of("email", name + "@example.org", "password", password));
    }

    /// With the cookie that a response has set, at the other server.
    private static ApiClient browser(HttpResponse<String> response) {
        String cookie = response.headers().firstValue("Set-Cookie").orElseThrow();
        assertThat(cookie).contains("HttpOnly", "SameSite=Lax");
        return new ApiClient(other.address(), Map.of("Cookie", cookie.replaceFirst(";.*", "")));
    }

    private static ApiClient script(ApiClient browser) throws Exception {
        String page = browser.form("/account/tokens", Map.of("note", "Laptop")).body();
        return new ApiClient(one.address(), Map.of("Authorization", "Bearer " + find("id=\"secret\">(\\w+)", page)));
    }

    private static boolean isIn(ApiClient client) throws Exception {
        int status = client.get("/api/v1/problems").statusCode();
        assertThat(status).isIn(200, 401);
        return status == 200;
    }

    @Test
    void anInvitationSurvivesPreviewsAndMistakesAndWorksOnce() throws Exception {
        String link = invite("Ines");
        assertThat(other.nobody().get(link).body()).contains("Mara invited you");
        var weak = one.nobody().form(link, Map.of("name", "Ines", "email", "ines", "password", "secret-word"));
        assertThat(weak.statusCode()).isEqualTo(422);
        assertThat(weak.body()).contains("Use 12 to 200", "Enter an email").doesNotContain("secret-word");
        assertThat(join(link, "MARA").body()).contains("already joined with this email");

        assertThat(browser(join(link, "Ines")).get("/account").body()).contains("ines@example.org", "a member");
        assertThat(join(link, "Ines2").statusCode()).isEqualTo(404);
    }

    @Test
    void anInvitationFillsInWhatItsSenderTyped() throws Exception {
        for (String line : List.of("Noa Lee <Noa@x.example>", "Noa Lee\tnoa@x.example", "noa@x.example, Noa Lee")) {
            assertThat(one.nobody().get(invite(line)).body()).contains("value=\"Noa Lee\"", "value=\"noa@x.example\"");
            String newest = find(
                    "/people/invitations/\\d+/withdraw", mara().get("/people").body());
            mara().form(newest, Map.of());
        }
        assertThat(one.nobody().get(invite("Lee, Noa")).body()).contains("value=\"Lee, Noa\"");
    }

    @Test
    void aLinkThatDoesNotWorkNamesTheRealReason() throws Exception {
        String link = invite("Kim");
        for (String damaged : List.of(link.substring(0, link.length() - 1), link + ".")) {
            assertThat(one.nobody().get(damaged).body()).contains("This link is broken");
        }
        assertThat(browser(join(link, "Kim")).get(link).body()).contains("signed in as Kim");

        String older = find(
                "/reset/\\w+", mara().form(page("Kim") + "/reset", Map.of()).body());
        mara().form(page("Kim") + "/reset", Map.of());
        assertThat(one.nobody().get(older).body()).contains("replaced by a newer one");
        assertThat(signIn(one, "Kim", "forgotten").body()).contains("link to reset your password");
    }

    @Test
    void aMistypedEmailCanBeCorrectedByItsOwnerOrAnAdministrator() throws Exception {
        ApiClient tia = browser(join(invite("Tai"), "Tai"));
        String own = "/account/email";
        assertThat(tia.form(own, Map.of("email", "tia@example.org", "proof", "wrong"))
                        .body())
                .contains("t your password", "value=\"tia@example.org\"");
        assertThat(tia.form(own, Map.of("email", "Mara@example.org", "proof", PASSWORD))
                        .body())
                .contains("Another account has this email");
        assertThat(member("Tai").email()).contains("tai@example.org");

        tia.form(own, Map.of("email", "Tia@example.org", "proof", PASSWORD));
        assertThat(signIn(one, "Tia", PASSWORD).statusCode()).isEqualTo(303);
        assertThat(isIn(tia)).isTrue();

        String path = page("Tai") + "/email";
        assertThat(mara().form(path, Map.of("email", "tia")).statusCode()).isEqualTo(422);
        mara().form(path, Map.of("email", "tina@example.org"));
        assertThat(signIn(one, "Tina", PASSWORD).statusCode()).isEqualTo(303);
        assertThat(signIn(one, "Tia", PASSWORD).statusCode()).isEqualTo(422);
    }

    @Test
    void obviousPasswordsAreRefused() throws Exception {
        String link = invite("Olaf");
        for (String password : List.of("password1234", "P@ssw0rd2027!", "123456789012")) {
            var fields = Map.of("name", "Olaf", "email", "olaf@example.org", "password", password);
            assertThat(one.nobody().form(link, fields).body()).contains("too easy to guess");
        }
    }

    @Test
    void leavingNeedsNoAccentsAndSaysWhatWasDeleted() throws Exception {
        ApiClient ana = one.signedIn("Ana Díaz");
        assertThat(ana.form("/account/delete", Map.of("confirmation", "Ana")).statusCode())
                .isEqualTo(422);
        var left = ana.form("/account/delete", Map.of("confirmation", "ana diaz"));
        assertThat(isIn(ana)).isFalse();
        assertThat(one.nobody()
                        .get(left.headers().firstValue("Location").orElseThrow())
                        .body())
                .contains("your journal are deleted")
                .doesNotContain("Welcome back");
    }

    @Test
    void aMemberNeedNotTypeTheirNameToJoinARound() throws Exception {
        String round = Seat.host(mara(), "problem", "two-sum").path().replace("/together/", "/r/");
        assertThat(one.signedIn("Sam").get(round).body()).contains("value=\"Sam\"");
        assertThat(one.nobody().get(round).body()).doesNotContain("value=\"Mara\"");
    }

    @Test
    void ofManyWhoUseAnInvitationAtOnceOnlyOneJoins() throws Exception {
        String link = invite("Twins");
        List<Callable<Integer>> attempts = new ArrayList<>();
        for (TestGroup server : List.of(one, other, one, other)) {
            var fields = Map.of("name", "Twin", "email", attempts.size() + "@twins.example", "password", PASSWORD);
            attempts.add(() -> server.nobody().form(link, fields).statusCode());
        }
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            assertThat(threads.invokeAll(attempts).stream().map(Future::resultNow))
                    .containsExactlyInAnyOrder(303, 404, 404, 404);
        }
    }

    @Test
    void nobodyTakesAnotherMembersNameButOldDuplicatesKeepTheirs() throws Exception {
        String link = invite("Impostor");
        var refused = join(link, "M\u0430ra\u200b");
        assertThat(refused.statusCode()).isEqualTo(422);
        assertThat(refused.body()).contains("Another member has this name");
        assertThat(one.nobody().get(link).statusCode()).isEqualTo(200);

        ApiClient first = one.signedIn("Jun");
        ApiClient second = other.signedIn(new MemberStore(one.store()).add("Jun", Role.MEMBER, CLOCK.instant()));
        assertThat(second.form("/account/name", Map.of("name", "Jun")).statusCode())
                .isEqualTo(303);
        assertThat(second.form("/account/name", Map.of("name", " MARA ")).statusCode())
                .isEqualTo(422);
        List<Callable<Integer>> attempts = new ArrayList<>();
        for (ApiClient jun : List.of(first, second)) {
            attempts.add(
                    () -> jun.form("/account/name", Map.of("name", "Jun Park")).statusCode());
        }
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            assertThat(threads.invokeAll(attempts).stream().map(Future::resultNow))
                    .containsExactlyInAnyOrder(303, 422);
        }
    }

    @Test
    void invitationsExpireAndCanBeWithdrawn() throws Exception {
        String late = invite("Late");
        String withdrawn = invite("Withdrawn");
        String button =
                find("/people/invitations/\\d+/withdraw", mara().get("/people").body());
        assertThat(one.signedIn("Tom", Role.TEACHER).form(button, Map.of()).statusCode())
                .isEqualTo(404);
        assertThat(mara().form(button, Map.of()).statusCode()).isEqualTo(303);
        assertThat(join(withdrawn, "Withdrawn").statusCode()).isEqualTo(404);

        CLOCK.pass(Duration.ofDays(13));
        assertThat(one.nobody().get(late).statusCode()).isEqualTo(200);
        CLOCK.pass(Duration.ofDays(1));
        assertThat(join(late, "Late").statusCode()).isEqualTo(404);
    }

    @Test
    void nobodyHandsOutMoreThanTheyHave() throws Exception {
        var promotion = Map.of("names", "Me again", "role", "administrator");
        assertThat(one.signedIn("Tom", Role.TEACHER)
                        .form("/people/invitations", promotion)
                        .statusCode())
                .isEqualTo(403);

        String spare = find(
                JOIN,
                one.signedIn("Abe", Role.ADMINISTRATOR)
                        .form("/people/invitations", promotion)
                        .body());
        assertThat(mara().form(page("Abe") + "/role", Map.of("role", "member")).statusCode())
                .isEqualTo(303);
        assertThat(one.nobody().get(spare).statusCode()).isEqualTo(404);
    }

    @Test
    void theLastAdministratorStays() throws Exception {
        assertThat(mara().form(page("Mara") + "/role", Map.of("role", "teacher"))
                        .statusCode())
                .isEqualTo(409);
        assertThat(mara().form("/account/delete", Map.of("confirmation", "Mara"))
                        .statusCode())
                .isEqualTo(409);
        assertThat(member("Mara").role()).isEqualTo(Role.ADMINISTRATOR);
    }

    @Test
    void guessesAreCountedOnAllServersTogetherAndTellNothing() throws Exception {
        ApiClient before = browser(join(invite("Gina"), "Gina"));
        for (String name : List.of("Gina", "Unknown")) {
            for (int i = 0; i < LoginRateLimiter.ALLOWED; i++) {
                assertThat(signIn(i % 2 == 0 ? one : other, name, "guess " + i).body())
                        .contains("The email or the password is wrong.");
            }
            assertThat(signIn(one, name, PASSWORD).statusCode()).isEqualTo(429);
        }
        assertThat(isIn(before)).isTrue();
        assertThat(signIn(one, "Mara", PASSWORD).statusCode()).isEqualTo(303);

        CLOCK.pass(LoginRateLimiter.WINDOW);
        assertThat(isIn(browser(signIn(one, "Gina", PASSWORD)))).isTrue();
    }

    @Test
    void aNewPasswordEndsEveryOtherWayIn() throws Exception {
        ApiClient laptop = browser(join(invite("Paul"), "Paul"));
        ApiClient phone = browser(signIn(one, "Paul", PASSWORD));
        ApiClient script = script(laptop);
        assertThat(laptop.form("/account/password", Map.of("current", "wrong", "password", NEW_PASSWORD))
                        .statusCode())
                .isEqualTo(422);

        var changed = laptop.form("/account/password", Map.of("current", PASSWORD, "password", NEW_PASSWORD));

        assertThat(List.of(isIn(browser(changed)), isIn(phone), isIn(script))).containsExactly(true, false, false);
        assertThat(signIn(one, "Paul", PASSWORD).statusCode()).isEqualTo(422);
        assertThat(signIn(one, "Paul", NEW_PASSWORD).statusCode()).isEqualTo(303);
    }

    @Test
    void aResetLinkWorksOnceAndIsNoCookie() throws Exception {
        ApiClient before = browser(join(invite("Rita"), "Rita"));
        String link = find(
                "/reset/\\w+", mara().form(page("Rita") + "/reset", Map.of()).body());
        assertThat(one.nobody().get(link).body()).contains("rita@example.org");
        assertThat(isIn(before)).isTrue();
        assertThat(isIn(new ApiClient(one.address(), Map.of("Cookie", link.replace("/reset/", "onsite=")))))
                .isFalse();

        var fields = Map.of("password", NEW_PASSWORD);
        assertThat(isIn(browser(one.nobody().form(link, fields)))).isTrue();

        assertThat(isIn(before)).isFalse();
        assertThat(one.nobody().form(link, fields).statusCode()).isEqualTo(404);
        assertThat(signIn(other, "Rita", NEW_PASSWORD).statusCode()).isEqualTo(303);
    }

    @Test
    void signingOutEndsOneBrowserOrAll() throws Exception {
        List<ApiClient> browsers = List.of(one.signedIn("Sam"), other.signedIn("Sam"), one.signedIn("Sam"));
        browsers.get(0).form("/account/sign-out", Map.of());
        assertThat(List.of(isIn(browsers.get(0)), isIn(browsers.get(1)))).containsExactly(false, true);

        browsers.get(1).form("/account/sign-out-everywhere", Map.of());
        assertThat(isIn(browsers.get(2))).isFalse();
    }

    @Test
    void aTokenOpensTheJournalButNotTheAccount() throws Exception {
        ApiClient script = script(mara());
        assertThat(script.get("/metrics").statusCode()).isEqualTo(200);
        assertThat(script.form("/account/tokens", Map.of("note", "More")).statusCode())
                .isEqualTo(403);
        assertThat(script.form("/people/invitations/", Map.of("names", "More")).statusCode())
                .isEqualTo(403);

        for (String action : List.of("roster", "renew")) {
            assertThat(script.form("/teaching/classes/1/" + action, Map.of()).statusCode())
                    .isEqualTo(403);
        }
        String button =
                find("/account/tokens/\\d+/withdraw", mara().get("/account").body());
        assertThat(one.signedIn("Sam").form(button, Map.of()).statusCode()).isEqualTo(404);
        assertThat(isIn(script)).isTrue();
        mara().form(button, Map.of());
        assertThat(isIn(script)).isFalse();
    }

    @Test
    void onlyApiClientsReadAboutTokens() throws Exception {
        ApiClient browser = one.signedIn("Sol");
        String journal = journalOf(browser);
        browser.form("/account/sign-out-everywhere", Map.of());
        ApiClient script = new ApiClient(one.address(), Map.of("Onsite-Journal", journal)); // the cookie has expired

        ApiClient.assertProblem(script.put("/api/v1/drafts/two-sum/python", "{}"), 401, "You're signed out.");
        var part = script.send(script.to("/day").header("Accept", "text/html"));
        assertThat(part.statusCode()).isEqualTo(401);
        assertThat(part.body()).contains("signed out").doesNotContain("Bearer");
        ApiClient.assertProblem(one.nobody().get("/api/v1/problems"), 401, "Bearer TOKEN");
    }

    @Test
    void aFormOutlivesItsSignInAndOnlyItsAuthorCanSendItAgain() throws Exception {
        ApiClient before = one.signedIn("Uwe");
        var fields = Map.of("text", "Slept <well>", "onsite-journal", journalOf(before), "onsite-page", "/day?x=1");
        before.form("/account/sign-out-everywhere", Map.of());

        var refused = asPage(before).form("/day/wins", fields);

        assertThat(refused.statusCode()).isEqualTo(401);
        assertThat(refused.headers().firstValue("Cache-Control")).contains("no-store");
        var page = Jsoup.parse(refused.body());
        assertThat(page.text()).contains("You're signed out").doesNotContain("token");
        assertThat(page.expectFirst("#typed").text()).isEqualTo("Slept <well>");
        assertThat(page.expectFirst("main a").attr("href")).isEqualTo("/sign-in?next=%2Fday%3Fx%3D1");
        String action = page.expectFirst("main form").attr("action");
        Map<String, String> again = page.select("main input").stream()
                .collect(Collectors.toMap(input -> input.attr("name"), input -> input.attr("value")));
        assertThat(asPage(one.signedIn("Vic")).form(action, again).statusCode()).isEqualTo(409);
        assertThat(asPage(one.signedIn("Uwe")).form(action, again).statusCode()).isEqualTo(303);
        assertThat(one.signedIn("Uwe").get("/day").body()).contains("Slept &lt;well");
    }

    @Test
    void aSignedOutFormNeverEchoesAPassword() throws Exception {
        for (String field : List.of("current", "password", "proof")) {
            var page = asPage(one.nobody()).form("/account/password", Map.of(field, PASSWORD, "onsite-journal", "x"));
            assertThat(page.body()).contains("signed out").doesNotContain(PASSWORD);
        }
    }

    private static ApiClient asPage(ApiClient client) {
        Map<String, String> headers = new HashMap<>(client.headers());
        headers.put("Accept", "text/html");
        return new ApiClient(client.address(), headers);
    }

    @Test
    void aPageComesBackAfterSigningInButAnotherSiteDoesNot() throws Exception {
        ApiClient nobody = one.nobody();
        assertThat(nobody.send(nobody.to("/search?q=heap").header("Accept", "text/html"))
                        .headers()
                        .firstValue("Location"))
                .contains("/sign-in?next=%2Fsearch%3Fq%3Dheap");
        var wanted = Map.of(
                "/search?q=heap",
                "/search?q=heap",
                "//example.org",
                "/",
                "/\\example.org",
                "/",
                "/\t/example.org",
                "/",
                "https://example.org",
                "/");
        for (var next : wanted.entrySet()) {
            var fields = Map.of("email", "mara@example.org", "password", PASSWORD, "next", next.getKey());
            assertThat(nobody.form("/sign-in", fields).headers().firstValue("Location"))
                    .contains(next.getValue());
        }
    }

    @Test
    void theDatabaseHasNoSecretsAndNothingOfWhoeverLeft() throws Exception {
        String open = invite("Open");
        ApiClient lea = browser(join(invite("Lea"), "Lea"));
        lea.form("/day/wins", Map.of("text", "Lea's own words"));
        assertThat(everything())
                .contains("$argon2id$", "Lea's own words")
                .doesNotContain(PASSWORD, open.replace("/join/", ""))
                .doesNotContain(find("onsite=(\\w+)", lea.headers().toString()));

        assertThat(mara().form(page("Lea") + "/remove", Map.of("confirmation", "Leo"))
                        .statusCode())
                .isEqualTo(422);
        assertThat(mara().form(page("Lea") + "/remove", Map.of("confirmation", "lea"))
                        .statusCode())
                .isEqualTo(303);

        assertThat(isIn(lea)).isFalse();
        assertThat(everything()).doesNotContain("Lea's own words", "lea@example.org");
    }

    private static String everything() throws Exception {
        try (var connection = DriverManager.getConnection(one.database());
                var statement = connection.createStatement();
                var rows = statement.executeQuery("select schema_to_xml('public', false, false, '')")) {
            assertThat(rows.next()).isTrue();
            return rows.getString(1);
        }
    }

    @Test
    void whatOneServerWritesTheOtherShowsAndNobodyElseHasToReadAgain() throws Exception {
        ApiClient here = one.signedIn("Wim");
        ApiClient there = other.signedIn("Wim");
        var bystander = one.store().journal(member("Bea").person());
        long before = bystander.newest();
        for (String win : List.of("Slept well", "Solved one")) {
            assertThat(there.get("/day").body()).doesNotContain(win);
            assertThat(here.form("/day/wins", Map.of("text", win)).statusCode()).isEqualTo(303);
            assertThat(there.get("/day").body()).contains(win);
        }
        assertThat(other.store().journal(member("Wim").person()).newest()).isPositive();
        assertThat(bystander.newest()).isEqualTo(before);
    }

    @Test
    void noServerEndsAShopThatAnotherMayBeRunning() throws Exception {
        var shifts = new SessionEventLog<>(one.store().journal(member("Otto").person()), ShiftEntries.KIND);
        SubmissionId id = SubmissionId.next(CLOCK.instant(), new SecureRandom());
        var begun = new ShiftEvent.Begin(0, "capacity:third-server", Optional.empty(), Optional.empty());
        shifts.append(id, new TimedEvent<>(begun, CLOCK.instant()));
        String page = "/capacity/third-server/" + id;

        ApiClient.assertProblem(other.signedIn("Otto").get(page), 409, "Another server");
        assertThat(shifts.find(id).orElseThrow().events()).hasSize(1);

        CLOCK.pass(Duration.ofHours(3));
        assertThat(other.signedIn("Otto").get(page).statusCode()).isEqualTo(200);
    }

    @Test
    void theCommandLineInvitesWhenNobodyElseCan() throws Exception {
        Ran ran = run("invite", "--database", one.database(), "--role", "teacher");
        assertThat(one.nobody().get(find(JOIN, ran.out())).body()).contains("to teach here");
        assertThat(ran.err()).contains("--address");
    }

    @Test
    void theCommandLineInvitesToTheServerOfItsDataFolder() {
        Path home = homes.resolve("other");
        Map<String, String> settings = Map.of("ONSITE_DATABASE", one.database(), "ONSITE_HOME", home.toString());
        Ran ran = Ran.of(settings, home, TestContent.FEW, CLOCK, port -> 1, "invite");
        assertThat(ran.out()).startsWith(other.address() + "/join/");
        assertThat(ran.err()).isEmpty();

        Ran named = Ran.of(settings, home, TestContent.FEW, CLOCK, port -> 1, "invite", "--address=https://a.example");
        assertThat(named.out()).startsWith("https://a.example/join/");
    }

    @Test
    void wrongSettingsAreRefusedWithOneSentence() {
        String url = one.database();
        Ran.assertRefused(run("serve", "--address", "https://a.example"), "needs a database");
        Ran.assertRefused(run("serve", "--database", url, "--listen", "0.0.0.0"), "--address");
        Ran.assertRefused(run("serve", "--database", url, "--listen", "eth0"), "IP address");
        Ran.assertRefused(run("serve", "--database", url, "--address", "https://a.example/onsite"), "without a path");
        Ran.assertRefused(run("invite"), "--database");
        Ran.assertRefused(run("invite", "--database", url, "--role", "king"), "'king'");
    }

    private static Ran run(String... words) {
        Path home = homes.resolve("shell");
        return Ran.of(Map.of(), home, TestContent.FEW, CLOCK, port -> 1, words);
    }

    @Test
    void aFormerAdministratorKeepsNoResetLink() throws Exception {
        for (String change : List.of("/role", "/remove")) {
            String name = "Ex" + change.substring(1);
            ApiClient former = one.signedIn(name, Role.ADMINISTRATOR);
            String kept = find(
                    "/reset/\\w+",
                    former.form(page("Mara") + "/reset", Map.of()).body());

            mara().form(page(name) + change, Map.of("role", "teacher", "confirmation", name));

            assertThat(one.nobody().get(kept).statusCode()).as(change).isEqualTo(404);
        }
    }

    @Test
    void whoeverKeepsManyFormsOpenIsRefusedAndNobodyElse() throws Exception {
        ApiClient greedy = one.signedIn("Gus");
        var name = Map.of("name", "Gus");
        var servedMeanwhile = one.signedIn("Nia");
        Seat guest = Seat.host(servedMeanwhile, "problem", "two-sum").friend(one.address());
        List<Socket> open = new ArrayList<>();
        try {
            for (int i = 0; i < 8; i++) {
                open.add(unfinishedForm(greedy, "/account/name"));
                open.add(unfinishedForm(guest.api(), guest.path() + "/picture"));
            }
            assertThat(guest.post("/picture").statusCode()).isEqualTo(429);
            assertThat(greedy.form("/account/name", name).statusCode()).isEqualTo(429);
            assertThat(isIn(greedy)).isTrue();
            assertThat(servedMeanwhile
                            .form("/account/name", Map.of("name", "Nia"))
                            .statusCode())
                    .isEqualTo(303);
        } finally {
            for (Socket socket : open) {
                socket.close();
            }
        }
        while (greedy.form("/account/name", name).statusCode() == 429) {
            Thread.onSpinWait(); // until the server has noticed
        }
        for (int i = 0; i < 10; i++) { // a refusal gives its place back, too
            assertThat(greedy.form("/account/delete", Map.of()).statusCode()).isEqualTo(422);
        }
    }

    /// Returns once the route waits for the body.
    private static Socket unfinishedForm(ApiClient client, String path) throws IOException {
        URI address = URI.create(client.address());
        var socket = new Socket(address.getHost(), address.getPort());
        String head = String.join(
                "\r\n",
                "POST " + path + " HTTP/1.1",
                "Host: " + address.getAuthority(),
                "Cookie: " + client.headers().get("Cookie"),
                "Content-Type: application/x-www-form-urlencoded",
                "Content-Length: 8",
                "Expect: 100-continue",
                "\r\n");
        socket.getOutputStream().write(head.getBytes(StandardCharsets.US_ASCII));
        assertThat(socket.getInputStream().readNBytes(12))
                .asString(StandardCharsets.US_ASCII)
                .isEqualTo("HTTP/1.1 100");
        return socket;
    }

    @Test
    void signingOutClosesAWebSocketOnAnotherServer() throws Exception {
        ApiClient browser = one.signedIn("Wes");
        try (Seat.Line line =
                Seat.host(browser, "problem", "two-sum").at(other.address()).connect()) {
            line.await("alive");
            browser.form("/account/sign-out", Map.of());

            assertThat(line.await("closed").path("why").asText()).isEqualTo("signed out");
        }
    }

    private static String journalOf(ApiClient member) throws Exception {
        return Jsoup.parse(member.get("/account").body())
                .expectFirst("meta[name=journal]")
                .attr("content");
    }

    @Test
    void aPageOfOneMemberNeitherWritesNorReadsForAnother() throws Exception {
        ApiClient ben = one.signedIn("Ben Next");
        String anas = journalOf(one.signedIn("Ana Before"));
        String draft = "/api/v1/drafts/two-sum/python";
        var typed = HttpRequest.BodyPublishers.ofString("{\"source\": \"# mine\"}");

        ApiClient.assertProblem(
                ben.send(ben.to(draft).header("Onsite-Journal", anas).PUT(typed)), 409, "Someone else has signed in");
        assertThat(ben.get(draft).statusCode()).isEqualTo(404);
        assertThat(ben.send(ben.to(draft).header("Onsite-Journal", anas)).statusCode())
                .isEqualTo(409);
        var form = ben.send(ben.to("/day/wins")
                .header("Accept", "text/html")
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(HttpRequest.BodyPublishers.ofString("text=Hers&onsite-journal=" + anas)));
        assertThat(form.statusCode()).isEqualTo(409);
        assertThat(form.body()).contains("Someone else has signed in");

        var own = ben.to(draft).header("Onsite-Journal", journalOf(ben));
        assertThat(ben.send(own.PUT(typed)).statusCode()).isEqualTo(204);
        assertThat(ben.send(ben.to(draft).PUT(typed)).statusCode()).isEqualTo(204);
    }

    /// Restoring a dump from before a member joined takes her away, and sets the counter back.
    @Test
    void aMemberWhoGetsAnEarlierOnesNumberGetsNeitherHerPageNorHerJournalId() throws Exception {
        Member ana = member("Ana Restored");
        String anasPage = page(ana.name());
        String anasJournal = journalOf(one.signedIn(ana));
        new MemberStore(one.store()).remove(ana.person());
        try (var database = DriverManager.getConnection(one.database());
                var statement = database.createStatement()) {
            statement.execute("select setval(pg_get_serial_sequence('people', 'n'), "
                    + ana.person().n() + ", false)");
        }

        Member ben = member("Ben Restored");

        assertThat(ben.person()).isEqualTo(ana.person());
        assertThat(journalOf(one.signedIn(ben))).isNotEqualTo(anasJournal);
        assertThat(mara().form(anasPage + "/role", Map.of("role", "teacher")).statusCode())
                .isEqualTo(404);
        assertThat(mara().get("/people/" + ben.person().n()).statusCode()).isEqualTo(404);
    }
}
