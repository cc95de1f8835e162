package onsite.app.upgrades;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import onsite.app.ApiClient;
import onsite.app.RecordedVersion;
import onsite.app.Server;
import onsite.app.TestGroup;
import onsite.app.exercises.systemdesign.DesignEntries;
import onsite.app.platform.lifecycle.SessionEventLog;
import onsite.app.platform.rounds.MockEventLog;
import onsite.app.platform.rounds.RoundPlan;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.store.Journal;
import onsite.systemdesign.session.DesignEvent;
import org.jsoup.Jsoup;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// One person's older data is converted twice: in their own Onsite, on SQLite, and in a group's, on PostgreSQL.
@Tag("slow")
@Timeout(600)
class ConvertedCopiesTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    @TempDir
    private Path temp;

    @Test
    void bothCopiesAgreeBeforeAndAfterTheyExchangeExports() throws Exception {
        theyAgreeForTheOtherFormats(223);
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(ints = {40, 200, 226, 227, 232})
    void theyAgreeForTheOtherFormats(int format) throws Exception {
        var recorded = new RecordedVersion(format);
        Path content = recorded.exercises(temp);
        Path home = recorded.open(RecordedVersion.Source.FOLDER, temp, content);
        String unconverted = RecordedVersion.run(home, content, "export", "-").out();
        try (Server server = Server.start(RecordedVersion.surroundings(home, content), 0);
                TestGroup group = TestGroup.start(temp.resolve("group"), content, Map.of(), RecordedVersion.MORNING)) {
            var own = new ApiClient(server);
            ApiClient member = group.signedIn("Member");
            load(member, unconverted);
            List<String> addresses = conversations(server.store().journal());

            Map<String, List<String>> shown = read(own, addresses);
            assertThat(read(member, addresses)).isEqualTo(shown);

            String ours = own.get("/export.json").body();
            String theirs = member.get("/export.json").body();
            assertThat(converted(ours)).containsAll(converted(theirs));
            assertThat(converted(theirs)).isNotEmpty();

            load(own, theirs);
            load(member, ours);
            assertThat(read(own, addresses)).isEqualTo(shown);
            assertThat(read(member, addresses)).isEqualTo(shown);
            assertThat(converted(member.get("/export.json").body()))
                    .containsExactlyInAnyOrderElementsOf(converted(ours));
        }
    }

    private static void load(ApiClient api, String export) throws Exception {
        assertThat(Jsoup.parse(api.post("/import", export).body()).select("#imported"))
                .isNotEmpty();
    }

    private static List<String> conversations(Journal journal) {
        Stream<String> rounds = new MockEventLog(journal)
                .startingWith(RoundPlan.class).stream()
                        .flatMap(events -> RoundState.of(events).stream())
                        .filter(round -> !round.plan().shared())
                        .map(RoundState::address);
        Stream<String> designs = new SessionEventLog<>(journal, DesignEntries.KIND)
                .latest(Integer.MAX_VALUE).stream()
                        .map(each -> "/design/"
                                + ((DesignEvent.Begin) each.events().getFirst().event()).design() + "/"
                                + each.id().text());
        return Stream.concat(rounds, designs).toList();
    }

    /// Each page's transcript, points and advice, and the readiness.
    private static Map<String, List<String>> read(ApiClient api, List<String> addresses) throws Exception {
        Map<String, List<String>> shown = new TreeMap<>();
        for (String address : addresses) {
            String page = KeptFactsTest.page(api, address);
            List<String> texts = new ArrayList<>(RecordedTranscript.of(page));
            texts.addAll(Jsoup.parse(page)
                    .select("#result, #facts, #debrief-text, #weakest, #score, .scores")
                    .eachText());
            shown.put(address, texts);
        }
        shown.put(
                "/progress",
                Jsoup.parse(api.get("/progress").body())
                        .select("#ready, ul.readiness > li")
                        .eachText());
        return shown;
    }

    private static List<JsonNode> converted(String export) throws IOException {
        return JSON.readTree(export)
                .get("entries")
                .valueStream()
                .filter(entry -> Set.of("lines", "measurement", "debrief")
                        .contains(entry.get("kind").asText()))
                .toList();
    }
}
