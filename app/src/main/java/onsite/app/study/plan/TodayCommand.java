package onsite.app.study.plan;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import onsite.app.platform.command.BackgroundTestGeneration;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.registry.Recommendation;
import onsite.app.platform.schedule.StoredInterviewTarget;
import onsite.app.platform.store.Store;
import onsite.app.platform.text.BadInputException;
import onsite.app.platform.text.ExitCode;
import onsite.coach.plan.Plan;
import onsite.coach.plan.PlanDay;
import onsite.coach.plan.PlanOutcome;
import onsite.exercise.ExerciseId;
import onsite.exercise.Language;
import onsite.exercise.Slug;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "today", description = "Shows today's plan.")
public final class TodayCommand implements Callable<Integer> {
    private final CommandContext context;

    @Option(names = "--json", description = "print one JSON object")
    private boolean json;

    public TodayCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        try (Store store = context.openStore()) {
            TodaysList todaysList = TodaysList.load(context, store);
            StudyPlanService planning = todaysList.planning();
            if (!json) {
                UpcomingDates.of(store.journal(), planning)
                        .withinAWeek()
                        .lines()
                        .forEach(context.out()::println);
            }
            StoredInterviewTarget target = planning.target()
                    .orElseThrow(
                            () -> new BadInputException("You haven't set a target yet. Run ./onsite and open the Plan"
                                    + " page, or try ./onsite plan --weeks 12 --hours 3."));
            switch (todaysList.plan(target)) {
                case PlanOutcome.Refused(String sentence) -> throw new BadInputException(sentence);
                case Plan plan -> show(plan, todaysList, target);
            }
        }
        return ExitCode.DONE;
    }

    private void show(Plan plan, TodaysList list, StoredInterviewTarget target) {
        StudyPlanService planning = list.planning();
        Optional<PlanDay> today = plan.on(planning.today());
        if (json) {
            context.out().println(PlanJson.today(plan, planning.today(), today));
        } else {
            Optional<Recommendation> next = new NextStepRecommender(list, list.practice(), planning)
                    .steps(List.of())
                    .now();
            PlanPrinter.today(plan, target.interview().hasDate(), list.checklist(), next, context.terminal());
            today.ifPresent(day -> prepare(day, target));
        }
    }

    private void prepare(PlanDay day, StoredInterviewTarget target) {
        List<Slug> problems = day.sessions().stream()
                .flatMap(session -> session.items().stream())
                .filter(id -> id.is(ExerciseId.PROBLEM))
                .map(ExerciseId::slug)
                .toList();
        Language language = target.languages().stream().findFirst().orElse(Language.JAVA);
        new BackgroundTestGeneration(problems, language).begin(context);
    }
}
