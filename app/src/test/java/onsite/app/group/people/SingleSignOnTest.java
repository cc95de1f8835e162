package onsite.app.group.people;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import no.nav.security.mock.oauth2.MockOAuth2Server;
import no.nav.security.mock.oauth2.token.DefaultOAuth2TokenCallback;
import onsite.app.ApiClient;
import onsite.app.Patterns;
import onsite.app.TestGroup;
import onsite.app.platform.web.Member;
import onsite.app.platform.web.Role;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Signs in through an OpenID provider that speaks the real protocol. Every sign-in begins at one
/// server and comes back to the other.
@Tag("slow")
@Timeout(120)
class SingleSignOnTest {
    private static final String ADDRESS = "https://127.0.0.1";
    private static final MockOAuth2Server PROVIDER = new MockOAuth2Server();

    @TempDir
    private static Path homes;

    private static TestGroup one;
    private static TestGroup other;

    @BeforeAll
    static void start() {
        PROVIDER.start(InetAddress.getLoopbackAddress(), 0);
        var variables = Map.of(
                "ONSITE_JUDGING", "no",
                "ONSITE_ADDRESS", ADDRESS,
                "ONSITE_OIDC_ISSUER", PROVIDER.issuerUrl("campus").toString(),
                "ONSITE_OIDC_CLIENT", "onsite",
                "ONSITE_OIDC_SECRET", "made up for this test",
                "ONSITE_OIDC_NAME", "your university account");
        one = TestGroup.start(homes.resolve("one"), variables, Clock.systemUTC());
        other = one.secondServer(homes.resolve("other"));
    }

    @AfterAll
    static void stop() {
        other.close();
        one.close();
        PROVIDER.shutdown();
    }

    private static String invitation() {
        return new AuthTokenStore(one.store()).invite(Optional.empty(), Role.TEACHER, "", Instant.now());
    }

    private static void expect(String subject, Map<String, Object> claims) {
        PROVIDER.enqueueCallback(
                new DefaultOAuth2TokenCallback("campus", subject, "JWT", List.of("onsite"), claims, 3600));
    }

    /// A browser that the provider has sent back.
    private record Returning(String cookie, String path) {
        HttpResponse<String> arrive() throws Exception {
            return new ApiClient(other.address(), Map.of("Cookie", cookie)).get(path);
        }
    }

    /// @param change of the request to the provider
    private static Returning leave(String query, UnaryOperator<String> change) throws Exception {
        var left = one.nobody().get("/sign-in/provider?" + query);
        String request = left.headers().firstValue("Location").orElseThrow();
        assertThat(request).contains("code_challenge_method=S256", "nonce=", "state=");
        String back = new ApiClient("")
                .get(change.apply(request))
                .headers()
                .firstValue("Location")
                .orElseThrow();
        assertThat(back).startsWith(ADDRESS + "/sign-in/callback?");
        return new Returning(cookie(left, "onsite-provider"), back.substring(ADDRESS.length()));
    }

    private static Returning leave(String query) throws Exception {
        return leave(query, request -> request);
    }

    private static String cookie(HttpResponse<String> response, String name) {
        return response.headers().allValues("Set-Cookie").stream()
                .filter(cookie -> cookie.startsWith("__Host-" + name + "=") && cookie.endsWith("; Secure"))
                .map(cookie -> cookie.replaceFirst(";.*", ""))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no cookie after " + response.body()));
    }

    private static String account(HttpResponse<String> arrived) throws Exception {
        return new ApiClient(one.address(), Map.of("Cookie", cookie(arrived, "onsite")))
                .get("/account")
                .body();
    }

    @Test
    void aNameThatIsTakenGetsANumberAndAMemberCanJoinAClass() throws Exception {
        Member teacher = one.member("Noor", Role.TEACHER);
        String asMember = new AuthTokenStore(one.store()).invite(Optional.empty(), Role.MEMBER, "", Instant.now());
        expect("5001", Map.of("name", "NOOR"));
        assertThat(account(leave("invitation=" + asMember).arrive())).contains("NOOR (2)");

        var classrooms = new ClassroomStore(one.store());
        classrooms.add("Monday");
        String toClass = new AuthTokenStore(one.store())
                .invite(teacher.person(), classrooms.all().getFirst(), "", Instant.now());
        expect("5001", Map.of("name", "NOOR"));
        assertThat(account(leave("invitation=" + toClass).arrive())).contains("NOOR (2)");
        assertThat(classrooms.all().getFirst().members())
                .containsExactly(one.member("NOOR (2)", Role.MEMBER).person());
    }

    @Test
    void peopleJoinByInvitationAndAreKnownByTheirSubjectAlone() throws Exception {
        String invitation = invitation();
        assertThat(one.nobody().get("/join/" + invitation).body()).contains("Continue with your university account");
        expect("4711", Map.of("name", "Ines", "email", "ines@example.org"));
        assertThat(account(leave("invitation=" + invitation).arrive())).contains("Ines", "a teacher");
        assertThat(one.nobody().get("/join/" + invitation).statusCode()).isEqualTo(404);

        expect("4711", Map.of("name", "Renamed", "email", "new@example.org"));
        var again = leave("next=%2Fplan").arrive();
        assertThat(again.headers().firstValue("Location")).contains("/plan");
        assertThat(account(again)).contains("Ines");

        expect("4712", Map.of("name", "Ines", "email", "ines@example.org"));
        ApiClient.assertProblem(leave("").arrive(), 403, "invitation");
        expect("4712", Map.of());
        assertThat(leave("invitation=" + invitation).arrive().statusCode()).isEqualTo(404);
    }

    @Test
    void anAnswerOnlyCountsInTheBrowserThatAsked() throws Exception {
        List<Member> before = new MemberStore(one.store()).all();
        String query = "invitation=" + invitation();
        Returning mine = leave(query);
        Returning theirs = leave(query);

        ApiClient.assertProblem(new Returning(mine.cookie(), theirs.path()).arrive(), 400, "this browser");
        ApiClient.assertProblem(new Returning("a=b", theirs.path()).arrive(), 400, "this browser");
        ApiClient.assertProblem(
                new Returning("__Host-onsite-provider=ICAgIA", theirs.path()).arrive(), 400, "this browser");
        String theirCode = Patterns.find("code=[^&]+", theirs.path());
        assertThat(new Returning(mine.cookie(), mine.path().replaceFirst("code=[^&]+", theirCode))
                        .arrive()
                        .statusCode())
                .isEqualTo(502);
        ApiClient.assertProblem(
                new Returning(mine.cookie(), mine.path().replace("code=", "error=")).arrive(), 403, "canceled");
        assertThat(new MemberStore(one.store()).all()).isEqualTo(before);
    }

    @Test
    void aTokenThatIsNotForThisSignInIsRefused() throws Exception {
        String query = "invitation=" + invitation();
        assertThat(leave(query, request -> request.replace("nonce=", "nonce=x"))
                        .arrive()
                        .statusCode())
                .isEqualTo(502);
        List<Map<String, Object>> wrong = List.of(
                Map.of("aud", "another-client"),
                Map.of("iss", "https://elsewhere.example"),
                Map.of("iat", 9_000_000_000L));
        for (Map<String, Object> claims : wrong) {
            expect("mallory", claims);
            assertThat(leave(query).arrive().statusCode()).as("%s", claims).isEqualTo(502);
        }
        expect("mallory", Map.of());
        assertThat(leave(query).arrive().statusCode()).isEqualTo(303);
    }

    @Test
    void onlyTheGroupsOwnAddressIsServed() throws Exception {
        var renamed =
                new ApiClient("http://localhost:" + URI.create(one.address()).getPort());
        ApiClient.assertProblem(renamed.get("/sign-in"), 421, "127.0.0.1");
        assertThat(renamed.get("/health").statusCode()).isEqualTo(200);

        var form = Map.of("email", "a@example.org", "password", "wrong");
        assertThat(new ApiClient(one.address(), Map.of("Origin", ADDRESS))
                        .form("/sign-in", form)
                        .statusCode())
                .isEqualTo(422);
        assertThat(new ApiClient(one.address(), Map.of("Origin", "http://127.0.0.1"))
                        .form("/sign-in", form)
                        .statusCode())
                .isEqualTo(403);
    }
}
