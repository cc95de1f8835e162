package onsite.app.study.progress;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.platform.practice.PracticeHistory;
import onsite.app.platform.practice.PracticeSnapshot;
import onsite.app.platform.rounds.FirstSight;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.store.JournalEntries;
import onsite.app.platform.store.StoredInterviewTarget;
import onsite.app.study.plan.StudyPlanService;
import onsite.catalog.guide.Roadmap;
import onsite.catalog.snapshot.LoadedContent;
import onsite.coach.loop.InterviewLoop;
import onsite.coach.loop.InterviewSkillArea;
import onsite.coach.mastery.TopicMastery;
import onsite.coach.readiness.MockResult;
import onsite.coach.readiness.RoundReadiness;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.Language;
import onsite.exercise.interview.RoundType;

/// Collects the evidence for each kind of round in the candidate's target loop.
public record InterviewLoopReadiness(
        JournalEntries<StoredInterviewTarget> targets,
        PracticeHistory history,
        FirstSight firstSight,
        LoadedContent content,
        Clock clock) {
    /// A card takes two minutes where an exercise takes twenty or more.
    private static final double BRIEF_WEIGHT = 0.2;

    /// The target's loop; a typical one if there's no target or no company.
    public InterviewLoop loop() {
        return targets.only()
                .map(target -> StudyPlanService.loop(target, content.interview()))
                .orElse(InterviewLoop.TYPICAL);
    }

    /// For each kind of round in the loop.
    public List<RoundReadiness> rounds(PracticeSnapshot remembered) {
        List<MockResult> results = results();
        Map<InterviewSkillArea, List<ExerciseInfo>> byArea = history.exercises()
                .cached(
                        "by skill area",
                        _ -> history.exercises().all().collect(Collectors.groupingBy(InterviewSkillArea::of)));
        Stream<InterviewSkillArea> practiced = loop().rounds().keySet().stream()
                .filter(area -> byArea.getOrDefault(area, List.of()).stream()
                        .anyMatch(exercise -> remembered.isDone(exercise.id())));
        Set<InterviewSkillArea> tried = Stream.concat(
                        practiced,
                        history.rounds().all().stream()
                                .map(round -> InterviewSkillArea.of(round.plan().type())))
                .collect(Collectors.toSet());
        return loop().rounds().keySet().stream()
                .sorted()
                .map(discipline -> RoundReadiness.of(discipline, results, tried.contains(discipline)))
                .toList();
    }

    /// Newest first.
    private List<MockResult> results() {
        Instant now = clock.instant();
        Instant since = now.minus(Duration.ofDays(RoundReadiness.DAYS_MAX));
        return Stream.concat(history.rounds().all().stream(), history.rounds().abandoned(now).stream())
                .filter(round -> round.startedAt().isAfter(since))
                .sorted(Comparator.comparing(RoundState::startedAt).reversed())
                .flatMap(round -> firstSight.of(round).outcome().map(outcome -> result(round, outcome)).stream())
                .toList();
    }

    private MockResult result(RoundState round, MockResult.Outcome outcome) {
        Set<String> topics = round.mainItems().stream()
                .flatMap(item -> history.exercises().find(item.exercise()).stream())
                .map(this::topic)
                .collect(Collectors.toSet());
        return new MockResult(
                InterviewSkillArea.of(round.plan().type()), outcome, topics, history.dayOf(round.startedAt()));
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

    /// The average mastery of the topics that prepare for a round; empty if there are none. No page shows it, but each
    /// exported round has it.
    public OptionalDouble foreseen(RoundType type) {
        Set<Language> languages = targets.only()
                .<Set<Language>>map(StoredInterviewTarget::languages)
                .orElse(Set.of());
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
