package onsite.app.platform.practice;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.Random;
import java.util.TreeSet;
import onsite.app.Debriefs;
import onsite.app.FeatureRegistry;
import onsite.app.TestContent;
import onsite.app.career.applications.ApplicationEntries;
import onsite.app.exercises.coding.Judgements;
import onsite.app.platform.context.Feature;
import onsite.app.platform.registry.CustomExercise;
import onsite.app.platform.registry.HintLog;
import onsite.app.platform.registry.PracticeEntry;
import onsite.app.platform.registry.PracticeEntryLog;
import onsite.app.platform.rounds.MockEvent;
import onsite.app.platform.rounds.MockEventLog;
import onsite.app.platform.rounds.MockRoundHistory;
import onsite.app.platform.rounds.RoundPlan;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.schedule.ApplicationStore;
import onsite.app.platform.schedule.StoredInterviewTarget;
import onsite.app.platform.store.Draft;
import onsite.app.platform.store.DraftKey;
import onsite.app.platform.store.JournalEntryKind.Text;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.store.SessionId;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.SubmissionId;
import onsite.career.application.Application;
import onsite.catalog.snapshot.LoadedContent;
import onsite.coach.memory.Rating;
import onsite.coach.memory.ReviewScheduler;
import onsite.coach.memory.SchedulerSettings;
import onsite.exercise.Difficulty;
import onsite.exercise.ExerciseId;
import onsite.exercise.Language;
import onsite.exercise.Slug;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;
import onsite.exercise.interview.Grade;
import onsite.exercise.interview.Level;
import onsite.exercise.interview.RoundType;

/// A candidate who does anything that Onsite stores, in random order.
final class RandomPractice {
    private static final LoadedContent ALL = TestContent.all();
    private static final List<Slug> SLUGS = List.of(new Slug("two-sum"), new Slug("subsets"));

    private final Store store;
    private final Random random;
    private final PracticeHistory history;
    private final List<SubmissionId> submissions = new ArrayList<>();
    private final List<SessionId> rounds = new ArrayList<>();
    private Instant now = Instant.parse("2026-11-01T07:00:00Z");

    RandomPractice(Store store, long seed) {
        this.store = store;
        this.random = new Random(seed);
        this.history = history(store);
    }

    static PracticeHistory history(Store store) {
        return new PracticeHistory(
                store.journal(),
                new MockRoundHistory(new MockEventLog(store.journal())),
                Feature.exercises(FeatureRegistry.ALL, ALL, store.journal()),
                ALL.interview(),
                new ReviewScheduler(SchedulerSettings.DEFAULT),
                ZoneOffset.UTC,
                () -> Instant.parse("2100-01-01T00:00:00Z"));
    }

    PracticeSnapshot remembered() {
        return history.now();
    }

    void go(int steps) {
        for (int i = 0; i < steps; i++) {
            now = now.plusMillis(random.nextInt(20_000_000));
            if (random.nextInt(3) == 0) {
                note();
            } else {
                practice();
            }
            if (random.nextInt(5) == 0) {
                remembered();
            }
        }
    }

    /// Goes on with what came from another machine, too.
    void meet(RandomPractice other) {
        submissions.addAll(other.submissions);
        rounds.addAll(other.rounds);
    }

    private void practice() {
        Slug slug = any(SLUGS);
        Rating rating = any(List.of(Rating.values()));
        ExerciseId question = ExerciseId.question(slug);
        PracticeEntryLog done = new PracticeEntryLog(store.journal());
        switch (random.nextInt(10)) {
            case 0, 1 -> done.add(PracticeEntry.rated(ExerciseId.card(slug), rating, Duration.ofSeconds(9), now));
            case 2 -> done.lastCard().ifPresent(last -> done.takeBack(last, now));
            case 3 -> done.add(PracticeEntry.rated(question, rating, Duration.ofMinutes(25), now));
            case 4 -> done.lastRated(question).ifPresent(last -> done.takeBack(last, now));
            case 5 -> new HintLog(store.journal()).record(slug, HintLog.Help.HINT, random.nextInt(5), now);
            case 6 -> {
                if (!submissions.isEmpty()) {
                    done.correct(any(submissions), rating, now);
                }
            }
            case 7 -> mock(slug);
            default -> submit(slug);
        }
    }

    private void submit(Slug slug) {
        SubmissionId id = SubmissionId.next(now, random);
        submissions.add(id);
        store.submissions()
                .accept(
                        PersonId.LOCAL,
                        id,
                        Submission.of(slug, Language.JAVA, "class Solution {}"),
                        random.nextInt(4) == 0 ? new TestScope.Samples() : new TestScope.All(),
                        now);
        store.submissions().judged(id, random.nextBoolean() ? Judgements.accepted() : Judgements.wrong(), now);
    }

    /// Asks a question in a new round, or grades an earlier one.
    private void mock(Slug question) {
        if (!rounds.isEmpty() && random.nextBoolean()) {
            SessionId graded = any(rounds);
            Debriefs.byFriend(store.journal(), graded, Grade.YES, "", now);
            history.rateRound(RoundState.subject(graded.text()));
            return;
        }
        SessionId id = SessionId.next(random);
        rounds.add(id);
        var plan = new RoundPlan(
                Optional.empty(),
                1,
                RoundType.DESIGN,
                "Design",
                45,
                List.of(new RoundPlan.Item(RoundType.DESIGN, ExerciseId.question(question), 45)),
                OptionalDouble.empty());
        new MockEventLog(store.journal()).append(id, plan, now);
        new MockEventLog(store.journal()).append(id, new MockEvent.Ended(OptionalInt.empty()), now.plusSeconds(1_800));
    }

    private void note() {
        SubmissionId id = SubmissionId.next(now, random);
        String name = "x" + random.nextInt(5);
        switch (random.nextInt(7)) {
            case 0 -> store.journal().entries(StoredInterviewTarget.KIND).put(target(1 + random.nextInt(600)), now);
            case 1 ->
                store.journal()
                        .entries(CustomExercise.KIND)
                        .put(name, new CustomExercise(name, name, "", "", Difficulty.EASY, 25, now), now);
            case 2 -> store.journal().entries(CustomExercise.KIND).remove(name, now);
            case 3 -> store.journal().entries(ApplicationEntries.WIN).put(id.text(), new Text(name), now);
            case 4 -> new ApplicationStore(store.journal()).add(id, Application.to(name, ""), Optional.empty(), now);
            default -> type(name);
        }
    }

    private StoredInterviewTarget target(int minutes) {
        return new StoredInterviewTarget(
                Optional.empty(),
                Level.SENIOR,
                LocalDate.of(2027, 5, 25),
                minutes,
                new TreeSet<>(),
                new TreeSet<>(),
                new TreeSet<>(),
                new TreeSet<>(),
                LocalDate.of(2026, 11, 1),
                now,
                Optional.empty(),
                Optional.empty(),
                List.of(),
                Optional.empty());
    }

    /// Types one of a few texts, so that drafts often return to an earlier one.
    private void type(String text) {
        var editor = new DraftKey.OfProblem(any(SLUGS), Language.JAVA);
        long version = store.journal().drafts().find(editor).map(Draft::version).orElse(0L);
        store.journal()
                .drafts()
                .save(
                        editor,
                        Draft.Text.of(text.equals("x0") ? "" : text),
                        Draft.Origin.UNKNOWN,
                        random.nextBoolean() ? version : 0,
                        List.of(),
                        now);
    }

    private <T> T any(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }
}
