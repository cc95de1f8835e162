package onsite.app.platform.practice;

import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.platform.cards.CardCounts;
import onsite.app.platform.problemlists.ProblemList;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.registry.LessonEntries;
import onsite.app.platform.registry.PracticeEntry;
import onsite.app.platform.registry.PracticeEntryLog;
import onsite.app.platform.rounds.DebriefStore;
import onsite.app.platform.rounds.MockRoundHistory;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.schedule.CompanyProfiles;
import onsite.app.platform.schedule.InterviewSchedule;
import onsite.app.platform.schedule.StoredInterviewTarget;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.JournalEntry;
import onsite.app.platform.store.JournalEntryKind;
import onsite.app.platform.store.SingleEntryCache;
import onsite.app.platform.store.StoreException;
import onsite.catalog.Decks;
import onsite.catalog.interview.InterviewContent;
import onsite.coach.evidence.HelpUsed;
import onsite.coach.loop.InterviewSkillArea;
import onsite.coach.mastery.MasteryEstimator;
import onsite.coach.mastery.PracticedExercise;
import onsite.coach.mastery.TopicMastery;
import onsite.coach.memory.ReviewScheduler;
import onsite.coach.memory.StudyDay;
import onsite.coach.plan.StudyHistory;
import onsite.coach.plan.StudyHistory.Past;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.interview.Company;
import onsite.exercise.interview.RoundType;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One user's practice history, and the planner's input derived from it.
///
/// Thread-safe.
public final class PracticeHistory {
    private static final Logger log = LoggerFactory.getLogger(PracticeHistory.class);

    private final Journal journal;
    private final SubmissionRater ratings;
    private final MockRoundHistory rounds;
    private final PracticeSnapshotCache memories;
    private final ReviewQueueCache reviewQueues;
    private final ExerciseRegistry exercises;
    private final InterviewSchedule schedule;
    private final ReviewScheduler scheduler;
    private final ZoneId zone;
    private final InstantSource clock;
    private final SingleEntryCache<PracticeSnapshot> withLessons = new SingleEntryCache<>();

    private List<Long> judgements = List.of();
    private long zoneNotedFor;
    private List<RoundState> seen = List.of();

    /// @param rounds past mock rounds, whose questions count as practice too
    /// @param zone the candidate's current time zone
    public PracticeHistory(
            Journal journal,
            MockRoundHistory rounds,
            ExerciseRegistry exercises,
            InterviewContent interviews,
            ReviewScheduler scheduler,
            ZoneId zone,
            InstantSource clock) {
        this.journal = journal;
        this.ratings = new SubmissionRater(journal, id -> exercises.find(id).map(ExerciseInfo::expected), zone);
        this.rounds = rounds;
        this.exercises = exercises;
        this.memories = new PracticeSnapshotCache(
                new PracticeEntryLog(journal),
                this::discipline,
                scheduler,
                () -> journal.zones().itinerary(zone),
                clock);
        this.reviewQueues = new ReviewQueueCache(zone);
        this.schedule = new InterviewSchedule(new CompanyProfiles(interviews, journal, exercises), zone, clock);
        this.scheduler = scheduler;
        this.zone = zone;
        this.clock = clock;
    }

    public ReviewScheduler scheduler() {
        return scheduler;
    }

    public ExerciseRegistry exercises() {
        return exercises;
    }

    /// What the candidate is preparing for, starting with the next interview.
    public Optional<StoredInterviewTarget> target() {
        return schedule.target();
    }

    public InterviewSchedule schedule() {
        return schedule;
    }

    public ReviewDates reviewDates() {
        return new ReviewDates(target(), zone, clock.instant());
    }

    /// Mock rounds that are over.
    public MockRoundHistory rounds() {
        return rounds;
    }

    ReviewQueueCache reviewQueues() {
        return reviewQueues;
    }

    /// @param decks from [CustomCardDeck#with]
    public CardCounts cardCounts(PracticeSnapshot remembered, Decks decks) {
        return reviewQueues.counts(remembered, decks);
    }

    public ZoneId zone() {
        return zone;
    }

    /// The [StudyDay] of a past instant, in the candidate's time zone at the time.
    public LocalDate dayOf(Instant at) {
        return journal.zones().itinerary(zone).dayOf(at);
    }

    /// A version number that increases with everything the user does, except for drafts and unrated submissions.
    public long newest() {
        return journal.newest();
    }

    /// Precomputes the first [#now], in two parallel parts.
    public CompletableFuture<Void> readAhead(Executor threads) {
        return CompletableFuture.allOf(
                CompletableFuture.runAsync(memories::now, threads),
                CompletableFuture.supplyAsync(
                                () -> exercises.all(ExerciseId.OWN).toList(), threads)
                        .thenRun(this::rate));
    }

    public PracticeSnapshot now() {
        try {
            rate();
        } catch (StoreException e) { // the next call tries again
            log.warn("new verdicts don't count yet: {}", e.getMessage());
        }
        PracticeSnapshot practiced = memories.now();
        var lessons = journal.entries(LessonEntries.KIND).current();
        return withLessons.get(
                List.of(SingleEntryCache.identity(practiced), lessons),
                () -> practiced.withLessons(lessonDays(lessons)));
    }

    private List<LocalDate> lessonDays(List<JournalEntry<JournalEntryKind.Text>> lessons) {
        return lessons.stream()
                .filter(entry -> entry.body().text().equals(LessonProgress.COUNTED))
                .map(entry -> dayOf(entry.addedAt()))
                .toList();
    }

    /// Rates all of an exercise's submissions again, after a test was disputed.
    public synchronized void rateAgain(ExerciseId exercise) {
        ratings.rate(exercise, true);
    }

    /// Records practice entries for new verdicts and finished rounds, and the current time zone.
    private synchronized void rate() {
        // After an erasure, new verdicts can bring the count back to an earlier value.
        List<Long> judged = List.of(journal.erasures().newest(), new JudgedSubmissionQueries(journal).judgements());
        if (!judged.equals(judgements)) {
            ratings.rate();
            judgements = judged;
        }
        List<RoundState> past = rounds.all();
        if (!past.equals(seen)) {
            new PracticeEntryLog(journal)
                    .addUnknown(past.stream().flatMap(this::done).toList());
            seen = past;
        }
        long practiced = new PracticeEntryLog(journal).newest();
        if (practiced != zoneNotedFor) {
            zoneNotedFor = practiced;
            journal.zones().note(zone, clock.instant());
        }
    }

    /// Schedules the review of a round's exercises by the grade that a friend just gave it.
    public void rateRound(String subject) {
        new PracticeEntryLog(journal)
                .add(rounds.all().stream()
                        .filter(round -> round.subject().equals(subject))
                        .flatMap(this::done)
                        .toList());
    }

    private Stream<PracticeEntry> done(RoundState round) {
        return round.done(new DebriefStore(journal).friendsGrade(round.subject())).stream();
    }

    /// Looks up an exercise's state, ignoring other sites, and the mock rounds that no friend graded.
    public Function<ExerciseId, Optional<ExerciseReviewState>> withoutSelfGrades(PracticeSnapshot remembered) {
        Map<ExerciseId, Set<String>> graded = rounds.all().stream()
                .filter(round -> !new DebriefStore(journal).isGradedByFriend(round.subject()))
                .flatMap(round -> round.done(Optional.empty()).stream())
                .collect(Collectors.groupingBy(
                        PracticeEntry::exercise, Collectors.mapping(PracticeEntry::cause, Collectors.toSet())));
        return id -> {
            Set<String> causes = graded.get(id);
            return (causes == null ? remembered.of(id) : memories.without(id, causes))
                    .filter(known -> !known.last().wasImported());
        };
    }

    private InterviewSkillArea discipline(ExerciseId id) {
        return exercises.find(id).map(InterviewSkillArea::of).orElse(InterviewSkillArea.CODING);
    }

    /// The planner's input, without the finished exercises that it won't ask about.
    ///
    /// @param startedOn the first day of the plan
    public StudyHistory history(Collection<ExerciseId> planned, LocalDate startedOn, Instant now) {
        PracticeSnapshot remembered = now();
        Map<ExerciseId, Past> past = new HashMap<>();
        planned.forEach(id -> remembered.of(id).ifPresent(known -> past.put(id, past(known))));
        remembered
                .failed()
                .forEach((id, day) ->
                        past.merge(id, new Past(day, 0, true), (before, _) -> new Past(day, before.times(), true)));
        unsolvedInRounds(remembered).forEach((id, day) -> past.putIfAbsent(id, new Past(day, 0, true)));
        past.replaceAll((id, last) -> remembered.imported().containsKey(id) ? last.elsewhere() : last);
        Map<LocalDate, Integer> minutes = remembered.days().entrySet().stream()
                .filter(entry -> entry.getValue().isActive())
                .collect(Collectors.toMap(Map.Entry::getKey, e -> e.getValue().minutesInAll()));
        Map<String, Double> mastery = coverage(remembered);
        mastery(id -> remembered.of(id).filter(known -> !known.last().wasImported()), now)
                .forEach((topic, own) -> {
                    if (own.practiced() > 0) {
                        mastery.put(topic, own.value());
                    }
                });
        return new StudyHistory(startedOn, past, minutes, mastery);
    }

    /// The coding problems that a finished mock round got to, and that the candidate has never solved, with the day of
    /// that round.
    public Map<ExerciseId, LocalDate> unsolvedInRounds(PracticeSnapshot remembered) {
        Map<ExerciseId, LocalDate> unsolved = new HashMap<>();
        for (RoundState round : rounds.all()) {
            round.mainItems().stream()
                    .filter(item -> round.ended() && item.isProblem() && item.index() <= round.item())
                    .filter(item -> item.plan().type() == RoundType.CODING && !remembered.isDone(item.exercise()))
                    .forEach(item -> unsolved.put(item.exercise(), dayOf(round.startedAt())));
        }
        return unsolved;
    }

    /// Stands in for the mastery of topics that were only practiced on other sites, so that gaps come first. It
    /// rises from the planner's 0.5 for an unknown topic with the share of its problems that were solved.
    private Map<String, Double> coverage(PracticeSnapshot remembered) {
        Map<String, Double> shares = exercises
                .all(ExerciseId.PROBLEM)
                .flatMap(problem -> problem.topics().stream().map(topic -> Map.entry(topic, problem.id())))
                .collect(Collectors.groupingBy(
                        Map.Entry::getKey,
                        HashMap::new,
                        Collectors.averagingDouble(
                                each -> remembered.imported().containsKey(each.getValue()) ? 1 : 0.5)));
        shares.values().removeIf(share -> share <= 0.5);
        return shares;
    }

    private Past past(ExerciseReviewState known) {
        return new Past(
                known.day(),
                known.times(),
                !known.rating().recalled() && !known.exercise().is(ExerciseId.CARD),
                false,
                known.help() != HelpUsed.NONE,
                Optional.of(StudyDay.of(known.dueAt(zone), zone)));
    }

    /// Mastery by topic, including roadmap topics, from all practiced exercises that still exist.
    ///
    /// @param counted looks up the state to use for an exercise
    public SortedMap<String, TopicMastery> mastery(
            Function<ExerciseId, Optional<ExerciseReviewState>> counted, Instant now) {
        List<PracticedExercise> practiced = new ArrayList<>();
        ExerciseRegistry withTopics = exercises.withoutOwnCards();
        Set<String> topics = withTopics
                .ours()
                .flatMap(exercise -> exercise.topics().stream())
                .collect(Collectors.toSet());
        withTopics
                .all()
                .forEach(exercise -> counted.apply(exercise.id())
                        .map(known -> new PracticedExercise(exercise, known.memory(), known.rating()))
                        .ifPresent(practiced::add));
        return MasteryEstimator.of(practiced, topics, scheduler, now);
    }

    /// The person's own lists, their starred problems, and the list of each company that has reports.
    public List<ProblemList> lists() {
        Stream<ProblemList> companies = schedule.profiles().content().companies().values().stream()
                .filter(company -> company.reported().isPresent())
                .map(company -> schedule.company(company.slug()).orElse(company))
                .flatMap(company -> list(company).stream());
        return Stream.concat(ProblemList.personal(journal).stream(), companies).toList();
    }

    /// The problems of a company; empty if it has neither reports nor an attached list.
    public Optional<ProblemList> list(Company company) {
        return ProblemList.of(company, journal);
    }
}
