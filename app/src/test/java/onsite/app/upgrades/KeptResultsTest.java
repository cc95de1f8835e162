package onsite.app.upgrades;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import onsite.app.ApiClient;
import onsite.app.FeatureRegistry;
import onsite.app.RecordedCandidate.MovedClock;
import onsite.app.RecordedVersion;
import onsite.app.Server;
import onsite.app.SessionScript;
import onsite.app.SessionScript.Candidate;
import onsite.app.SessionScript.Form;
import onsite.app.TestContent;
import onsite.app.exercises.coding.Judgements;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.context.Feature;
import onsite.app.platform.roundkinds.RoundKind;
import onsite.app.platform.rounds.MockEvent;
import onsite.app.platform.rounds.MockEventLog;
import onsite.app.platform.rounds.RoundPlan;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.rounds.StandardMeasure;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.store.SessionId;
import onsite.app.platform.store.SubmissionId;
import onsite.exercise.ExerciseId;
import onsite.exercise.Language;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;
import onsite.interviewer.Intent;
import org.jdbi.v3.core.Jdbi;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A finished round keeps its result when the content changes. Each test ends by erasing the stored results, to show
/// that the change would have mattered.
@Tag("slow")
@Timeout(300)
class KeptResultsTest {
    private static final String RESULTS =
            "from entries where kind in ('measurement', 'loop-decision', 'session-score')";

    private final MovedClock clock = new MovedClock();
    private final Random random = new Random(1);

    @TempDir
    private Path temp;

    @Tag("long")
    @Test
    void everyFormatKeepsItsDebrief() throws Exception {
        clock.setLocal("2026-11-02T09:00:00");
        Path home = temp.resolve("home");
        Path content = copyOfContent();
        edit(content.resolve("problems"), "problem.yaml", "difficulty: \\w+", "difficulty: medium");
        Map<String, String> addresses = new TreeMap<>();
        Map<String, String> before;
        try (Server server = start(home, content)) {
            var candidate = new Candidate(server, clock);
            for (RoundKind format : Feature.roundKinds(FeatureRegistry.ALL).all()) {
                if (!format.id().equals("incident")) { // it needs a running shop
                    addresses.put(format.id(), finish(candidate, format));
                }
            }
            before = debriefs(server, addresses);
        }

        edit(content.resolve("problems"), "problem.yaml", "difficulty: medium", "difficulty: easy");

        edit(content.resolve("levels"), "task.yaml", "minutes: \\d+", "minutes: 25");
        edit(content.resolve("integration"), "exercise.yaml", "minutes: \\d+", "minutes: 25");
        edit(content.resolve("assisted"), "exercise.yaml", "- name: ", "- name: New ");
        edit(content.resolve("designs"), "interview.yaml", "under: budget", "under: budget / 100");
        try (Server server = start(home, content)) {
            assertThat(debriefs(server, addresses)).containsAllEntriesOf(before);
        }

        eraseResults(home);
        try (Server server = start(home, content)) {
            Map<String, String> changed = debriefs(server, addresses);
            changed.entrySet().removeAll(before.entrySet());
            assertThat(changed.keySet()).contains("coding", "levels", "integration", "assisted", "design");
        }
    }

    @Tag("long")
    @ParameterizedTest
    @CsvSource({"226, FOLDER", "226, EXPORT", "232, FOLDER", "232, EXPORT"})
    void olderRoundsAndLoopsGetTheirResultsWithoutAnyPage(int format, RecordedVersion.Source source) throws Exception {
        clock.setLocal("2026-12-11T09:00:00");
        var recorded = new RecordedVersion(format);
        Path content = recorded.exercises(temp);
        Path home = recorded.open(source, temp, content);
        // A server that stops at once leaves the rest to its next start.
        long stored = -1;
        while (stored < countResults(home)) {
            stored = countResults(home);
            start(home, content).close();
        }

        Files.move(content.resolve("problems"), temp.resolve("problems"));
        Files.createDirectory(content.resolve("problems"));
        assertThat(changedVotes(recorded, home, content)).isEmpty();
        assertThat(countResults(home)).isEqualTo(stored);

        eraseResults(home);
        assertThat(changedVotes(recorded, home, content)).anyMatch(change -> change.contains("was \"Hire\""));
    }

    private List<String> changedVotes(RecordedVersion recorded, Path home, Path content) throws Exception {
        try (Server server = start(home, content)) {
            return KeptFactsTest.changedVotes(new ApiClient(server), recorded.format(), recorded.json("votes.json"));
        }
    }

    /// Returns the URL of the debrief.
    private String finish(Candidate candidate, RoundKind format) throws Exception {
        var started = candidate.api().form("/mocks/single", Map.of("type", format.id()));
        String address = started.headers().firstValue("Location").orElseThrow(() -> new AssertionError(format.id()));
        return address.startsWith("/interview/")
                ? finishRound(candidate, format, address)
                : finishSession(candidate, address);
    }

    /// Plays the cheapest exercise of the same kind, as a round of its own.
    private static String finishSession(Candidate candidate, String entrance) throws Exception {
        SessionScript script = Stream.of(SessionScript.values())
                .filter(each -> entrance.startsWith("/" + each.exercise().kind() + "/"))
                .findFirst()
                .orElseThrow();
        String room = script.start(candidate);
        script.work(candidate, room);
        candidate.post(script.lastForm(candidate, room));

        return room;
    }

    private String finishRound(Candidate candidate, RoundKind format, String address) throws Exception {
        SessionId id =
                SessionId.of(address.substring(address.lastIndexOf('/') + 1)).orElseThrow();
        RoundPlan plan = RoundState.of(new MockEventLog(candidate.journal()).of(id))
                .orElseThrow()
                .plan();
        Consumer<MockEvent> add = event -> new MockEventLog(candidate.journal()).append(id, event, clock.instant());
        if (format.measure() == StandardMeasure.CODING) {
            add.accept(new MockEvent.Asked(
                    0, "", OptionalInt.of(0), Optional.empty(), Optional.empty(), Optional.empty()));
            add.accept(MockEvent.Asked.typed(0, "One pass with a hash map.", Intent.REMARK, Optional.empty()));
        }
        clock.pass(Duration.ofMinutes(plan.minutes() / 2));
        if (plan.items().getFirst().exercise().is(ExerciseId.QUESTION)) {
            add.accept(new MockEvent.Notes(0, "I measured it first."));
        } else {
            SubmissionId accepted =
                    submitAccepted(candidate, plan.items().getFirst().exercise());
            add.accept(new MockEvent.Submitted(0, Optional.of(accepted)));
        }
        candidate.post(new Form(address + "/end", Map.of()));
        if (!plan.isAssessment()) {
            String friend = "/read/" + RoundState.subject(id.text()) + "/friend";
            String version =
                    Jsoup.parse(candidate.get(friend)).select("[name=version]").val();
            candidate.post(new Form(friend, Map.of("grade", "yes", "version", version)));
        }
        clock.pass(Duration.ofHours(2));
        return address;
    }

    private SubmissionId submitAccepted(Candidate candidate, ExerciseId exercise) {
        var code = new Submission(
                exercise, Language.JAVA, new TreeMap<>(Map.of("Solution.java", "class Solution {}")), Optional.empty());
        SubmissionId id = SubmissionId.next(clock.instant(), random);
        var submissions = candidate.server().store().submissions();
        candidate.journal().inTransaction(() -> {
            submissions.accept(PersonId.LOCAL, id, code, new TestScope.All(), clock.instant());
            submissions.judged(id, Judgements.accepted(), clock.instant());
        });
        return id;
    }

    /// The headline, the grade, the text and the facts of each.
    private Map<String, String> debriefs(Server server, Map<String, String> addresses) throws Exception {
        Map<String, String> debriefs = new TreeMap<>();
        for (var each : addresses.entrySet()) {
            Document page = Jsoup.parse(new Candidate(server, clock).get(each.getValue()));
            debriefs.put(
                    each.getKey(),
                    page.expectFirst("#result").text()
                            + page.select("#feedback, #facts").text());
        }
        return debriefs;
    }

    private Server start(Path home, Path content) {
        CommandContext usual = RecordedVersion.surroundings(home, content);
        return Server.start(
                new CommandContext(
                        usual.terminal(),
                        usual.environment(),
                        home,
                        content,
                        Optional.of(TestContent.snapshotOf(content)),
                        clock,
                        usual.features()),
                0);
    }

    /// Follows links, so that no edit reaches the real content.
    private Path copyOfContent() throws IOException {
        Path copy = temp.resolve("content");
        try (Stream<Path> files = Files.walk(TestContent.FEW, FileVisitOption.FOLLOW_LINKS)) {
            for (Path file : files.toList()) {
                Files.copy(file, copy.resolve(TestContent.FEW.relativize(file)));
            }
        }
        return copy;
    }

    private static void edit(Path folder, String name, String regex, String replacement) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.filter(each -> each.endsWith(name)).toList()) {
                Files.writeString(file, Files.readString(file).replaceAll(regex, replacement));
            }
        }
    }

    /// Leaves out an unfinished round whose time has run out, which only ends when its page opens.
    private static long countResults(Path home) {
        String endedBefore = " and coalesce(body ->> '$.ended', 0) < unixepoch('2026-12-10 12:00') * 1000";
        return database(home)
                .withHandle(handle -> handle.select("select count(*) " + RESULTS + endedBefore)
                        .mapTo(Long.class)
                        .one());
    }

    private static void eraseResults(Path home) {
        database(home).useHandle(handle -> handle.execute("delete " + RESULTS));
    }

    private static Jdbi database(Path home) {
        return Jdbi.create("jdbc:sqlite:" + home.resolve("onsite.db"));
    }
}
