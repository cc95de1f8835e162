package onsite.coach.plan;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.Language;
import onsite.exercise.interview.Company;
import onsite.exercise.interview.Level;
import onsite.exercise.interview.RoundType;

/// Chooses the new exercises for all rounds but coding, and puts them in order.
///
/// @param typical what the companies like to ask
record QuestionSelector(
        InterviewTarget target,
        PlannableExercises catalog,
        StudyHistory history,

        TimeAllocation shares,
        Company.Favorites typical) {
    /// Stories that almost every company asks for.
    private static final Set<String> CORE_STORIES =
            Set.of("conflict-with-coworker", "learnt-from-failure", "greatest-impact", "why-this-mission");

    private static final int JUNIOR_STORIES = 14;
    /// For an interview that only asks a behavioral question beside another round.
    private static final int STORIES_WITHOUT_A_ROUND = 6;

    static boolean isCoreStory(ExerciseInfo exercise) {
        return exercise.id().is(ExerciseId.QUESTION)
                && CORE_STORIES.contains(exercise.id().slug().text());
    }

    /// The core stories come first. Then come the questions that the company asks, the easy ones before the hard
    /// ones, and its themes. After one question, a theme waits until the others have had a turn.
    List<ExerciseInfo> questions() {
        Map<ExerciseId, Double> scores = new HashMap<>();
        Map<String, Integer> turns = new HashMap<>();
        List<ExerciseInfo> questions = catalog.exercises().stream()
                .filter(each -> !TimeEstimates.isCoding(each) && !TimeEstimates.isCodeReview(each))
                .filter(each -> !isProgramInAnotherLanguage(each))
                .filter(each -> each.rounds().getFirst() != RoundType.DOMAIN || isUsefulDomainPractice(each))
                .filter(each -> !history.past().containsKey(each.id()))
                .sorted(Comparator.comparing(ExerciseInfo::difficulty))
                .toList();
        for (ExerciseInfo each : questions) {
            double score = switch (each.difficulty()) {
                case EASY -> 0;
                case MEDIUM -> 0.5;
                case HARD -> 1;
            };
            if (isCoreStory(each)) {
                score = -0.5;
            } else if (!typical.names(each.id())) {
                boolean themed = each.topics().stream().anyMatch(typical.themes()::contains);
                score += (themed ? 1 : 3) + turns.merge(each.group(), 1, Integer::sum);
            }
            // The candidate will certainly tell their own stories.
            scores.put(each.id(), each.id().is(ExerciseId.STORY) ? -1 : score);
        }
        return withEnoughStories(withoutThoseForMocks(questions.stream()
                .sorted(Comparator.comparingDouble(each -> scores.getOrDefault(each.id(), 0.0)))
                .toList()));
    }

    /// A few stories answer most questions, so spare time mustn't go to ever more of them. Those that are done count.
    private List<ExerciseInfo> withEnoughStories(List<ExerciseInfo> questions) {
        boolean hasRound = shares.rounds().containsKey(RoundType.BEHAVIORAL);
        if (hasRound && target.level() != Level.JUNIOR) {
            return questions;
        }
        long done = catalog.exercises().stream()
                .filter(each -> asksForAStory(each) && history.past().containsKey(each.id()))
                .count();
        long wanted = Math.max(0, (hasRound ? JUNIOR_STORIES : STORIES_WITHOUT_A_ROUND) - done);
        List<ExerciseInfo> kept = new ArrayList<>(questions);
        kept.removeAll(questions.stream()
                .filter(QuestionSelector::asksForAStory)
                .skip(wanted)
                .filter(each -> !isCoreStory(each) && !each.id().isPasted())
                .toList());
        return kept;
    }

    private static boolean asksForAStory(ExerciseInfo exercise) {
        return exercise.id().is(ExerciseId.QUESTION) && exercise.rounds().getFirst() == RoundType.BEHAVIORAL;
    }

    /// Only a mock round on unseen exercises counts toward readiness, so practice leaves it the last ones of each
    /// type.
    private List<ExerciseInfo> withoutThoseForMocks(List<ExerciseInfo> questions) {
        List<ExerciseInfo> kept = new ArrayList<>(questions);
        for (RoundType type : shares.required()) {
            List<ExerciseInfo> own = questions.stream()
                    .filter(each -> each.rounds().getFirst() == type)
                    .toList();
            int rounds = MockSchedule.needed(shares.kind(type)) - history.mocksBefore(LocalDate.MAX, shares.kind(type));
            int saved = Math.clamp((long) rounds * shares.format(type).questions(), 0, own.size() / 2);
            kept.removeAll(own.subList(own.size() - saved, own.size()));
        }
        return kept;
    }

    /// Technical questions also help with design. SQL, katas and labs take a round of their own, and a day that
    /// fits them.
    private boolean isUsefulDomainPractice(ExerciseInfo exercise) {
        boolean hasRound = target.interviews().stream()
                .flatMap(each -> each.rounds().stream())
                .anyMatch(round ->
                        round.type() == RoundType.DOMAIN || round.also().contains(RoundType.DOMAIN));
        return exercise.minutes() <= target.longestDay()
                && (hasRound || exercise.id().is(ExerciseId.QUESTION) || typical.names(exercise.id()));
    }

    private boolean isProgramInAnotherLanguage(ExerciseInfo exercise) {
        return (exercise.rounds().contains(RoundType.DEBUGGING)
                        || exercise.rounds().contains(RoundType.ASSISTED))
                && target.languages().stream().anyMatch(Language::isCore)
                && exercise.language()
                        .filter(its -> !target.languages().contains(its))
                        .isPresent();
    }
}
