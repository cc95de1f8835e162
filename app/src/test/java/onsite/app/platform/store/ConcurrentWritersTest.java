package onsite.app.platform.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import onsite.app.career.applications.ApplicationEntries;
import onsite.app.exercises.coding.Judgements;
import onsite.app.group.people.AuthToken;
import onsite.app.group.people.AuthTokenStore;
import onsite.app.group.people.MemberStore;
import onsite.app.interview.friend.CollaborativeText;
import onsite.app.interview.friend.RoundInviteLinkStore;
import onsite.app.platform.practice.JudgedSubmissionQueries;
import onsite.app.platform.store.JournalEntryKind.Text;
import onsite.app.platform.store.database.PostgreSqlBackend;
import onsite.app.platform.submissions.JudgeJobQueue;
import onsite.app.platform.web.Role;
import onsite.exercise.Language;
import onsite.exercise.Slug;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Two servers write to one PostgreSQL database.
@Timeout(120)
@Tag("slow")
class ConcurrentWritersTest {
    private static final Instant NOW = Instant.parse("2026-12-01T12:00:00Z");
    private static final Submission CODE = Submission.of(new Slug("two-sum"), Language.JAVA, "class");

    private final String url = Databases.newPostgreSql();
    private final Store first = Store.open(url);
    private final Store second = Store.open(url);
    private final PersonId ada = member("Ada");
    private final PersonId bob = member("Bob");
    private final Random ids = new Random(1);
    private final ExecutorService threads = Executors.newCachedThreadPool();

    @AfterEach
    void close() {
        threads.close();
        first.close();
        second.close();
    }

    private PersonId member(String name) {
        return new MemberStore(first).add(name, Role.MEMBER, NOW).person();
    }

    private CompletableFuture<Void> start(Runnable work) {
        return CompletableFuture.runAsync(work, threads);
    }

    /// Runs a transaction on the first server that may stay open for as long as a slow machine needs.
    private <T> T holding(WriteScope scope, Supplier<T> work) {
        return first.write(scope, handle -> {
            handle.execute("set local idle_in_transaction_session_timeout = 0");
            return work.get();
        });
    }

    /// Waits until the database blocks this many writers, and fails if the work ends first.
    private void awaitBlocked(int writers, Future<?> work) {
        String query = "select count(*) from pg_locks join pg_database d on d.oid = database"
                + " where datname = current_database() and locktype = 'advisory' and not granted";
        while (first.number(query) < writers) {
            assertThat(work.isDone()).isFalse();
        }
    }

    private static JournalEntries<Text> wins(Store store, PersonId person) {
        return store.journal(person).entries(ApplicationEntries.WIN);
    }

    private static int counter(Store store, PersonId person) {
        return wins(store, person)
                .only()
                .map(count -> Integer.parseInt(count.text()))
                .orElse(0);
    }

    private static void increment(Store store, PersonId person) {
        store.inTransaction(
                person, () -> wins(store, person).put(new Text(String.valueOf(counter(store, person) + 1)), NOW));
    }

    private SubmissionId submit(Store store, PersonId person) {
        SubmissionId id = SubmissionId.next(NOW, ids);
        store.inTransaction(person, () -> {
            store.submissions().accept(person, id, CODE, new TestScope.All(), NOW);
            new JudgeJobQueue(store).add(id, CODE, "edition");
        });
        return id;
    }

    private static void judge(Store store, SubmissionId id) {
        new JudgeJobQueue(store).announce(id, Judgements.accepted(), NOW);
        new JudgeJobQueue(store).finish(id, Optional.of(Judgements.accepted()), NOW);
    }

    private void practice(Store store, PersonId person) {
        var _ = new AuthTokenStore(store).issue(AuthToken.Kind.BROWSER, person, "", NOW);
        increment(store, person);
        judge(store, submit(store, person));
        SessionId round = SessionId.next(ids);
        var links = new RoundInviteLinkStore(store);
        links.add(round, person, "Host", true, "{}", "java", NOW);
        links.seat(round, "Guest", "secret");
        new CollaborativeText(store, round, "java").startWith("class");
    }

    @Test
    void anOpenTransactionBlocksNoOtherMember() {
        var _ = holding(ada, () -> {
            increment(first, ada);
            SubmissionId open = submit(first, ada);
            start(() -> List.of(first, second).forEach(store -> practice(store, bob)))
                    .join();
            return open;
        });

        assertThat(counter(second, ada)).isEqualTo(1);
        assertThat(counter(second, bob)).isEqualTo(2);
    }

    @Test
    void aMembersWritesAreSerialAcrossServers() {
        holding(ada, () -> {
                    increment(first, ada);
                    CompletableFuture<Void> later = start(() -> increment(second, ada));
                    awaitBlocked(1, later);
                    return later;
                })
                .join();

        assertThat(counter(first, ada)).isEqualTo(2);
    }

    @Test
    void waitingWritersLeaveConnectionsToReaders() {
        List<PersonId> crowd = IntStream.range(0, 2 * PostgreSqlBackend.CONNECTIONS)
                .mapToObj(i -> member("Member " + i))
                .toList();

        holding(GroupScope.EVERYTHING, () -> {
                    List<CompletableFuture<Void>> writes = crowd.stream()
                            .map(person -> start(() -> increment(second, person)))
                            .toList();
                    awaitBlocked(PostgreSqlBackend.WRITERS_MAX, writes.getFirst());
                    assertThat(new MemberStore(second).find(ada)).isPresent();
                    return writes;
                })
                .forEach(CompletableFuture::join);

        assertThat(crowd).allMatch(person -> counter(first, person) == 1);
    }

    @Test
    void erasingAMemberWaitsForTheirWriteAndLeavesNothing() {
        holding(ada, () -> {
                    CompletableFuture<Void> erasing = start(() -> new MemberStore(second).remove(ada));
                    awaitBlocked(1, erasing);
                    increment(first, ada);
                    return erasing;
                })
                .join();

        assertThat(first.isEmpty()).isTrue();
    }

    @Test
    void aTransactionCannotTakeASecondLock() {
        assertThatThrownBy(() -> first.inTransaction(ada, () -> {
                    increment(first, ada);
                    increment(first, bob);
                }))
                .isInstanceOf(IllegalStateException.class);

        assertThat(first.isEmpty()).isTrue();
    }

    @Test
    void aSubmissionThatCommitsAfterSomebodysLaterOneStillGetsRated() {
        JudgedSubmissionQueries practice = new JudgedSubmissionQueries(second.journal(ada));
        long watermark = holding(ada, () -> {
            judge(first, submit(first, ada));
            judge(second, submit(second, bob));
            return practice.unrated(0).rated();
        });

        assertThat(practice.unrated(watermark).exercises()).containsExactly(CODE.exercise());
    }

    @Test
    void anImportSeesAnEntryThatCommitsAfterSomebodysLaterOne() {
        holding(ada, () -> {
                    wins(first, ada).put("same", new Text("first"), NOW);
                    increment(second, bob);
                    CompletableFuture<Void> importing =
                            start(() -> wins(second, ada).addMissing(Map.of("same", new Text("second")), NOW));
                    awaitBlocked(1, importing);
                    return importing;
                })
                .join();

        assertThat(wins(first, ada).all("same")).hasSize(1);
    }

    @Test
    void aBatchFindsItsOwnRowAmongOtherPeoples() {
        var row = new EntryRow(ApplicationEntries.WIN.word(), "", null, 1);

        long number = BatchWriter.write(first, ada, batch -> {
            batch.insert(row);
            increment(second, bob);
            return batch.numberOf(row);
        });

        assertThat(number).isEqualTo(wins(first, ada).newest());
    }

    @Test
    @Tag("long")
    void aBusyGroupLosesAndDuplicatesNothing() {
        List<PersonId> people = List.of(ada, bob, member("Cy"), member("Di"));
        int writers = 16;
        int rounds = 8;

        IntStream.range(0, writers)
                .mapToObj(seed -> start(() -> keepBusy(people, rounds, new Random(seed))))
                .toList()
                .forEach(CompletableFuture::join);

        for (PersonId person : people) {
            assertThat(counter(first, person)).isEqualTo(writers * rounds);
            assertThat(wins(first, person).count()).as("increments and imports").isEqualTo(writers * rounds + rounds);
        }
        assertThat(first.number("select count(*) from judgements where explained = 1"))
                .isEqualTo((long) people.size() * writers * rounds);
        assertThat(new JudgeJobQueue(first).all()).isEmpty();
        assertThat(new MemberStore(first).all()).hasSameSizeAs(people);
    }

    private void keepBusy(List<PersonId> people, int rounds, Random random) {
        List<PersonId> order = new ArrayList<>(people);
        for (int round = 0; round < rounds; round++) {
            Store store = random.nextBoolean() ? first : second;
            Collections.shuffle(order, random);
            for (PersonId person : order) {
                practice(store, person);
                var _ = wins(store, person).addMissing(Map.of("import " + round, new Text("once")), NOW);
            }
            new JudgeJobQueue(store).adopt("next");
            new MemberStore(store).remove(member("Visitor"));
        }
    }
}
