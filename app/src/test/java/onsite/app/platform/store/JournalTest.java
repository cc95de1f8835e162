package onsite.app.platform.store;

import static onsite.app.platform.store.FullJournal.EDITOR;
import static onsite.app.platform.store.FullJournal.NOON;
import static onsite.app.platform.store.FullJournal.fill;
import static onsite.app.platform.store.FullJournal.story;
import static onsite.app.platform.store.FullJournal.target;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import onsite.app.career.negotiation.NegotiationEntries;
import onsite.app.career.negotiation.NegotiationEvent;
import onsite.app.exercises.coding.Judgements;
import onsite.app.platform.answers.StoryEntries;
import onsite.app.platform.lifecycle.SessionEventLog;
import onsite.app.platform.practice.JudgedSubmissionQueries;
import onsite.app.platform.rounds.ImportedRoundValidator;
import onsite.app.platform.rounds.MockEvent;
import onsite.app.platform.rounds.MockEventLog;
import onsite.app.platform.schedule.StoredInterviewTarget;
import onsite.app.platform.store.export.ExportArchive;
import onsite.career.story.Story;
import onsite.exercise.Language;
import onsite.exercise.Slug;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;
import org.junit.jupiter.api.io.TempDir;

/// What a person did, on every database that Onsite supports.
public class JournalTest {
    private static final Slug TWO_SUM = new Slug("two-sum");

    @TempDir
    private Path folder;

    public static String exported(Store store, Journal journal) throws IOException {
        var out = new ByteArrayOutputStream();
        new ExportArchive(store, journal, ImportedRoundValidator::check).write(out, NOON);
        return out.toString(StandardCharsets.UTF_8);
    }

    public static Map<String, Integer> imported(Store store, Journal journal, String text) throws IOException {
        return new ExportArchive(store, journal, ImportedRoundValidator::check)
                .read(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)), "backup.json")
                .added();
    }

    @OnBothDatabases
    void peopleSeeOnlyWhatTheyDidThemselves(Databases database) throws Exception {
        try (Store store = database.open(folder, "store")) {
            Journal ada = store.journal(store.person("ada", NOON));
            Journal bob = store.journal(store.person("bob", NOON));
            String nothing = exported(store, bob);
            fill(store, ada, new Random(1));

            assertThat(exported(store, bob)).isEqualTo(nothing);
            assertThat(exported(store, ada)).contains("Deadlock", "I slept well", "first try");
            assertThat(bob.history().newest(Optional.empty(), Optional.empty(), 9))
                    .isEmpty();
            assertThat(bob.drafts().find(EDITOR)).isEmpty();
            assertThat(new JudgedSubmissionQueries(bob).unrated(0).exercises()).isEmpty();
            assertThat(store.person("ada", NOON)).isEqualTo(ada.person());

            bob.entries(StoryEntries.KIND).put("a", story("Mine"), NOON);
            bob.drafts().save(EDITOR, Draft.Text.of("mine"), Draft.Origin.UNKNOWN, 0, List.of(), NOON);
            assertThat(ada.entries(StoryEntries.KIND).find("a").orElseThrow().body())
                    .isEqualTo(story("Deadlock"));
            assertThat(ada.drafts().find(EDITOR).orElseThrow().text().source()).isEqualTo("class");
        }
    }

    @OnBothDatabases
    void anExportOfOneDatabaseCanBeImportedIntoAnother(Databases database) throws Exception {
        try (Store full = Databases.SQLITE.open(folder, "full");
                Store other = database.open(folder, "other")) {
            fill(full, full.journal(), new Random(1));
            String export = exported(full, full.journal());

            assertThat(imported(other, other.journal(), export))
                    .containsEntry("submissions", 1)
                    .containsEntry("story", 1)
                    .containsEntry("card", 1);

            assertThat(exported(other, other.journal())).isEqualTo(export);
            assertThat(imported(other, other.journal(), export)).isEmpty();
        }
    }

    @OnBothDatabases
    void anImportAddsNoVerdictToSomebodyElsesSubmission(Databases database) throws Exception {
        try (Store other = Databases.SQLITE.open(folder, "other");
                Store store = database.open(folder, "store")) {
            SubmissionId id = fill(other, other.journal(), new Random(1));
            Submission adas = Submission.of(TWO_SUM, Language.JAVA, "class Solution {}");
            store.submissions().accept(store.person("ada", NOON), id, adas, new TestScope.All(), NOON);

            Journal bob = store.journal(store.person("bob", NOON));
            assertThatThrownBy(() -> imported(store, bob, exported(other, other.journal())))
                    .hasMessageContaining("belong to another account");
            assertThat(store.submissions().owed()).containsExactly(id);
        }
    }

    @OnBothDatabases
    void theNewestEntryCountsThoughTheClockWasSetBack(Databases database) {
        try (Store store = database.open(folder, "store")) {
            JournalEntries<StoredInterviewTarget> targets = store.journal().entries(StoredInterviewTarget.KIND);
            assertThat(targets.only()).isEmpty();
            targets.put(target(180, NOON), Instant.parse("2199-12-31T23:59:59.999Z"));
            targets.put(target(60, NOON), NOON);

            assertThat(targets.only()).contains(target(60, NOON));
        }
    }

    @OnBothDatabases
    void whatWasRemovedCanBeRestored(Databases database) {
        try (Store store = database.open(folder, "store")) {
            JournalEntries<Story> stories = store.journal().entries(StoryEntries.KIND);
            stories.put("a", story("A"), NOON);
            stories.put("b", story("B"), NOON.plusSeconds(1));

            stories.remove("a", NOON.plusSeconds(2));
            stories.remove("a", NOON.plusSeconds(3));
            stories.remove("nothing", NOON);
            assertThat(stories.current()).extracting(JournalEntry::id).containsExactly("b");
            assertThat(stories.find("a").orElseThrow().body()).isEqualTo(story("A"));

            stories.restore("a", NOON.plusSeconds(4));
            assertThat(stories.current()).extracting(JournalEntry::id).containsExactly("a", "b");
        }
    }

    @OnBothDatabases
    void twoComputersThatExchangeExportsAgree(Databases database) throws Exception {
        try (Store here = database.open(folder, "here");
                Store there = database.open(folder, "there")) {
            here.journal().entries(StoryEntries.KIND).put("a", story("First"), NOON);
            imported(there, there.journal(), exported(here, here.journal()));
            there.journal().entries(StoryEntries.KIND).put("a", story("Second"), NOON.plusSeconds(1));
            here.journal().entries(StoryEntries.KIND).put("a", story("Third"), NOON.plusSeconds(2));

            imported(there, there.journal(), exported(here, here.journal()));
            imported(here, here.journal(), exported(there, there.journal()));

            for (Store store : List.of(here, there)) {
                assertThat(store.journal().entries(StoryEntries.KIND).current())
                        .extracting(entry -> entry.body().title())
                        .containsExactly("Third");
            }
        }
    }

    @OnBothDatabases
    void aTalkWithADamagedIdIsSkipped(Databases database) {
        try (Store store = database.open(folder, "store")) {
            SubmissionId id = fill(store, store.journal(), new Random(1));
            store.journal()
                    .entries(NegotiationEntries.KIND)
                    .append("?", new NegotiationEvent.Begin("7", Map.of()), NOON);

            assertThat(new SessionEventLog<>(store.journal(), NegotiationEntries.KIND).latest(9))
                    .extracting(SessionEventLog.StoredSession::id)
                    .containsExactly(id);
        }
    }

    @OnBothDatabases
    void manyWritersOnVirtualThreadsAllGetThrough(Databases database) throws Exception {
        try (Store store = database.open(folder, "store");
                var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            SessionId session = SessionId.next(new Random(1));
            var notes = new MockEvent.Notes(0, "ü");
            List<Callable<Integer>> writers = IntStream.range(0, 100)
                    .<Callable<Integer>>mapToObj(
                            _ -> () -> new MockEventLog(store.journal()).append(session, notes, NOON))
                    .toList();
            Set<Integer> places = new TreeSet<>();
            for (var written : threads.invokeAll(writers)) {
                places.add(written.get());
            }
            assertThat(places).hasSize(100);
            assertThat(new MockEventLog(store.journal()).of(session)).hasSize(100);
        }
    }

    @OnBothDatabases
    void aSubmissionIsJudgedInTwoSteps(Databases database) {
        try (Store store = database.open(folder, "store")) {
            SubmissionId id = SubmissionId.next(NOON, new Random(1));
            Submission submission = Submission.of(TWO_SUM, Language.JAVA, "class Solution {}");
            store.submissions().accept(PersonId.LOCAL, id, submission, new TestScope.All(), NOON);
            assertThat(store.submissions().owed()).containsExactly(id);

            store.submissions().announced(id, Judgements.wrong(), NOON);
            assertThat(store.submissions().unexplained()).containsExactly(id);
            assertThat(new JudgedSubmissionQueries(store.journal()).unrated(0).exercises())
                    .hasSize(1);
            store.submissions().judged(id, Judgements.wrong(), NOON);

            assertThat(store.submissions().owed()).isEmpty();
            assertThat(store.submissions().unexplained()).isEmpty();
            assertThat(new JudgedSubmissionQueries(store.journal()).unrated(0).exercises())
                    .hasSize(1);
            assertThat(store.journal().history().standings()).hasSize(1);
        }
    }
}
