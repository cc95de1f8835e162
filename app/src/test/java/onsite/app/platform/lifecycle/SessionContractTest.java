package onsite.app.platform.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import onsite.app.Patterns;
import onsite.app.RecordedCandidate.MovedClock;
import onsite.app.Route;
import onsite.app.Server;
import onsite.app.SessionScript;
import onsite.app.SessionScript.Candidate;
import onsite.app.SessionScript.Form;
import onsite.app.TestContext;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.html.Html;
import onsite.app.platform.registry.PracticeEntry;
import onsite.app.platform.registry.PracticeEntryLog;
import onsite.app.platform.rounds.MockEvent;
import onsite.app.platform.rounds.MockEventLog;
import onsite.app.platform.rounds.MockEventLog.Event;
import onsite.app.platform.store.SessionId;
import onsite.app.platform.text.RecordJson;
import onsite.coach.memory.Rating;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/// The promises that hold for every type of timed session. A new type adds a [SessionScript].
///
/// The tests share one server, except for the test of the plan, which needs exercises that were never rated.
/// [PermissionsTest] tries each route of a session as another person.
@Tag("slow")
final class SessionContractTest {
    private static final String DEBRIEF = "#outcome";

    /// Enough for the forms of every type to get past their checks.
    private static final Map<String, String> ANY_FORM = Map.ofEntries(
            Map.entry("text", "Too late"),
            Map.entry("number", "3"),
            Map.entry("id", "writes"),
            Map.entry("step", "design"),
            Map.entry("stage", "1"),
            Map.entry("button", "test"),
            Map.entry("words", "set key of orders to 8"),
            Map.entry("where", "unknown"),
            Map.entry("what", "unknown"),
            Map.entry("since", "unknown"));

    /// Replace `{move}` in a route. `repair` is left out, because the debrief offers it.
    private static final List<String> MOVES =
            List.of("save", "test", "ask", "apply", "discard", "undo", "next", "stop", "answer", "replay");

    private static final MovedClock clock = new MovedClock();

    @TempDir
    private static Path homes;

    private static Server server;
    private static Server elsewhere;
    private static Candidate candidate;
    private static Candidate planner;
    private static Handle database;

    @BeforeAll
    static void start() {
        clock.setLocal("2026-11-02T09:00:00");
        CommandContext context = context("here", clock);
        server = Server.start(context, 0);
        elsewhere = Server.start(context("elsewhere", clock), 0);
        candidate = new Candidate(server, clock);
        database = Jdbi.open("jdbc:sqlite:" + context.home().database());

        var plannerClock = new MovedClock();
        plannerClock.setLocal("2026-11-02T09:00:00");
        planner = new Candidate(Server.start(context("planner", plannerClock), 0), plannerClock);
    }

    private static CommandContext context(String home, MovedClock time) {
        CommandContext usual = TestContext.of(homes.resolve(home), System.err);
        return new CommandContext(
                usual.terminal(),
                usual.environment(),
                usual.userHome(),
                usual.content(),
                usual.snapshot(),
                time,
                usual.features());
    }

    @AfterAll
    static void stop() {
        database.close();
        planner.server().close();
        elsewhere.close();
        server.close();
    }

    /// Asks the router, which also knows the features that create their own runner.
    @Test
    void everyTypeWithASessionHasAScript() {
        Stream<String> kinds = server.web().router().allHttpHandlers().stream()
                .map(parsed -> parsed.endpoint)
                .filter(endpoint -> endpoint.handler.getClass().getNestHost() == SessionRunner.class)
                .map(endpoint -> Patterns.find("^/([^/]+)", endpoint.path))
                .distinct();

        assertThat(Stream.of(SessionScript.values()).map(type -> type.exercise().kind()))
                .as("Every SessionType needs a constant in SessionScript")
                .containsExactlyInAnyOrderElementsOf(kinds.toList());
    }

    @ParameterizedTest
    @EnumSource
    void aFinishedSessionCountsInProgressAndIsNoLongerDue(SessionScript type) throws Exception {
        planner.clock().pass(Duration.ofDays(1));
        Instant longAgo = planner.clock().instant().minus(Duration.ofDays(30));
        new PracticeEntryLog(planner.journal())
                .add(PracticeEntry.rated(type.exercise(), Rating.AGAIN, Duration.ZERO, longAgo));
        assertThat(stateOnTodaysList(type)).doesNotContain("done");
        assertThat(progressToday()).contains("no practice");

        String room = type.start(planner);
        type.work(planner, room);
        planner.post(type.lastForm(planner, room));

        assertThat(stateOnTodaysList(type)).contains("done");
        assertThat(progressToday()).doesNotContain("no practice");
    }

    @ParameterizedTest
    @EnumSource
    void searchFindsTheExercise(SessionScript type) throws Exception {
        String name = page(type.startPage()).title().replace(" · Onsite", "");
        Document results = page("/search?q=" + URLEncoder.encode(name, StandardCharsets.UTF_8));

        assertThat(results.select("a").eachAttr("href")).contains(type.startPage());
    }

    @ParameterizedTest
    @EnumSource
    void anOpenSessionCanBeContinuedAndSurvivesReloading(SessionScript type) throws Exception {
        String room = type.start(candidate);
        assertThat(text(room)).doesNotContain(type.traceOfWork());
        type.work(candidate, room);
        List<String> before = entries();

        assertThat(linkOnStartPage(type, room)).startsWith("Continue");
        assertThat(List.of(text(room), text(room))).allMatch(page -> page.contains(type.traceOfWork()));
        assertThat(entries()).isEqualTo(before);
    }

    @ParameterizedTest
    @EnumSource
    void onlyTheEndShowsTheDebriefAndTheSolution(SessionScript type) throws Exception {
        String room = worked(type);
        assertHidden(type, room);
        Form end = type.lastForm(candidate, room);
        assertHidden(type, room);

        candidate.post(end);

        assertThat(page(room).select(DEBRIEF)).isNotEmpty();

        assertThat(text(room)).contains(type.solution());
        assertThat(linkOnStartPage(type, room)).doesNotContain("Continue", "Unfinished");
    }

    /// Repeats the types that end so quickly that two requests don't always overlap.
    static Stream<SessionScript> races() {
        return Stream.of(SessionScript.values())
                .flatMap(type -> Collections.nCopies(type == SessionScript.SYSTEM_DESIGN ? 1 : 10, type).stream());
    }

    @ParameterizedTest
    @MethodSource("races")
    void twoSimultaneousEndsCountAsOne(SessionScript type) throws Exception {
        String room = worked(type);
        Form form = type.lastForm(candidate, room);
        long before = new PracticeEntryLog(candidate.journal()).newest();
        var barrier = new CyclicBarrier(2);
        Callable<String> end = () -> {
            barrier.await();
            return candidate.post(form);
        };

        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Future<String> redirect : threads.invokeAll(List.of(end, end))) {
                assertThat(redirect.get()).isEqualTo(room);
            }
        }

        assertEndedOnce(type, room, before, 1);
    }

    @ParameterizedTest
    @EnumSource
    void anInterruptedEndStoresNothingAndCanBeRepeated(SessionScript type) throws Exception {
        String room = worked(type);
        Form end = type.lastForm(candidate, room);
        long before = new PracticeEntryLog(candidate.journal()).newest();
        List<String> entries = entries();

        // The rating is the last write, after the session's end and the mock round's vote.
        database.execute("create trigger crash before insert on entries when new.kind = 'done'"
                + " begin select raise(abort, 'interrupted'); end");
        try {
            assertThat(candidate.api().form(end.address(), end.fields()).statusCode())
                    .isEqualTo(500);
        } finally {
            database.execute("drop trigger crash");
        }
        assertThat(entries()).isEqualTo(entries);
        assertHidden(type, room);

        candidate.post(end);
        assertEndedOnce(type, room, before, 1);
    }

    @ParameterizedTest
    @EnumSource
    void endingAtOnceEarnsNoVoteAndNoRating(SessionScript type) throws Exception {
        long before = new PracticeEntryLog(candidate.journal()).newest();
        String room = type.start(candidate);

        finish(type, room);

        assertThat(page(room).select(DEBRIEF)).isNotEmpty();
        assertEndedOnce(type, room, before, 0);
    }

    @ParameterizedTest
    @EnumSource
    void formsAfterTheEndChangeNothing(SessionScript type) throws Exception {
        String room = finish(type, worked(type));
        String debrief = debrief(candidate, room);
        List<String> before = entries();

        assertThat(forms(type, room)).isNotEmpty().allSatisfy(address -> {
            assertThat(candidate.api().form(address, ANY_FORM).statusCode()).isLessThan(500);
            assertThat(entries()).isEqualTo(before);
        });
        assertThat(debrief(candidate, room)).isEqualTo(debrief);
    }

    @ParameterizedTest
    @EnumSource
    void anImportedExportHasTheSameDebrief(SessionScript type) throws Exception {
        String room = finish(type, worked(type));
        var moved = new Candidate(elsewhere, clock);
        assertThat(moved.api().get(room).statusCode()).isEqualTo(404);

        HttpResponse<String> imported = moved.api().post("/import", candidate.get("/export.json"));

        assertThat(imported.statusCode()).as(imported.body()).isEqualTo(200);
        assertThat(debrief(moved, room)).isEqualTo(debrief(candidate, room));
    }

    @ParameterizedTest
    @EnumSource
    void aDamagedEventFailsNoPage(SessionScript type) throws Exception {
        String room = finish(type, worked(type));
        List<Long> rows = database.select(
                        "select n from entries where id = ? order by n", Patterns.find("(\\w+)$", room))
                .mapTo(Long.class)
                .list();
        List<String> failures = new ArrayList<>();

        for (long row : rows.subList(1, rows.size() - 1)) {
            String intact = database.select("select body from entries where n = ?", row)
                    .mapTo(String.class)
                    .one();
            for (String damaged : damaged(intact)) {
                database.execute("update entries set body = ? where n = ?", damaged, row);
                for (String page : List.of(room, type.startPage())) {
                    if (candidate.api().get(page).statusCode() != 200) {
                        failures.add("%s, when %.80s becomes %.200s".formatted(page, intact, damaged));
                    }
                }
            }
            database.execute("update entries set body = ? where n = ?", intact, row);
        }

        assertThat(rows).hasSizeGreaterThan(2);
        assertThat(failures).isEmpty();
    }

    /// An event's JSON cut in half, and with each of its fields garbled in turn.
    private static List<String> damaged(String json) {
        List<String> versions = new ArrayList<>(database.select(
                        "select json_set(?, fullkey, 'garbled') from json_tree(?) where type = 'text'", json, json)
                .mapTo(String.class)
                .list());
        versions.add(json.substring(0, json.length() / 2));
        return versions;
    }

    /// Starts a session, does enough for a vote, and returns its URL.
    private static String worked(SessionScript type) throws Exception {
        String room = type.start(candidate);
        type.work(candidate, room);
        return room;
    }

    /// Goes on to the debrief, and returns its URL.
    private static String finish(SessionScript type, String room) throws Exception {
        candidate.post(type.lastForm(candidate, room));

        return room;
    }

    /// The URLs of all forms of a session, except the one in a design's debrief that starts another session.
    private static List<String> forms(SessionScript type, String room) {
        String start = type == SessionScript.CODE_REVIEW
                ? type.startPage()
                : "/" + type.exercise().kind() + "/{slug}";
        String prefix = start + "/{id}";
        return Route.all(server).stream()
                .filter(route -> !route.reads()
                        && route.path().startsWith(prefix)
                        && !route.path().endsWith("/fix"))
                .flatMap(route -> MOVES.stream()
                        .map(move -> route.path()
                                .replace(prefix, room)
                                .replace("{move}", move)
                                .replace("{field}", "api")))
                .distinct()
                .toList();
    }

    /// @param before the newest practice entry before the end
    private static void assertEndedOnce(SessionScript type, String room, long before, int votes) {
        List<?> steps = type.events(candidate, room);
        assertThat(steps)
                .filteredOn(step -> step.getClass().getSimpleName().equals(type.endEvent()))
                .hasSize(1);
        String round =
                RecordJson.tree((Record) steps.getFirst()).required("round").asText();
        List<Event> events =
                new MockEventLog(candidate.journal()).of(SessionId.of(round).orElseThrow());
        assertThat(events)
                .<Class<?>>extracting(event -> event.body().getClass())
                .containsOnlyOnce(MockEvent.Scored.class, MockEvent.Ended.class);
        assertThat(events)
                .filteredOn(event -> event.as(MockEvent.Scored.class)
                        .flatMap(MockEvent.Scored::vote)
                        .isPresent())
                .hasSize(votes);
        List<PracticeEntry> practiced = new ArrayList<>();
        new PracticeEntryLog(candidate.journal())
                .after(before, added -> added.done().ifPresent(practiced::add));
        assertThat(practiced).filteredOn(entry -> entry.rating().isPresent()).hasSize(votes);
    }

    private static void assertHidden(SessionScript type, String room) throws Exception {
        for (String address : List.of(room, type.startPage())) {
            String page = candidate.get(address);
            assertThat(Jsoup.parse(page).select(DEBRIEF)).isEmpty();
            assertThat(new Html(page).plain()).doesNotContain(type.solution());
        }
    }

    /// Everything in the journal.
    private static List<String> entries() {
        return database.select("select n || ' ' || kind || ' ' || id from entries order by n")
                .mapTo(String.class)
                .list();
    }

    private static Document page(String address) throws Exception {
        return Jsoup.parse(candidate.get(address));
    }

    private static String text(String address) throws Exception {
        return new Html(candidate.get(address)).plain();
    }

    /// Leaves out the recommended next exercise.
    private static String debrief(Candidate reader, String room) throws Exception {
        Document page = Jsoup.parse(reader.get(room));
        assertThat(page.select(DEBRIEF)).isNotEmpty();
        return page.select(".debrief > section, .debrief-side > aside").outerHtml();
    }

    private static String linkOnStartPage(SessionScript type, String room) throws Exception {
        return page(type.startPage()).expectFirst("a[href='" + room + "']").text();
    }

    private static String stateOnTodaysList(SessionScript type) throws Exception {
        return Jsoup.parse(planner.get("/today"))
                .expectFirst("ol.tasks > li:has(> a[href='" + type.startPage() + "'])")
                .className();
    }

    /// The last day of the calendar.
    private static String progressToday() throws Exception {
        return Jsoup.parse(planner.get("/progress"))
                .select(".heat rect")
                .getLast()
                .text();
    }
}
