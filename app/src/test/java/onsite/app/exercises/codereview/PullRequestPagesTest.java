package onsite.app.exercises.codereview;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import onsite.app.ApiClient;
import onsite.app.PastedReadings;
import onsite.app.Patterns;
import onsite.app.RecordedCandidate.MovedClock;
import onsite.app.Server;
import onsite.app.TestContent;
import onsite.app.TestContext;
import onsite.app.interview.debrief.PracticeRounds;
import onsite.app.interview.feedback.ScriptedReader;
import onsite.codebase.change.ChangeCatalog;
import onsite.codebase.change.ChangeReview;
import onsite.codebase.change.ChangeRound;
import onsite.codebase.change.PullRequest;
import onsite.codebase.change.PullRequest.Fault;
import onsite.exercise.Language;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A round of pull requests, through its pages.
@Tag("slow")
@Timeout(180)
class PullRequestPagesTest {
    @TempDir
    private static Path home;

    private static final ChangeCatalog CATALOG = ChangeCatalog.read(TestContent.ALL);
    private static final MovedClock CLOCK = new MovedClock();

    private static Server server;
    private static ApiClient api;
    private static PracticeRounds pages;

    @FunctionalInterface
    private interface Reviewer {
        void review(Room room) throws Exception;
    }

    private record Room(String address, int number, PullRequest change) {
        HttpResponse<String> post(String action, Map<String, String> fields) throws Exception {
            var all = new HashMap<>(fields);
            all.put("number", String.valueOf(number));
            return api.form(address + action, all);
        }

        HttpResponse<String> block(PullRequest.Lines place, String text, String input) throws Exception {
            return post(
                    "/comment",
                    Map.of(
                            "file",
                            place.file(),
                            "line",
                            String.valueOf(place.first()),
                            "text",
                            text,
                            "blocks",
                            "yes",
                            "input",
                            input));
        }

        PullRequest.Lines firstLine() {
            return new PullRequest.Lines("main.py", 1, 1);
        }

        Document page() throws Exception {
            return pages.page(address);
        }
    }

    @BeforeAll
    static void start() {
        server = Server.start(TestContext.of(home, TestContent.ALL, System.err, CLOCK), 0);
        api = new ApiClient(server);
        pages = new PracticeRounds(api, CLOCK);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static String begin() throws Exception {
        return pages.post("/reviews/changes", Map.of("language", "python"));
    }

    private static Room room(String address, int number) throws Exception {
        String name = pages.page(address).expectFirst("#problem h2").text();
        return new Room(
                address,
                number,
                CATALOG.all().stream()
                        .filter(each -> each.language() == Language.PYTHON
                                && each.name().equals(name))
                        .findFirst()
                        .orElseThrow());
    }

    private static String round(Reviewer reviewer) throws Exception {
        String address = begin();
        for (int number = 0; number < ChangeRound.SIZE; number++) {
            Room room = room(address, number);
            reviewer.review(room);
            room.post("/submit", Map.of());
        }
        return address;
    }

    private static String result(String address) throws Exception {
        return pages.page(address).select("#score").text();
    }

    @Test
    void thereAreTwentyChangesInEachLanguage() {
        assertThat(CATALOG.diagnostics()).isEmpty();
        assertThat(CATALOG.all()).hasSizeGreaterThanOrEqualTo(20 * Language.CORE.size());
    }

    @Test
    void anInputProvesACommentAndNothingIsRevealedBeforeTheEnd() throws Exception {
        String address = round(room -> {
            for (Fault fault : room.change().faults()) {
                room.block(
                        fault.places().getFirst(),
                        "<b>Wrong</b> here",
                        fault.tests().getFirst().input());
                assertThat(room.page().text())
                        .contains("<b>Wrong</b> here", "It gets that input wrong.")
                        .doesNotContain(fault.says());
            }
        });

        assertThat(result(address)).isEqualTo("20 of 20: Strong yes");
        assertThat(pages.page(address).select(".folds").text())
                .contains("A fix", "What only looks wrong", "<b>Wrong</b> here");
    }

    @Test
    void aFixProvesACommentAndAPointlessEditDoesNot() throws Exception {
        String address = round(room -> {
            room.block(room.firstLine(), "Something is off.", "");
            String main = room.change().head().get("main.py");
            room.post("/repair", Map.of("comment", "1", "file:main.py", main + "# looks better\n"));
            assertThat(pages.page(room.address() + "?fix=1")
                            .select("[role=alert]")
                            .text())
                    .contains("it proves nothing");
            room.post("/repair", Map.of("comment", "1", "file:main.py", "print('ok')"));
            assertThat(pages.page(room.address() + "?fix=1")
                            .select("[role=alert]")
                            .text())
                    .contains("fails a test that the change passes");

            Map<String, String> fix = new HashMap<>(Map.of("comment", "1"));
            room.change().fixed().forEach((name, source) -> fix.put("file:" + name, source));
            room.post(room.change().faults().isEmpty() ? "/withdraw" : "/repair", fix);
        });

        assertThat(result(address)).isEqualTo("20 of 20: Strong yes");
    }

    @Test
    void wordsAloneEarnPointsOnceTheyAreConfirmed() throws Exception {
        String confirmed = roundOfWords();

        assertThat(pages.page(confirmed).select("a.primary").attr("href")).isEqualTo("/read/" + subject(confirmed));
        new PastedReadings(api).read(subject(confirmed), confirming(linesByClaim(confirmed)));

        assertThat(finish(confirmed)).isEqualTo("20 of 20: Strong yes");
        assertThat(pages.page(confirmed).text()).contains("A model confirmed that this names the fault.");
    }

    @Test
    void aFriendsFormConfirmsAComment() throws Exception {
        String address = roundOfWords();
        List<Integer> lines = linesByClaim(address);
        Map<String, String> fields = new HashMap<>(Map.of("grade", "yes"));
        for (int claim = 0; claim < lines.size(); claim++) {
            fields.put("claim-" + claim, lines.get(claim).toString());
        }

        pages.submit(friendsForm(address).expectFirst("form[action$=/friend]"), fields);

        assertThat(finish(address)).isEqualTo("20 of 20: Strong yes");
        assertThat(pages.page(address).text())
                .contains("A friend's form on this computer confirmed that this names the fault.");
    }

    @Test
    void wordsThatNobodyConfirmedEarnNothing() throws Exception {
        var chat = new PastedReadings(api);
        String skipped = roundOfWords();
        String rejected = roundOfWords();
        chat.read(subject(rejected), ScriptedReader.grading("strong yes").closing("Confirmed: none"));
        String flattered = roundOfWords();
        chat.read(subject(flattered), confirming(linesByClaim(flattered)).flattering());
        String misquoted = roundOfWords();
        List<Integer> questions =
                linesByClaim(misquoted).stream().map(line -> line - 1).toList();
        chat.read(subject(misquoted), confirming(questions));
        String onlyGraded = roundOfWords();
        pages.submit(friendsForm(onlyGraded).expectFirst("form[action$=/friend]"), Map.of("grade", "strong-yes"));

        for (String address : List.of(skipped, rejected, flattered, misquoted, onlyGraded)) {
            assertThat(finish(address)).matches(".*: (No|Strong no)");
            assertThat(pages.page(address).text()).doesNotContain("confirmed that this names");
        }
    }

    /// Blocks each faulty change with a comment that has no proof.
    private static String roundOfWords() throws Exception {
        return round(room -> {
            if (!room.change().faults().isEmpty()) {
                room.block(room.firstLine(), "This breaks one of the rules.", "");
                assertThat(api.get("/read/" + subject(room.address())).statusCode())
                        .isEqualTo(404);
            }
        });
    }

    private static Document friendsForm(String address) throws Exception {
        return pages.page("/read/" + subject(address) + "/friend");
    }

    /// For each claim, the line of the comment on its pull request. Each comment follows a line that says where it is.
    private static List<Integer> linesByClaim(String address) throws Exception {
        List<String> changes = friendsForm(address).select("label[for^=claim-]").eachText().stream()
                .map(claim -> Patterns.find("“(.*?)”", claim))
                .toList();
        List<String> commented = changes.stream().distinct().toList();
        assertThat(commented).isNotEmpty();
        return changes.stream().map(name -> 2 * commented.indexOf(name) + 2).toList();
    }

    private static ScriptedReader confirming(List<Integer> lines) {
        return ScriptedReader.grading("yes")
                .closing(IntStream.range(0, lines.size())
                        .mapToObj(i -> "C%d [%d]".formatted(i + 1, lines.get(i)))
                        .collect(Collectors.joining(", ", "Confirmed: ", "")));
    }

    private static String finish(String address) throws Exception {
        pages.submit(pages.page(address).expectFirst("main form"), Map.of());
        return result(address);
    }

    private static String subject(String address) {
        return address.replace("/reviews/changes/", "review/");
    }

    @Test
    void theJudgeCannotBeUsedToSearchAndARefusalKeepsWhatWasTyped() throws Exception {
        Room room = room(begin(), 0);
        for (int i = 0; i < ChangeReview.MISSES_MAX; i++) {
            assertThat(room.block(room.firstLine(), "Hmm.", "nonsense " + i).statusCode())
                    .isEqualTo(303);
        }

        HttpResponse<String> refused = room.block(room.firstLine(), "My long thought.", "one more");

        assertThat(refused.statusCode()).isEqualTo(422);
        assertThat(Jsoup.parse(refused.body()).select("#commenting").text())
                .contains("My long thought.", "one more", "that's the limit");
        assertThat(room.page().select(".line-comment").text()).contains("It gets that input right.");
    }

    @Test
    void aDoubleClickSubmitsOneReviewAndABadLineIsRefused() throws Exception {
        Room room = room(begin(), 0);

        assertThat(room.block(new PullRequest.Lines("main.py", 9999, 9999), "Here.", "")
                        .statusCode())
                .isBetween(400, 422);
        room.post("/submit", Map.of());
        room.post("/submit", Map.of());

        assertThat(room.page().select(".road [aria-current]").text()).isEqualTo("2 of 3");
    }

    @Test
    void aMockRoundAsksForPullRequests() throws Exception {
        HttpResponse<String> began = api.form("/mocks/single", Map.of("type", "reviews"));

        assertThat(began.headers().firstValue("Location").orElseThrow()).startsWith("/reviews/changes?round=");
    }

    /// The fields of the comment form that a tab has opened.
    private static Map<String, String> typed(Room room, String query, String text) throws Exception {
        var fields = new HashMap<String, String>();
        pages.page(room.address() + query)
                .select("form#comment input[type=hidden]")
                .forEach(field -> fields.put(field.attr("name"), field.val()));
        fields.put("text", text);
        return fields;
    }

    @Test
    void commentsFromSeveralTabsAllStayEvenIfTheyArriveAtOnce() throws Exception {
        Room room = room(begin(), 0);
        List<Callable<Integer>> tabs = new ArrayList<>();
        for (String text : List.of("Quokka", "Wombat", "Numbat", "Numbat")) {
            Map<String, String> fields = typed(room, "?file=main.py&line=1", text);
            tabs.add(() -> room.post("/comment", fields).statusCode());
        }

        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (var status : threads.invokeAll(tabs)) {
                assertThat(status.get()).isEqualTo(303);
            }
        }

        assertThat(room.page().text())
                .containsOnlyOnce("Quokka")
                .containsOnlyOnce("Wombat")
                .containsOnlyOnce("Numbat");
    }

    @Test
    void anOlderTabNeitherReplacesAnEditNorLosesItsOwnText() throws Exception {
        Room room = room(begin(), 0);
        room.block(room.firstLine(), "Quokka", "");
        Map<String, String> first = typed(room, "?edit=1", "Wombat");
        Map<String, String> second = typed(room, "?edit=1", "Numbat");
        room.post("/comment", first);

        Document asked = Jsoup.parse(room.post("/comment", second).body());
        assertThat(asked.select("#comment .notice").text()).contains("Another tab", "Wombat");
        assertThat(asked.select("#comment-text").text()).isEqualTo("Numbat");
        assertThat(room.page().text()).contains("Wombat").doesNotContain("Quokka", "Numbat");

        second.put("seen", asked.select("#comment [name=seen]").val());
        room.post("/comment", second);
        assertThat(room.page().text()).contains("Numbat").doesNotContain("Wombat");

        room.post("/submit", Map.of());
        ApiClient.assertProblem(room.block(room.firstLine(), "Bilby", ""), 409, "Bilby");
    }
}
