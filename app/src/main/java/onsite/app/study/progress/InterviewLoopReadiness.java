package onsite.app.study.progress;

import java.time.Clock;
import java.time.Instant;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import onsite.app.platform.practice.ExerciseReviewState;
import onsite.app.platform.practice.PracticeHistory;
import onsite.app.platform.practice.PracticeSnapshot;
import onsite.app.platform.rounds.MockRoundHistory;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.store.JournalEntries;
import onsite.app.platform.store.StoredInterviewTarget;
import onsite.app.study.plan.StudyPlanService;
import onsite.catalog.interview.InterviewContent;
import onsite.coach.loop.InterviewLoop;
import onsite.coach.loop.InterviewSkillArea;
import onsite.coach.mastery.TopicMastery;
import onsite.coach.readiness.MockResult;
import onsite.coach.readiness.ReadinessEstimator;
import onsite.coach.readiness.RoundReadiness;
import onsite.coach.readiness.TopicWeights;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.Language;
import onsite.exercise.interview.Grade;
import onsite.exercise.interview.RoundType;
import onsite.exercise.text.HumanFormat;

/// Estimates the candidate's readiness for each round of their target loop, from their practice and their mock rounds.
///
/// A round requires the topics of its problems, the themes of its questions, and the topics of the decks that prepare
/// for it.
///
/// @param votes looks up a mock round's hiring vote
public record InterviewLoopReadiness(
        JournalEntries<StoredInterviewTarget> targets,
        PracticeHistory history,
        MockRoundHistory rounds,
        Function<RoundState, Optional<Grade>> votes,
        InterviewContent interviews,
        Clock clock) {
    /// A card takes two minutes where an exercise takes twenty or more.
    private static final double BRIEF_WEIGHT = 0.2;

    private static final Set<String> ACRONYMS = Set.of("crdt", "mvcc", "slo");

    /// The target's loop; a typical one if there's no target or no company.
    public InterviewLoop loop() {
        return targets.only()
                .map(target -> StudyPlanService.loop(target, interviews))
                .orElse(InterviewLoop.TYPICAL);
    }

    /// For each kind of round in the loop, the least ready first.
    public List<RoundReadiness> rounds(PracticeSnapshot remembered) {
        Instant now = clock.instant();
        Map<InterviewSkillArea, TopicWeights> demands = demands();
        Map<String, TopicMastery> mastery = history.mastery(history.withoutSelfGrades(remembered), now);
        return ReadinessEstimator.ofLoop(loop().rounds().keySet(), demands, mastery, mocks(demands, mastery, now), now);
    }

    private static boolean isSelfRated(ExerciseReviewState known) {
        return known.last().reason().isEmpty();
    }

    /// The rounds whose estimate is based on no mock round, and mostly on self-ratings.
    public Set<InterviewSkillArea> selfRated(List<RoundReadiness> estimates, PracticeSnapshot remembered) {
        Function<ExerciseId, Optional<ExerciseReviewState>> counted = history.withoutSelfGrades(remembered);
        Map<InterviewSkillArea, Double> measured = new EnumMap<>(InterviewSkillArea.class);
        for (ExerciseInfo exercise : history.exercises().all().toList()) {
            double weight = exercise.isBrief() ? BRIEF_WEIGHT : 1;
            counted.apply(exercise.id())
                    .map(known -> isSelfRated(known) ? -weight : weight)
                    .ifPresent(vote -> measured.merge(InterviewSkillArea.of(exercise), vote, Double::sum));
        }
        return estimates.stream()
                .filter(round -> round.isKnown() && round.mocks() == 0)
                .map(RoundReadiness::discipline)
                .filter(discipline -> measured.getOrDefault(discipline, 0.0) <= 0)
                .collect(Collectors.toSet());
    }

    /// The rounds for which the lists show an exercise as done, whether or not anything graded it.
    public Set<InterviewSkillArea> tried(PracticeSnapshot remembered) {
        return history.exercises()
                .all()
                .filter(exercise -> remembered.isDone(exercise.id()))
                .map(InterviewSkillArea::of)
                .collect(Collectors.toSet());
    }

    /// The current chance of passing a round, predicted from practice alone; empty for a round type that has no
    /// content.
    public OptionalDouble foreseen(RoundType type) {
        Instant now = clock.instant();
        TopicWeights demand = demands().get(InterviewSkillArea.of(type));
        if (demand == null) {
            return OptionalDouble.empty();
        }
        Map<String, TopicMastery> mastery = history.mastery(history.withoutSelfGrades(history.now()), now);
        return OptionalDouble.of(
                ReadinessEstimator.of(demand, mastery, List.of(), now).practice());
    }

    private Map<InterviewSkillArea, TopicWeights> demands() {
        Set<Language> languages = targets.only()
                .<Set<Language>>map(StoredInterviewTarget::languages)
                .orElse(Set.of());
        Map<InterviewSkillArea, Map<String, Double>> weights = new EnumMap<>(InterviewSkillArea.class);
        history.exercises()
                .ours()
                .filter(exercise -> !exercise.topics().isEmpty())
                .filter(exercise -> exercise.language().map(languages::contains).orElse(true))
                .forEach(exercise -> exercise.rounds().stream()
                        .map(InterviewSkillArea::of)
                        .distinct()
                        .forEach(discipline -> weights.computeIfAbsent(discipline, _ -> new HashMap<>())
                                .merge(
                                        exercise.topics().getFirst(),
                                        exercise.isBrief() ? BRIEF_WEIGHT : 1,
                                        Double::sum)));
        Map<InterviewSkillArea, TopicWeights> demands = new EnumMap<>(InterviewSkillArea.class);
        Map<String, String> names = names();
        weights.forEach((discipline, topics) -> demands.put(discipline, new TopicWeights(discipline, topics, names)));
        return demands;
    }

    /// The topics' display names.
    private Map<String, String> names() {
        Map<String, String> names = new HashMap<>();
        history.exercises()
                .ours()
                .flatMap(exercise -> exercise.topics().stream())
                .forEach(topic -> names.put(topic, named(topic)));
        interviews.questions().themes().forEach(theme -> names.put(theme.id(), theme.label()));
        return names;
    }

    private static String named(String topic) {
        return ACRONYMS.contains(topic)
                ? topic.toUpperCase(Locale.ROOT)
                : HumanFormat.capitalize(topic.replace('-', ' '));
    }

    /// The mock rounds that have a vote. One that started without a prediction is compared with today's.
    private List<MockResult> mocks(
            Map<InterviewSkillArea, TopicWeights> demands, Map<String, TopicMastery> mastery, Instant now) {
        Map<InterviewSkillArea, Double> today = new EnumMap<>(InterviewSkillArea.class);
        demands.forEach((discipline, demand) -> today.put(
                discipline,
                ReadinessEstimator.of(demand, mastery, List.of(), now).practice()));
        return rounds.all().stream()
                .flatMap(round -> Optional.ofNullable(
                        today.get(InterviewSkillArea.of(round.plan().type())))
                        .flatMap(practice -> mock(round, practice))
                        .stream())
                .toList();
    }

    private Optional<MockResult> mock(RoundState round, double practice) {
        return votes.apply(round)
                .map(vote -> new MockResult(
                        InterviewSkillArea.of(round.plan().type()),
                        round.plan().foreseen().orElse(practice),
                        vote.rank() / (double) Grade.STRONG_YES.rank(),
                        round.endedAt().orElse(round.startedAt())));
    }
}
