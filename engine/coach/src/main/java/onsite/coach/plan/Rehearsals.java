package onsite.coach.plan;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.exercise.Difficulty;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.interview.Round;
import onsite.exercise.interview.RoundType;

/// Schedules familiar exercises, to be done out loud as in the interview.
final class Rehearsals {
    private static final int MINUTES_MAX = 60;
    private static final int DAYS_BETWEEN_STORIES = 4;
    private static final int STORY_MINUTES = 10;
    private static final int EXERCISE_MINUTES = 20;

    private Rehearsals() {}

    /// In the second half of a month's plan, retells a story every few days, the one told longest ago. Longer plans
    /// have time to repeat stories among their reviews.
    static void placeStory(DayAgenda agenda) {
        boolean isDue = 2 * agenda.number() >= agenda.timeline().size()
                && agenda.number() % DAYS_BETWEEN_STORIES == 0
                && !agenda.timeline().isShort()
                && agenda.timeline().isAMonthAtMost()
                && agenda.owed(RoundType.BEHAVIORAL) > -agenda.whole() / 2.0
                && agenda.shares().has(RoundType.BEHAVIORAL)
                && agenda.sessions().noneMatch(each -> each.round() == RoundType.BEHAVIORAL);
        if (isDue && STORY_MINUTES <= agenda.rest()) {
            agenda.reviews().solvedBefore(agenda.date()).stream()
                    .filter(each -> each.rounds().getFirst() == RoundType.BEHAVIORAL && agenda.allows(each))
                    .findFirst()
                    .ifPresent(story -> agenda.rehearse(story, minutes(story)));
        }
    }

    /// Rehearses the interview lightly: one exercise for each type of its rounds, within an hour. Nothing is new,
    /// because a failure on that day costs more than it teaches.
    static void placeLastDay(DayAgenda agenda) {
        if (agenda.sessions().anyMatch(each -> each.kind() == StudySession.Kind.MOCK)) {
            return; // no earlier day had room for it
        }
        NextInterviewNeeds interview = agenda.needs();
        List<ExerciseInfo> familiar = agenda.reviews().solvedBefore(agenda.date()).stream()
                .filter(agenda::allows)
                .sorted(Comparator.comparing((ExerciseInfo each) -> each.difficulty() != Difficulty.MEDIUM)
                        .thenComparing(each -> !interview.isAsked(each)))
                .collect(Collectors.toCollection(ArrayList::new));
        int left = Math.min(MINUTES_MAX, agenda.rest());
        for (RoundType type : types(interview.rounds())) {
            Optional<ExerciseInfo> next = familiar.stream()
                    .filter(each -> each.rounds().getFirst() == type)
                    .findFirst();
            if (next.isPresent() && minutes(next.get()) <= left) {
                familiar.remove(next.get());
                left -= minutes(next.get());
                agenda.rehearse(next.get(), minutes(next.get()));
            }
        }
    }

    /// In the order of the rounds. An interview with one type of round gets it twice.
    private static List<RoundType> types(List<Round> rounds) {
        List<RoundType> types = Stream.concat(
                        rounds.stream().map(Round::type),
                        rounds.stream().flatMap(round -> round.also().stream().sorted()))
                .distinct()
                .toList();
        return types.size() == 1 ? List.of(types.getFirst(), types.getFirst()) : types;
    }

    private static int minutes(ExerciseInfo exercise) {
        boolean isStory = exercise.rounds().getFirst() == RoundType.BEHAVIORAL;
        return Math.min(exercise.minutes(), isStory ? STORY_MINUTES : EXERCISE_MINUTES);
    }
}
