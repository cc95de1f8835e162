package onsite.app.upgrades;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TimeZone;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import onsite.app.ApiClient;
import onsite.app.RecordedVersion;
import onsite.app.RecordedVersion.Source;
import onsite.app.Server;
import onsite.migrations.records.Judgements;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Nobody loses what they did: this version still shows every fact that an older version showed.
///
/// Additions are fine, and so are other words around the facts.
@Tag("slow")
@Timeout(300)
class KeptFactsTest {
    /// Practice used to name a few exercises of each kind. Its tiles lead to the lists that do.
    private static final Map<String, List<String>> BEHIND_TILES =
            Map.of("/practice", List.of("/problems", "/questions"));

    /// Today's address of each recorded page that has moved.
    private static final Map<String, String> MOVED = Map.of("/process", "/applications");

    /// Fields of the plan that only followed from others.
    static final List<String> DROPPED = List.of("goals", "discipline");

    /// A page only showed this as the preview of its recommended next step, which is the planner's choice. The
    /// story's own pages are checked for the same text. The plan only had the words of a typed name as the title
    /// of a mock round, which a plan for the onsite no longer has.
    private static final Map<String, String> PREVIEWS =
            Map.of("/questions", "The nightly import took nine hours.", "/plan", "Phone screen");

    /// These pages showed these facts in a copy of Today's next step. Now Today has to show them.
    private static final Map<String, List<String>> MOVED_TO_TODAY = Map.of(
            "/practice", List.of("Typed too late"),
            "/progress", List.of("Typed too late"),
            "/roadmap", List.of("Meta"),
            "/submissions", List.of("Typed too late", "Nov 27"));

    /// A loop's page and the interviewer's used to repeat this. Now only the round's debrief has to show it.
    private static final String FRIENDS_NOTE = "Explains well, tests late";

    /// The form of a drill's unfinished conversation offered these as causes. Nobody had chosen them.
    private static final Set<String> OFFERED_CAUSES = Set.of("Payments", "Set up the Christmas page");

    /// A loop had a page for its interviewer. Now the loop's own page and its rounds have to show what that did.
    static final String INTERVIEWER = "/interviewer/";

    private static final Pattern VOTE = Pattern.compile("<h\\d id=\"(?:score|state)\"[^>]*>([^<]*)");
    private static final Pattern NEXT_PAGE = Pattern.compile("rel=\"next\" href=\"([^\"#]*[?;]page=[^\"#]*)");
    private static final TimeZone ZONE = TimeZone.getDefault();

    @BeforeAll
    static void beginDaysAsRecorded() {
        TimeZone.setDefault(TimeZone.getTimeZone(RecordedVersion.MORNING.getZone()));
    }

    @AfterAll
    static void restoreTheZone() {
        TimeZone.setDefault(ZONE);
    }

    @ParameterizedTest(name = "format {0}: {1}")
    @CsvSource({
        "40, FOLDER",
        "40, EXPORT",
        "200, FOLDER",
        "200, EXPORT",
        "223, FOLDER",
        "223, EXPORT",
        "226, FOLDER",
        "227, FOLDER",
        "232, FOLDER"
    })
    void nothingIsLost(int format, Source source, @TempDir Path temp) throws Exception {
        assertNothingIsLost(format, source, temp);
    }

    @Tag("long")
    @ParameterizedTest(name = "format {0}")
    @CsvSource({"226", "227", "232"})
    void nothingIsLostInAnExportOfALargeRecord(int format, @TempDir Path temp) throws Exception {
        assertNothingIsLost(format, Source.EXPORT, temp);
    }

    @Tag("long")
    @ParameterizedTest(name = "format {0}")
    @CsvSource({"200", "223", "226", "227", "232"})
    void nothingIsLostInANewExportOfOldData(int format, @TempDir Path temp) throws Exception {
        assertNothingIsLost(format, Source.NEW_EXPORT, temp);
    }

    private static void assertNothingIsLost(int format, Source source, Path temp) throws Exception {
        var recorded = new RecordedVersion(format);
        Path content = recorded.exercises(temp);
        Path home = recorded.open(source, temp, content);
        List<String> lost = new ArrayList<>();

        for (String command : List.of("stats", "plan", "today")) {
            String now = RecordedVersion.run(home, content, command, "--json").out();
            JsonNode then = without(DROPPED, recorded.json(command + ".json"));
            assertThat(fields(new ObjectMapper().readTree(now), "")).containsAll(fields(then, ""));
            RecordedJson.differences(command.equals("stats") ? then : withoutChoices(then), now)
                    .forEach(difference -> lost.add(command + ": " + difference));
        }
        if (format < 223) {
            // A file where the judge needs a folder: it can't open, and only later pages need it.
            Files.createFile(home.resolve("cache"));
        }
        try (Server server = Server.start(RecordedVersion.surroundings(home, content), 0)) {
            var api = new ApiClient(server.address());
            for (var answer : recorded.json("api.json").properties()) {
                String now = api.get(answer.getKey()).body();
                RecordedJson.differences(withEvidence(answer.getValue()), now)
                        .forEach(difference -> lost.add(answer.getKey() + ": " + difference));
            }
            if (format >= 226) {
                lost.addAll(changedVotes(api, format, recorded.json("votes.json")));
            }
            String address = "";
            String page = "";
            for (String line : recorded.text("pages.txt").split("\n")) {
                if (line.startsWith("/")) {
                    address = MOVED.getOrDefault(line, line);
                    page = line.startsWith(INTERVIEWER)
                            ? textOfLoop(api, recorded, line)
                            : textOfAllPages(api, address);
                    for (String behind : BEHIND_TILES.getOrDefault(address, List.of())) {
                        page += textOfAllPages(api, behind);
                    }
                } else if (movedToToday(address).contains(line.strip())) {
                    if (!page.contains(line.strip())
                            && !textOfAllPages(api, "/today").contains(line.strip())) {
                        lost.add("neither " + address + " nor Today shows: " + line.strip());
                    }
                } else if (line.strip().equals(FRIENDS_NOTE) && address.matches("/(?:mocks|interviewer)/.*")) {
                    assertThat(recorded.text("pages.txt"))
                            .containsPattern("(?m)^/interview/session/\\w+\n(?:\\h.*\n)*\\h+" + FRIENDS_NOTE);
                } else if (!page.contains(line.strip())
                        && !line.strip().equals(PREVIEWS.get(address))
                        && !showsOtherwise(api, address, page, line.strip())) {
                    lost.add(address + " doesn't show: " + line.strip());
                }
            }
        }

        assertThat(lost).isEmpty();
        assertThat(entriesOfTheSameTime(home)).isZero();
    }

    /// Whether a fact about a round is there in today's words, or in today's place.
    private static boolean showsOtherwise(ApiClient api, String address, String text, String fact) throws Exception {
        if (address.equals("/interview/two-sum")) {
            return fact.equals("Accepted"); // it was in the table of what earns points
        }
        if (OFFERED_CAUSES.contains(fact) && text.contains("Onsite no longer offers it")) {
            return !text.contains("My diagnosis");
        }
        if (text.contains("The clock has stopped")) {
            // A paused round hides its conversation. Only the form for confirming notes quoted it.
            return api.get("/export.json").body().contains(fact);
        }
        Document page = Jsoup.parse(page(api, address));
        boolean isOfRound = RecordedDebrief.isOfRound(page);
        if (isOfRound && RecordedDebrief.isVote(fact)) {
            return RecordedDebrief.vote(page, fact).matches(Pattern.quote(fact) + "(, for .*)?");
        }
        Element link = page.selectFirst("a[href^=/read/shift/]");
        String debrief = isOfRound || link == null ? text : textOfAllPages(api, link.attr("href"));
        return debrief.contains(fact.replace("Read by a friend", "Graded by a friend")
                .replace("Read by your chat", "Read by a chat")
                .replace("Read by your assistant", "Read by an assistant app"));
    }

    /// Evidence used to be text in other fields of a judgement, and now has its own.
    private static JsonNode withEvidence(JsonNode answer) throws IOException {
        String kind = answer.path("problem").asText().split(":", 2)[0];
        // Most records leave out the cases.
        if (kind.equals("kata") || (answer.has("cases") && Judgements.KINDS.contains(kind))) {
            Judgements.convert(kind, (ObjectNode) answer);
        } else if (kind.equals("integration") && answer.at("/failure/smallest") instanceof ObjectNode smallest) {
            JsonNode shortest =
                    new ObjectMapper().readTree(smallest.remove("input").asText());
            answer.withObject("/evidence").set("shortest", shortest);
        }
        return answer;
    }

    /// A debrief now has the next step for its own weakness, a hands-on exercise leads to another of its type, and
    /// a loop's page has none.
    private static List<String> movedToToday(String address) {
        boolean isResult =
                address.matches("/interview/session/\\w+|/(?:design|drill|reviews|capacity)/[\\w-]+/\\w+|/mocks/\\w+")
                        || address.matches("(?:/[a-z]+/[\\w-]+)?/submissions/\\w+");
        return isResult ? List.of("Typed too late", "Nov 27") : MOVED_TO_TODAY.getOrDefault(address, List.of());
    }

    /// Compares whole votes, because every "No vote" contains a "No".
    static List<String> changedVotes(ApiClient api, int format, JsonNode votes) throws Exception {
        List<String> changed = new ArrayList<>();
        for (var vote : votes.properties()) {
            String html = page(api, vote.getKey());
            String before = reworded(vote.getValue().asText());
            Document page = Jsoup.parse(html);
            Matcher heading = VOTE.matcher(html);
            String now =
                    heading.find() ? RecordedVersion.readable(heading.group(1)).strip() : "missing";
            if (RecordedDebrief.isOfRound(page)) {
                now = RecordedDebrief.vote(page, before);
            }
            // Format 226 had no reader for an exercise in the editor, so it didn't say that none had read it.
            boolean wasUnreadable =
                    format == 226 && page.select("#facts dt").eachText().equals(List.of("Solution"));
            if (!now.equals(before) && !(wasUnreadable && now.equals(before + ", for the code alone"))) {
                changed.add(vote.getKey() + " was " + vote.getValue() + " and is " + now);
            }
        }
        return changed;
    }

    private static String reworded(String vote) {
        return vote.replace("No vote yet", "Not graded yet").replace("no vote yet", "not graded yet");
    }

    /// Such as `/days/sessions/title`.
    private static Set<String> fields(JsonNode json, String path) {
        var fields = new TreeSet<String>();
        if (json.isArray()) {
            json.forEach(element -> fields.addAll(fields(element, path)));
        }
        for (var field : json.properties()) {
            fields.add(path + "/" + field.getKey());
            fields.addAll(fields(field.getValue(), path + "/" + field.getKey()));
        }
        return fields;
    }

    /// Later planners choose other exercises. Version 200 also counted too few solved problems, because it skipped
    /// those that its plans left out.
    private static JsonNode withoutChoices(JsonNode plan) {
        return without(List.of("sessions", "minutes", "planned", "expectedExercises", "actualExercises"), plan);
    }

    /// A copy without these fields, at any depth.
    static JsonNode without(List<String> fields, JsonNode json) {
        JsonNode rest = json.deepCopy();
        for (String field : fields) {
            while (rest.findParent(field) instanceof ObjectNode parent) {
                parent.remove(field);
            }
        }
        return rest;
    }

    /// An import would take the second for a copy of the first if they have the same content. Leaves out the rows
    /// of an undone merge: their tombstones share their time, and neither is ever exported.
    private static int entriesOfTheSameTime(Path home) throws Exception {
        try (var connection = DriverManager.getConnection("jdbc:sqlite:" + home.resolve("onsite.db"));
                var statement = connection.createStatement();
                var same = statement.executeQuery("""
                        select count(*) - count(distinct json_array(person, kind, id, at)) from entries
                        where cast(rowid as text) not in (select id from entries where kind = 'undone')
                        """)) {
            return same.getInt(1);
        }
    }

    private static String textOfLoop(ApiClient api, RecordedVersion recorded, String interviewer) throws Exception {
        var text = new StringBuilder(textOfAllPages(api, loopOf(recorded, interviewer)));
        for (String round : roundsOf(api, recorded, interviewer)) {
            text.append(textOfAllPages(api, round));
        }
        return text.toString();
    }

    /// The record has a loop's page right before its interviewer's.
    private static String loopOf(RecordedVersion recorded, String interviewer) throws IOException {
        return recorded.text("pages.txt")
                .lines()
                .takeWhile(line -> !line.equals(interviewer))
                .filter(line -> line.startsWith("/mocks/"))
                .toList()
                .getLast();
    }

    /// The addresses of the rounds that have started in an interviewer's loop.
    static List<String> roundsOf(ApiClient api, RecordedVersion recorded, String interviewer) throws Exception {
        return Jsoup.parse(page(api, loopOf(recorded, interviewer)))
                .select("a[href^=/interview/session/]")
                .eachAttr("href");
    }

    /// Follows a long list's Next links.
    private static String textOfAllPages(ApiClient api, String address) throws Exception {
        String html = page(api, address);
        Matcher next = NEXT_PAGE.matcher(html);
        String rest = next.find() ? textOfAllPages(api, next.group(1).replace("&amp;", "&")) : "";
        return RecordedVersion.readable(html) + rest;
    }

    /// Follows redirects, as a browser does.
    static String page(ApiClient api, String address) throws Exception {
        HttpResponse<String> response = api.get(address);
        while (response.headers().firstValue("Location").isPresent()) {
            String next = response.headers().firstValue("Location").orElseThrow();
            response = api.get(next.replace(api.address(), ""));
        }
        return response.body();
    }
}
