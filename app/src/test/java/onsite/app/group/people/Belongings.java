package onsite.app.group.people;

import static onsite.app.Patterns.find;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import onsite.app.ApiClient;
import onsite.app.Route;
import onsite.app.TestGroup;
import onsite.app.exercises.incident.ShiftEntries;
import onsite.app.platform.cards.CardPicture;
import onsite.app.platform.lifecycle.RetiredPages;
import onsite.app.platform.lifecycle.SessionEventLog;
import onsite.app.platform.rounds.Transcript;
import onsite.app.platform.rounds.TranscriptStore;
import onsite.app.platform.store.SubmissionId;
import onsite.app.platform.web.Member;
import onsite.app.platform.web.Role;
import onsite.coach.session.RetiredSession;
import onsite.coach.session.TimedEvent;
import onsite.exercise.ExerciseId;
import onsite.exercise.Judgement;
import onsite.exercise.Language;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;
import onsite.incident.shift.ShiftEvent;

/// One of everything that a member can have, and a real address for every route.
final class Belongings {
    /// Is in every text that the owner wrote.
    static final String PRIVATE = "Xyzzy";

    private static final String ID = "[0-9a-z]{26}";

    /// What stands for a parameter that belongs to nobody.
    private static final Map<String, String> COMMON = Map.ofEntries(
            Map.entry("{index}", "0"),
            Map.entry("{item}", "0"),
            Map.entry("{number}", "1"),
            Map.entry("{language}", "python"),
            Map.entry("{letter}", "status"),
            Map.entry("{pattern}", "lock"),
            Map.entry("{move}", "ask"),
            Map.entry("{kind}", "kata"),
            Map.entry("{category}", "arrays"),
            Map.entry("{topic}", "arrays"),
            Map.entry("{hash}/<path>", "old/page.js"));

    /// @param start of the routes that lead to it
    /// @param id empty if it isn't the owner's
    record Thing(String start, String address, String id) {}

    private final List<Thing> things = new ArrayList<>();
    private final TestGroup group;
    private final Member member;
    private final ApiClient owner;

    /// The friend who has taken the seat in the owner's round.
    final ApiClient guest;

    Belongings(TestGroup group, Member member) throws Exception {
        this.group = group;
        this.member = member;
        this.owner = group.signedIn(member);
        exercises();
        code();
        interviews();
        jobSearch();
        notes();
        account();
        String round = send("/together", Map.of("name", member.name(), "problem", "two-sum"));
        own("/together/{id}", round);
        own("/r/{id}", round.replace("/together/", "/r/"));
        var seated = group.nobody().form(round.replace("/together/", "/r/"), Map.of("name", "Friend"));
        String cookie = seated.headers().firstValue("Set-Cookie").orElseThrow();
        guest = new ApiClient(group.address(), Map.of("Cookie", cookie.replaceFirst(";.*", "")));
        assertThat(owner.get("/today").statusCode()).isEqualTo(200);
    }

    List<String> ids() {
        return things.stream().map(Thing::id).filter(id -> id.matches(ID)).toList();
    }

    /// The most specific one, with the route's whole path as its address.
    Thing at(Route route) {
        Thing thing = things.stream()
                .filter(each -> route.path().startsWith(each.start()))
                .max(Comparator.comparingInt(each -> each.start().length()))
                .orElse(new Thing("", "", ""));
        String address = thing.address() + route.path().substring(thing.start().length());
        for (var common : COMMON.entrySet()) {
            address = address.replace(common.getKey(), common.getValue());
        }
        assertThat(address).as("%s needs an example in Belongings", route).doesNotContain("{");
        return new Thing(thing.start(), address, thing.id());
    }

    private void common(String start, String value) {
        things.add(new Thing(start, start.replaceFirst("\\{\\w+}", value), ""));
    }

    private void own(String start, String address) {
        things.add(new Thing(start, address, find("(\\w+)$", address)));
    }

    private void own(String id, List<String> starts) {
        starts.forEach(start -> own(start, start.replaceFirst("\\{\\w+}", id)));
    }

    private String send(String path, Map<String, String> fields) throws Exception {
        var response = owner.form(path, fields);
        assertThat(response.statusCode()).as("%s: %s", path, response.body()).isEqualTo(303);
        return response.headers().firstValue("Location").orElseThrow().replaceFirst("#.*", "");
    }

    private void type(String draft) throws Exception {
        assertThat(owner.put(draft, "{\"source\": \"" + PRIVATE + "\"}").statusCode())
                .isEqualTo(204);
    }

    private String idOn(String page, String before) throws Exception {
        return find(before + "(" + ID + ")", owner.get(page).body());
    }

    private void exercises() {
        List.of("/problems", "/api/v1/problems", "/interview").forEach(start -> common(start + "/{slug}", "two-sum"));
        Map.of(
                        "/assisted", "payouts",
                        "/design", "url-shortener",
                        "/drill", "every-other-customer",
                        "/kata", "hit-counter",
                        "/lab", "unique-ids",
                        "/object", "parking-lot",
                        "/questions", "lost-increments",
                        "/reviews", "changes",
                        "/squash", "bank-import",
                        "/systems", "url-shortener")
                .forEach((start, slug) -> common(start + "/{slug}", slug));
        common("/integration/{slug}", "night-billing");
        common("/sql/{slug}", "monthly-leaderboard");
        common("/stories/examples/{example}", "disagreement");
        common("/tutor/{topic}", "two-sum");
        common("/api/v1/tutor/{topic}", "two-sum");
        common("/levels/{slug}", "stockroom");
        common("/api/v1/drafts/{slug}", "two-sum");
        common("/handouts/{id}", "none");
        common("/lesson/{slug}", "none");
        common("/worked/{slug}", "none");
        common("/capacity/{slug}", "none"); // a real one would start a shop for everybody
    }

    private void code() throws Exception {
        String source = "class { " + PRIVATE;
        var draft = BodyPublishers.ofString("{\"source\": \"" + source + "\"}");
        owner.send(owner.to("/api/v1/drafts/two-sum/python").PUT(draft));
        var judged = owner.post("/api/v1/submissions", ApiClient.body("two-sum", "python", source));
        String id = ApiClient.json(judged).path("id").asText();
        own(id, List.of("/submissions/{id}", "/api/v1/submissions/{id}", "/shared/{id}"));
        own("/teaching/work/{member}/{id}", "/teaching/work/" + member.id() + "/" + id);
        common("/teaching/comments/{id}", "none");
        Judgement mistake = group.store()
                .submissions()
                .find(new SubmissionId(id))
                .orElseThrow()
                .judgement()
                .orElseThrow();
        for (String exercise : List.of(
                "integration:night-billing-stage-1",
                "kata:hit-counter",
                "lab:unique-ids-stage-1",
                "levels:stockroom-stage-1",
                "object:parking-lot-stage-1",
                "sql:monthly-leaderboard",
                "squash:bank-import")) {
            SubmissionId next = nextId();
            var files = new TreeMap<>(Map.of("Solution.java", source));
            var submission = new Submission(ExerciseId.of(exercise), Language.JAVA, files, Optional.empty());
            group.store().submissions().accept(member.person(), next, submission, new TestScope.All(), Instant.now());
            group.store().submissions().judged(next, mistake, Instant.now());
            own(
                    "/" + exercise.replaceFirst(":.*", "/{slug}/submissions/{id}"),
                    "/" + exercise.replace(':', '/').replace("-stage-1", "") + "/submissions/" + next);
        }
    }

    private static SubmissionId nextId() {
        return SubmissionId.next(Instant.now(), new SecureRandom());
    }

    private void interviews() throws Exception {
        String session = send("/interview/two-sum", Map.of());
        own("/interview/session/{id}", session);
        things.add(new Thing("/interview/session/{id}/drafts/{item}", session + "/drafts/0", find(ID, session)));
        own(find(ID, session), List.of("/api/v1/briefings/{id}"));
        send(session + "/approach", Map.of("item", "0", "text", PRIVATE, "time", "n", "space", "n"));
        String story = send("/mocks/single", Map.of("type", "project"));
        send(story + "/answer", Map.of("item", "0", "text", PRIVATE + " was my project.", "notes", "yes"));
        send(story + "/end", Map.of());

        assertThat(owner.get(story).statusCode()).isEqualTo(200);
        things.add(new Thing("/interview/session/{id}/stories", story + "/stories", find(ID, story)));
        String loop = send("/mocks", Map.of("company", "startups", "level", "senior", "seed", "7"));
        own("/mocks/{id}", loop);
        send(loop + "/rounds/1", Map.of());
        String design = send("/design/url-shortener", Map.of("level", "senior"));
        own("/design/{slug}/{id}", design);
        things.add(new Thing("/design/{slug}/{id}/drafts/{field}", design + "/drafts/api", find(ID, design)));
        type(design + "/drafts/api");
        owner.talk(design, "/ask", Map.of("text", PRIVATE));
        String pasted = send("/pasted-designs", Map.of("text", PRIVATE));
        own("/pasted-designs/{id}", pasted.replace("/design/", "/pasted-designs/"));
        own("/assisted/{slug}/{id}", send("/assisted/payouts", Map.of()));
        SubmissionId retired = nextId();
        var review =
                new RetiredSession(ExerciseId.of("reviews:problems"), PRIVATE, "", Instant.now(), List.of(), List.of());
        group.store().journal(member.person()).entries(RetiredPages.KIND).put(retired.text(), review, Instant.now());
        own("/reviews/{slug}/{id}", "/reviews/problems/" + retired);
        own("/reviews/changes/{id}", send("/reviews/changes", Map.of("language", "python")));
        own("/drill/{slug}/{id}", "/drill/every-other-customer/" + failedShift("drill:every-other-customer"));
        own("/capacity/{slug}/{id}", "/capacity/third-server/" + failedShift("capacity:third-server"));
    }

    private SubmissionId failedShift(String exercise) {
        SubmissionId shift = nextId();
        var begun = new ShiftEvent.Begin(0, exercise, Optional.empty(), Optional.empty());
        var ended = new ShiftEvent.End(0, Optional.of(ShiftEvent.Ending.BROKEN), Optional.of(PRIVATE));
        var shifts = new SessionEventLog<>(group.store().journal(member.person()), ShiftEntries.KIND);
        shifts.append(shift, new TimedEvent<>(begun, Instant.now()));
        shifts.append(shift, new TimedEvent<>(ended, Instant.now()));
        return shift;
    }

    private void jobSearch() throws Exception {
        send("/applications", Map.of("company", PRIVATE));
        own(idOn("/applications", "/applications/"), List.of("/applications/{id}"));
        send("/offers", Map.of("company", PRIVATE, "base", "180K"));
        own(idOn("/offers", "/offers/"), List.of("/offers/{id}"));
        send("/pay", Map.of("company", PRIVATE, "total", "250K"));
        own(idOn("/pay", "/pay/"), List.of("/pay/{id}"));
        own("/negotiation/{id}", send("/negotiation", Map.of("company", PRIVATE, "base", "180K")));
    }

    private void notes() throws Exception {
        own("/pasted-problems/{id}", send("/pasted-problems", Map.of("text", PRIVATE)));
        own("/lists/{id}", send("/lists", Map.of("name", PRIVATE, "text", "Two Sum")));
        own("/paste/{id}", send("/paste", Map.of("text", PRIVATE)).replace("/questions/", "/paste/"));
        things.add(
                new Thing("/notes/{kind}/{slug}", send("/notes/problem/lru-cache", Map.of("markdown", PRIVATE)), ""));
        send("/notes/problem/lru-cache/star", Map.of());
        common("/drafts/{name}", "story.new.");
        type("/drafts/story.new.");
        String story = idOn("/stories/new", "/stories/");
        send("/stories/" + story, Map.of("title", PRIVATE, "situation", PRIVATE, "answers", "ownership"));
        own(story, List.of("/stories/{id}", "/story/{slug}"));
        own("/read/{kind}/{id}", "/read/story/" + story);
        new TranscriptStore(group.store().journal(member.person()))
                .put("story:" + story, Transcript.without(Instant.now(), Transcript.State.FAILED), Instant.now());
        own("/transcripts/{subject}", "/transcripts/story:" + story);
        own("/speaking/{subject}", "/speaking/story:" + story);
        String card = idOn("/cards", "/cards/");
        send("/cards/" + card, Map.of("question", PRIVATE, "answer", PRIVATE));
        own(card, List.of("/cards/{id}"));
        String drawing = "<svg>" + PRIVATE + "</svg>";
        owner.post("/import", "#html:true\n<img src='data:image/svg+xml," + drawing + "'>\tA drawing");
        String picture =
                CardPicture.nameOf(drawing.getBytes(StandardCharsets.UTF_8)).orElseThrow();
        things.add(new Thing("/cards/pictures/{name}", "/cards/pictures/" + picture, picture));
        send("/day/wins", Map.of("text", PRIVATE));
        own(idOn("/day", "/day/wins/"), List.of("/day/wins/{id}"));
        send("/plan", Map.of("date", inAMonth(), "hours", "2", "language", "python"));
        send(
                "/plan/exercises",
                Map.of(
                        "name",
                        PRIVATE,
                        "link",
                        "https://example.org",
                        "topic",
                        "heaps",
                        "difficulty",
                        "medium",
                        "minutes",
                        "40"));
        own(idOn("/plan", "/plan/exercises/"), List.of("/plan/exercises/{id}", "/own/{slug}"));
    }

    private static String inAMonth() {
        return LocalDate.now(ZoneOffset.UTC).plusDays(30).toString();
    }

    /// The owner even lets teachers see how the assignments go.
    private void account() throws Exception {
        var tickets = new AuthTokenStore(group.store());
        Instant now = Instant.now();
        tickets.issue(AuthToken.Kind.TOKEN, member.person(), PRIVATE, now);
        long token = tickets.of(member.person(), AuthToken.Kind.TOKEN, now)
                .getFirst()
                .n();
        own("/account/tokens/{n}", "/account/tokens/" + token);
        new MemberStore(group.store()).setPassword(member.person(), "owner@example.org", "");
        common("/people/{id}", member.id());
        common("/reset/{secret}", "none");
        common("/join/{secret}", tickets.invite(Optional.empty(), Role.MEMBER, "", now));
        common("/people/invitations/{n}", "0");

        ApiClient teacher = group.signedIn("Assigner", Role.TEACHER);
        Map<String, String> fields = Map.of(
                "title", "Week 1", "due", inAMonth(), "level", "senior", "hours", "2", "exercise", "problem:two-sum");
        for (String type : List.of("/teaching/plan", "/teaching/list")) {
            assertThat(teacher.form(type, fields).statusCode()).isEqualTo(303);
        }
        common("/assignments/{n}", "1");
        common("/teaching/{n}", "2");
        assertThat(teacher.form("/teaching/classes", Map.of("name", "Monday")).statusCode())
                .isEqualTo(303);
        common("/teaching/classes/{n}", "1");
        send("/assignments/consent", Map.of("share", "yes"));
    }
}
