package onsite.app.group.people;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.Statement;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import onsite.app.ApiClient;
import onsite.app.TestGroup;
import onsite.app.interview.room.RoundClient;
import onsite.app.platform.modelclient.ChatServer;
import onsite.app.platform.modelclient.LanguageModelSettings;
import onsite.app.platform.modelclient.LanguageModels;
import onsite.app.platform.modelclient.ModelAccess;
import onsite.app.platform.web.Role;
import org.jsoup.Jsoup;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A group's language model runs on the host's key.
@Tag("slow")
class GroupModelTest {

    private static final String KEY = "sk-the-hosts-own-key";
    private static final String QUESTION = "Is my secret plan any good?";

    @TempDir
    private Path home;

    private ChatServer chat;
    private TestGroup group;
    private ApiClient admin;
    private ApiClient ada;

    @BeforeEach
    void start() throws Exception {
        chat = new ChatServer();
        useModel(chat.address());
        group = TestGroup.start(home);
        admin = group.signedIn("Grace", Role.ADMINISTRATOR);
        ada = group.signedIn("Ada");
        chat.passGroupCheck(admin);
        chat.behave(_ -> ChatServer.saying("Tell me more."));
    }

    @AfterEach
    void stop() {
        group.close();
        chat.close();
    }

    private void useModel(String address) throws Exception {
        Files.createDirectories(home.resolve("group"));
        Files.writeString(
                home.resolve("group/language-model.properties"), "address=" + address + "\nmodel=tiny\nkey=" + KEY);
    }

    private static void agree(ApiClient member) throws Exception {
        String server = Jsoup.parse(
                        member.form("/language-model/offer", Map.of()).body())
                .select("[name=server]")
                .val();
        member.form("/language-model/offer", Map.of("server", server, "answer", "yes"));
    }

    private static String begin(ApiClient member) throws Exception {
        return URI.create(member.form("/interview/two-sum", Map.of())
                        .headers()
                        .firstValue("Location")
                        .orElseThrow())
                .getPath();
    }

    private static String ask(ApiClient member) throws Exception {
        String round = begin(member);
        new RoundClient(member, round).say(QUESTION);
        return Jsoup.parse(member.get(round).body()).text();
    }

    @Test
    void aMemberAgreesFirstAndAgainForAnotherAddress() throws Exception {
        ada.form("/tutor/two-sum", Map.of("text", QUESTION));
        ask(ada);
        assertThat(chat.requests()).isEmpty();

        agree(ada);
        assertThat(ask(ada)).contains("Tell me more.");
        assertThat(ada.form("/language-model/offer", Map.of()).body()).doesNotContain("<form");
        LanguageModels models =
                new LanguageModels(LanguageModelSettings.ofGroup(home), group.store(), Clock.systemUTC());
        ModelAccess access = models.of(group.member("Ada", Role.MEMBER).person());
        assertThat(access.canGrade(access.client("").orElseThrow())).isTrue();

        useModel(chat.address() + "/other");
        assertThat(ask(ada)).doesNotContain("Tell me more.");
        assertThat(chat.requests()).hasSize(1);
        assertThat(ada.form("/language-model/offer", Map.of()).body()).contains("Use the model");
    }

    @Test
    void theDailyLimitHoldsAcrossServersAndTheHostSeesOnlyCounts(@TempDir Path otherHome) throws Exception {
        agree(ada);
        assertThat(ada.form("/language-model/limit", Map.of("limit", "1000")).statusCode())
                .isEqualTo(403);
        assertThat(admin.form("/language-model/limit", Map.of("limit", "many")).statusCode())
                .isEqualTo(422);
        admin.form("/language-model/limit", Map.of("limit", "3"));
        Files.copy(
                home.resolve("group/language-model.properties"),
                Files.createDirectories(otherHome.resolve("group")).resolve("language-model.properties"));

        List<String> rounds = new ArrayList<>();
        try (TestGroup second = group.secondServer(otherHome);
                var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<ApiClient> clients = List.of(ada, second.signedIn("Ada"));
            // A conversation has one turn at a time, so each message has a round of its own.
            List<Callable<String>> messages = new ArrayList<>();
            for (int i = 0; i < 10; i++) {
                var client = new RoundClient(clients.get(i % 2), begin(ada));
                rounds.add(client.address());
                messages.add(() -> client.say(QUESTION));
            }
            for (Future<String> reply : threads.invokeAll(messages)) {
                reply.get();
            }
        }
        assertThat(chat.requests()).hasSize(3);
        for (String round : rounds) {
            ada.form(round + "/end", Map.of());
        }
        assertThat(ada.form("/tutor/two-sum", Map.of("text", QUESTION)).body()).contains("3 requests");
        assertThat(ask(ada)).contains("used today's 3 requests");

        String page = admin.get("/language-model").body();
        assertThat(Jsoup.parse(page).select("#counts tbody tr").eachText()).containsExactly("Ada 3 3 requests");
        assertThat(page).doesNotContain(QUESTION, KEY);
    }

    @Test
    void aNegotiationNeedsTheMembersConsentAndCountsTowardTheirLimit() throws Exception {
        String call = URI.create(ada.form("/negotiation/example", Map.of("example", "google"))
                        .headers()
                        .firstValue("Location")
                        .orElseThrow())
                .getPath();
        Map<String, String> words = Map.of("seq", "1", "words", QUESTION);
        assertThat(Jsoup.parse(ada.get(call).body()).select("#own-words")).isEmpty();
        ada.form(call, words);
        assertThat(chat.requests()).isEmpty();

        agree(ada);
        admin.form("/language-model/limit", Map.of("limit", "1"));
        ada.form(call, words);

        assertThat(Jsoup.parse(ada.form(call, words).body()).text()).contains("used today's 1 request", QUESTION);
        assertThat(chat.requests()).hasSize(1);
    }

    @Test
    void anErrorGoesToTheHostAndTheDatabaseNeverHasTheAddress() throws Exception {
        agree(ada);
        chat.behave(_ -> new ChatServer.Response(401, "{\"error\": \"The key has expired.\"}"));

        assertThat(ask(ada))
                .contains("tell whoever runs this server")
                .doesNotContain("your key", "expired", "127.0.0.1");
        assertThat(Jsoup.parse(admin.get("/language-model").body())
                        .select("#failure")
                        .text())
                .contains("rejected your key")
                .doesNotContain("expired");
        assertThat(admin.form("/language-model/test", Map.of()).body()).contains("The key has expired.");

        try (Connection database = DriverManager.getConnection(group.database());
                Statement query = database.createStatement();
                ResultSet all = query.executeQuery("select schema_to_xml('public', true, false, '')::text")) {
            assertThat(all.next()).isTrue();
            assertThat(all.getString(1))
                    .contains("secret plan")
                    .doesNotContain(KEY, URI.create(chat.address()).getAuthority());
        }
    }
}
