package onsite.app.study.progress;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.platform.practice.PracticeHistory;
import onsite.app.platform.practice.PracticeSnapshot;
import onsite.app.platform.rounds.FirstSight;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.schedule.StoredInterviewTarget;
import onsite.app.platform.store.JournalEntries;
import onsite.catalog.guide.Roadmap;
import onsite.catalog.snapshot.LoadedContent;
import onsite.coach.loop.InterviewSkillArea;
import onsite.coach.loop.RoundKind;
import onsite.coach.mastery.TopicMastery;
import onsite.coach.memory.StudyDay;
import onsite.coach.readiness.MockResult;
import onsite.coach.readiness.RoundReadiness;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.Language;
import onsite.exercise.interview.LoopPhase;
import onsite.exercise.interview.Round;
import onsite.exercise.interview.RoundType;

/// Collects the evidence for each kind of round in the candidate's interviews.
public record InterviewLoopReadiness(
        JournalEntries<StoredInterviewTarget> targets,
        PracticeHistory history,
        FirstSight firstSight,
        LoadedContent content,
        Clock clock) {
    /// A card takes two minutes where an exercise takes twenty or more.
    private static final double BRIEF_WEIGHT = 0.2;

    /// The rounds of the interviews ahead; a typical onsite if there's none.
    public List<Round> loop() {
        List<Round> ahead = history.schedule().rounds();
        return ahead.isEmpty() ? Round.typical(LoopPhase.ONSITE) : ahead;
    }

    /// For each kind of round in the loop.
    public List<RoundReadiness> rounds(PracticeSnapshot remembered) {
        return rounds(remembered, results(clock.instant()));
    }

    List<RoundReadiness> rounds(PracticeSnapshot remembered, List<MockResult> results) {
        var names = new RoundNames(loop());
        Set<RoundKind> mocked = mocked(clock.instant());
        var unseen = new UnseenExercises(
                history.exercises().withoutOwnCards(),
                languages(),
                remembered,
                history.rounds().asked());
        return names.kinds().stream()
                .map(kind -> RoundReadiness.of(
                        kind,
                        names.of(kind),
                        results,
                        mocked.contains(kind) || !practice(kind, remembered).isEmpty(),
                        unseen.count(kind.type())))
                .toList();
    }

    /// One line for each kind among the rounds, such as `Coding: on track, passed 5 of 6 mock rounds`. It rests on
    /// the mock rounds up to the end of that study day, with the feedback that they have now.
    public List<String> forecast(List<Round> rounds, LocalDate day) {
        Instant end = StudyDay.start(day.plusDays(1), history.zone()).minusMillis(1);
        Instant until = Collections.min(List.of(end, clock.instant()));
        var names = new RoundNames(rounds);
        List<MockResult> results = results(until);
        Set<RoundKind> mocked = mocked(until);
        return names.kinds().stream()
                .map(kind -> RoundReadiness.of(kind, names.of(kind), results, mocked.contains(kind), Integer.MAX_VALUE))
                .map(RoundReadiness::forecast)
                .toList();
    }

    List<FinishedExercises> practice(RoundKind kind, PracticeSnapshot remembered) {
        return FinishedExercises.of(history.exercises().types(), remembered, kind::isPracticedBy);
    }

    private Set<Language> languages() {
        return targets.only()
                .<Set<Language>>map(StoredInterviewTarget::languages)
                .orElse(Set.of());
    }

    /// The kinds of all mock rounds until then, whether or not they count.
    private Set<RoundKind> mocked(Instant until) {
        return begun(until).map(InterviewLoopReadiness::kind).collect(Collectors.toSet());
    }

    private Stream<RoundState> begun(Instant until) {
        return Stream.concat(history.rounds().all().stream(), history.rounds().abandoned(clock.instant()).stream())
                .filter(round -> !round.startedAt().isAfter(until));
    }

    private static RoundKind kind(RoundState round) {
        return round.plan().isAssessment()
                ? RoundKind.ASSESSMENT
                : RoundKind.of(round.plan().type());
    }

    /// Newest first.
    List<MockResult> results(Instant until) {
        Instant since = until.minus(Duration.ofDays(RoundReadiness.DAYS_MAX));
        return begun(until)
                .filter(round -> round.startedAt().isAfter(since))
                .sorted(Comparator.comparing(RoundState::startedAt).reversed())
                .flatMap(round -> outcome(round, until).map(outcome -> result(round, outcome)).stream())
                .toList();
    }

    /// A round that ended on a later day was still unfinished.
    private Optional<MockResult.Outcome> outcome(RoundState round, Instant until) {
        boolean endedLater = round.endedAt()
                .filter(end -> history.dayOf(end).isAfter(history.dayOf(until)))
                .isPresent();
        return firstSight.of(round).outcome().map(outcome -> endedLater ? MockResult.Outcome.UNFINISHED : outcome);
    }

    private MockResult result(RoundState round, MockResult.Outcome outcome) {
        Set<String> topics = round.mainItems().stream()
                .flatMap(item -> history.exercises().find(item.exercise()).stream())
                .map(this::topic)
                .collect(Collectors.toSet());
        return new MockResult(kind(round), outcome, topics, history.dayOf(round.startedAt()));
    }

    /// A problem's topic is the one on the Topics tab.
    private String topic(ExerciseInfo exercise) {
        return content.catalog().guide().roadmap().stream()
                .flatMap(roadmap -> roadmap.topics().stream())
                .filter(topic -> exercise.id().is(ExerciseId.PROBLEM)
                        && topic.problems().contains(exercise.id().slug()))
                .map(Roadmap.Topic::id)
                .findFirst()
                .orElse(exercise.group());
    }

    /// The average mastery of the topics that prepare for a round; empty if there are none. No page shows it, but
    /// each exported round has it.
    public OptionalDouble foreseen(RoundType type) {
        Set<Language> languages = languages();
        Map<String, TopicMastery> mastery = history.mastery(history.withoutSelfGrades(history.now()), clock.instant());
        List<ExerciseInfo> exercises = history.exercises()
                .ours()
                .filter(exercise -> !exercise.topics().isEmpty())
                .filter(exercise -> exercise.language().map(languages::contains).orElse(true))
                .filter(exercise -> exercise.rounds().stream()
                        .map(InterviewSkillArea::of)
                        .anyMatch(InterviewSkillArea.of(type)::equals))
                .toList();
        double sum = 0;
        double weights = 0;
        for (ExerciseInfo exercise : exercises) {
            double weight = exercise.isBrief() ? BRIEF_WEIGHT : 1;
            sum += weight
                    * Objects.requireNonNull(mastery.get(exercise.topics().getFirst()))
                            .value();
            weights += weight;
        }
        return exercises.isEmpty() ? OptionalDouble.empty() : OptionalDouble.of(sum / weights);
    }
}
