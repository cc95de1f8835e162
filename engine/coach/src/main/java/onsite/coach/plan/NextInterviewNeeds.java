package onsite.coach.plan;

import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.interview.Company;
import onsite.exercise.interview.Round;
import onsite.exercise.interview.RoundType;

/// What a candidate with several interviews needs for the next one, and for any others on its day.
final class NextInterviewNeeds {
    private final boolean hasLater;
    private final List<Round> rounds;
    private final List<Company> companies;
    private final Set<RoundType> types = EnumSet.noneOf(RoundType.class);
    private final Company.Favorites own;
    private final Company.Favorites later;

    NextInterviewNeeds(InterviewTarget target) {
        Map<Boolean, List<InterviewTarget.Interview>> byIsNext = target.interviews().stream()
                .collect(Collectors.partitioningBy(each -> each.date().equals(target.date())));
        List<InterviewTarget.Interview> next = byIsNext.getOrDefault(true, List.of());
        hasLater = next.size() < target.interviews().size();
        companies = next.stream().flatMap(each -> each.company().stream()).toList();
        own = favorites(next);
        later = favorites(byIsNext.getOrDefault(false, List.of()));
        rounds = next.stream().flatMap(each -> each.rounds().stream()).toList();
        rounds.forEach(round -> {
            types.add(round.type());
            types.addAll(round.also());
        });
        if (types.contains(RoundType.LEVELS) || types.contains(RoundType.ASSISTED)) {
            types.add(RoundType.CODING);
        }
        if (types.contains(RoundType.DESIGN)) {
            types.add(RoundType.DOMAIN);
        }
    }

    private static Company.Favorites favorites(List<InterviewTarget.Interview> interviews) {
        return interviews.stream()
                .flatMap(each -> each.company().stream())
                .map(Company::typical)
                .reduce(Company.Favorites.NONE, Company.Favorites::and);
    }

    List<Round> rounds() {
        return rounds;
    }

    /// Whether the company is known for an exercise.
    boolean isAsked(ExerciseInfo exercise) {
        return own.names(exercise.id()) || companies.stream().anyMatch(each -> each.hasReported(exercise.id()));
    }

    boolean has(RoundType type) {
        return !hasLater || types.contains(type);
    }

    /// Whether it's for one of the rounds, and isn't a question that only a later company is known for.
    boolean has(ExerciseInfo exercise) {
        return has(exercise.rounds().getFirst())
                && (TimeEstimates.isCoding(exercise)
                        || QuestionSelector.isCoreStory(exercise)
                        || likes(own, exercise)
                        || !likes(later, exercise));
    }

    private static boolean likes(Company.Favorites favorites, ExerciseInfo exercise) {
        return favorites.names(exercise.id()) || exercise.topics().stream().anyMatch(favorites.themes()::contains);
    }
}
