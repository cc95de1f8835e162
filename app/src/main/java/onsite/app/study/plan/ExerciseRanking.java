package onsite.app.study.plan;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import onsite.app.platform.practice.PracticeHistory;
import onsite.app.platform.practice.PracticeSnapshot;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.schedule.StoredInterviewTarget;
import onsite.app.platform.schedule.UpcomingInterview;
import onsite.coach.loop.InterviewLoop;
import onsite.coach.loop.InterviewSkillArea;
import onsite.coach.plan.Plan;
import onsite.coach.plan.PlanOutcome;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.Language;
import onsite.exercise.interview.Company;
import onsite.exercise.interview.Level;

/// Ranks the unfinished exercises, with or without a plan.
///
/// @param plans looks up the plan that the pages show
record ExerciseRanking(
        PracticeHistory practice, StudyPlanService planning, Function<StoredInterviewTarget, PlanOutcome> plans) {

    /// The company of the next interview, with the rounds of that interview.
    Optional<Company> company() {
        return next().flatMap(UpcomingInterview::company);
    }

    private Optional<UpcomingInterview> next() {
        return practice.schedule().ahead().stream()
                .filter(each -> each.date().isAfter(planning.today()))
                .findFirst();
    }

    private Optional<StoredInterviewTarget> target() {
        return practice.target().filter(target -> !target.date().isBefore(planning.today()));
    }

    /// The next interview of a candidate who has no plan.
    Optional<UpcomingInterview> unplanned() {
        return target().isPresent() ? Optional.empty() : next();
    }

    static boolean asks(Company company, ExerciseId id) {
        return (company.typical().names(id) || company.hasReported(id)) && !company.keepsForMocks(id);
    }

    /// The unfinished exercises, best first: the plan's order; then those for the company's rounds, coding first,
    /// in learning order.
    List<ExerciseInfo> open(PracticeSnapshot remembered) {
        Optional<Company> company = company();

        InterviewLoop loop = company.map(InterviewLoop::of).orElse(InterviewLoop.TYPICAL);
        Map<ExerciseId, Integer> planned = new HashMap<>();
        planned().forEach(id -> planned.putIfAbsent(id, planned.size()));
        Set<Integer> covered = planning.selection().covered();
        boolean proved = planning.selection()
                .hasProvedBasics(target().map(StoredInterviewTarget::level).orElse(Level.SENIOR));
        Set<Language> languages =
                target().<Set<Language>>map(StoredInterviewTarget::languages).orElse(Set.of());
        record Ranked(ExerciseInfo exercise, boolean typical, boolean aside, boolean foreign, int place) {}
        List<Ranked> open = new ArrayList<>();
        for (ExerciseInfo each : practice.exercises().withoutOwnCards().all().toList()) {
            ExerciseId id = each.id();
            if (id.is(ExerciseId.CARD)
                    || remembered.isDone(id)
                    || planning.selection().isBelowWhatTheyPassed(each)
                    || practice.exercises().hasHandsOnVersion(id)) {
                continue;
            }
            boolean typical = company.isPresent() && asks(company.get(), id);
            boolean aside =
                    planning.selection().isSavedForMocks(id, company.stream().toList())
                            || planning.prominence().isAside(each)
                            || planning.selection().isOutgrown(each, covered, proved)
                            || !loop.rounds().containsKey(InterviewSkillArea.of(each));
            boolean foreign = ExerciseRegistry.isHandsOn(id) && !languages.isEmpty() && !each.suits(languages);
            open.add(new Ranked(
                    each, typical, aside, foreign, planning.prominence().place(each)));
        }
        // False sorts first.
        Comparator<Ranked> order = Comparator.comparing(
                        (Ranked each) -> planned.getOrDefault(each.exercise().id(), planned.size()))
                .thenComparing(each -> !each.typical())
                .thenComparing(Ranked::foreign)
                .thenComparing(Ranked::aside)
                .thenComparing(each -> !each.exercise().id().is(ExerciseId.PROBLEM))
                .thenComparing(each -> each.exercise().difficulty())
                .thenComparingInt(Ranked::place)
                .thenComparingInt(each -> ExerciseProminence.age(each.exercise()));
        return open.stream().sorted(order).map(Ranked::exercise).toList();
    }

    private Stream<ExerciseId> planned() {
        return target().map(plans).stream()
                .flatMap(outcome -> outcome instanceof Plan plan ? Stream.of(plan) : Stream.empty())
                .flatMap(plan -> plan.days().stream())
                .flatMap(day -> day.sessions().stream())
                .flatMap(session -> session.items().stream());
    }
}
