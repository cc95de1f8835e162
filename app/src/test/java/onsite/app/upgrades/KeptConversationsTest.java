package onsite.app.upgrades;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TimeZone;
import onsite.app.ApiClient;
import onsite.app.RecordedVersion;
import onsite.app.RecordedVersion.Source;
import onsite.app.Server;
import org.assertj.core.api.SoftAssertions;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Old conversations read exactly as they did, and count the same toward readiness. Their debriefs show the same
/// advice and points as in the last release. [KeptFactsTest] checks their votes.
///
/// The record has two moments: a morning when rounds are still running, and the next one, when they have expired and
/// the tutor is back.
@Tag("slow")
@Timeout(300)
class KeptConversationsTest {
    private static final TimeZone ZONE = TimeZone.getDefault();

    /// All that was said in a running round of format 226. The upgrade ends that round, and a debrief shows no
    /// conversation unless the candidate said something.
    private static final List<String> ONLY_AN_OPENING =
            List.of("Interviewer: Five solutions pass their examples. Which would you merge?");

    @TempDir
    private Path temp;

    @BeforeAll
    static void beginDaysAsRecorded() {
        TimeZone.setDefault(TimeZone.getTimeZone(RecordedVersion.MORNING.getZone()));
    }

    @AfterAll
    static void restoreTheZone() {
        TimeZone.setDefault(ZONE);
    }

    @ParameterizedTest(name = "format {0}")
    @ValueSource(ints = {227, 232})
    void roundsAndReadinessDontChange(int format) throws Exception {
        assertUnchanged(new RecordedVersion(format), Source.FOLDER);
    }

    @Tag("long")
    @ParameterizedTest(name = "format {0}")
    @ValueSource(ints = {40, 200, 223, 226})
    void earlierRoundsAndReadinessDontChange(int format) throws Exception {
        assertUnchanged(new RecordedVersion(format), Source.FOLDER);
    }

    @Tag("long")
    @ParameterizedTest(name = "format {0}")
    @ValueSource(ints = {40, 200, 223, 226, 227, 232})
    void roundsAndReadinessSurviveAnImport(int format) throws Exception {
        assertUnchanged(new RecordedVersion(format), Source.EXPORT);
    }

    @Tag("long")
    @ParameterizedTest(name = "format {0}")
    @ValueSource(ints = {40, 200, 223, 226, 227, 232})
    void roundsAndReadinessSurviveANewExport(int format) throws Exception {
        assertUnchanged(new RecordedVersion(format), Source.NEW_EXPORT);
    }

    private void assertUnchanged(RecordedVersion recorded, Source source) throws Exception {
        Path content = recorded.exercises(temp);
        Path home = recorded.open(source, temp, content);
        Map<String, JsonNode> records = new LinkedHashMap<>();
        for (String file : List.of("transcripts.json", "advice.json", "points.json")) {
            records.put(file, recorded.json(file));
        }
        assertThat(recorded.json("readiness.json")).hasSize(2);
        assertThat(records.values())
                .allSatisfy(each -> assertThat(
                                each.path(RecordedVersion.MORNING.instant().toString()))
                        .isNotEmpty());

        var softly = new SoftAssertions();
        for (var moment : recorded.json("readiness.json").properties()) {
            Clock clock = Clock.fixed(Instant.parse(moment.getKey()), ZoneOffset.UTC);
            try (Server server = Server.start(RecordedVersion.surroundings(home, content, clock), 0)) {
                var api = new ApiClient(server.address());
                Map<String, String> pages = new HashMap<>();
                for (var file : records.entrySet()) {
                    for (var page : file.getValue().required(moment.getKey()).properties()) {
                        if (!pages.containsKey(page.getKey())) {
                            String address = page.getKey().startsWith(KeptFactsTest.INTERVIEWER)
                                    ? KeptFactsTest.roundsOf(api, recorded, page.getKey())
                                            .getFirst()
                                    : page.getKey();
                            pages.put(page.getKey(), KeptFactsTest.page(api, address));
                        }
                        // A round that runs out after the upgrade is measured by today's rules.
                        boolean isNewResult = file.getKey().equals("points.json")
                                && !file.getValue()
                                        .path(RecordedVersion.MORNING.instant().toString())
                                        .has(page.getKey());
                        List<String> before = page.getValue()
                                .valueStream()
                                .map(JsonNode::asText)
                                .filter(line -> !isNewResult || RecordedDebrief.isVote(line))
                                .map(line -> page.getKey().startsWith(KeptFactsTest.INTERVIEWER)
                                        ? line.replaceFirst("^Candidate: ", "You: ")
                                        : line)
                                .toList();
                        check(
                                softly,
                                api,
                                file.getKey(),
                                page.getKey(),
                                requireNonNull(pages.get(page.getKey())),
                                before,
                                recorded.format());
                    }
                }
                Map<String, String> before = new HashMap<>();
                moment.getValue().forEachEntry((name, value) -> before.put(name, value.asText()));
                if (recorded.format() == 227) {
                    // That verdict rested on four code reviews, which are now a kind of their own and not in this loop.
                    before.replace("summary", "Coding needs the most work.", "System design needs the most work.");
                    // The upgrade ends a running review of five programs, which would have expired by the next morning.
                    before.replace("Coding", "Passed 1 of 3", "Passed 1 of 4");
                }
                softly.assertThat(readiness(api, recorded))
                        .as("readiness at %s", moment.getKey())
                        .isEqualTo(before);
            }
        }
        softly.assertAll();
    }

    private static void check(
            SoftAssertions softly,
            ApiClient api,
            String file,
            String address,
            String html,
            List<String> before,
            int format)
            throws Exception {
        String what = file + ": " + address;
        switch (file) {
            case "advice.json" -> {
                // A shift's feedback has a page of its own.
                Element link = Jsoup.parse(html).selectFirst("a[href^=/read/shift/]");
                boolean hasMoved = link != null && !before.isEmpty() && !RecordedDebrief.isOfRound(Jsoup.parse(html));
                RecordedDebrief.checkAdvice(
                        softly,
                        what,
                        hasMoved ? KeptFactsTest.page(api, requireNonNull(link).attr("href")) : html,
                        before);
            }
            case "points.json" -> RecordedDebrief.checkPoints(softly, what, html, before, format);
            default -> {
                if (address.startsWith("/read/")) {
                    RecordedTranscript.checkFollowUps(softly, what, html, before);
                } else if (before.equals(ONLY_AN_OPENING)) {
                    softly.assertThat(html).as(what).contains("Review five solutions", "The code for ");
                } else {
                    RecordedTranscript.check(softly, what, html, before);
                }
            }
        }
    }

    /// The Progress page's `summary`, and the tally in each row. Format 227 had a row for each discipline, which is
    /// now its total if it has had several kinds of round.
    private static Map<String, String> readiness(ApiClient api, RecordedVersion recorded) throws Exception {
        Document page = Jsoup.parse(KeptFactsTest.page(api, "/progress"));
        Map<String, String> shown = new HashMap<>();
        shown.put("summary", page.select("#ready").text());
        for (Element row : page.select("ul.readiness > li")) {
            shown.put(
                    row.select(".name").text(), row.select("> span:last-child").text());
        }
        if (recorded.format() == 227) {
            for (Element total : page.select("#totals dl > div")) {
                shown.put(total.select("dt").text(), total.select("dd").text());
            }
        }
        return shown;
    }
}
