package onsite.app.study.plan;

import java.nio.file.Path;
import java.time.LocalDate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import onsite.app.TestContent;
import onsite.app.platform.schedule.StoredInterviewTarget;
import onsite.app.platform.schedule.UpcomingInterview;
import onsite.app.platform.store.Store;
import onsite.coach.plan.Plan;
import onsite.coach.plan.StudySession;
import onsite.exercise.interview.Level;
import onsite.exercise.interview.LoopPhase;

/// A random candidate's interviews, and their plan as the pages show it.
///
/// @param days the list of each study day
record SeededPlan(int seed, List<UpcomingInterview> interviews, Plan plan, SequencedMap<LocalDate, Checklist> days) {
    private static final List<String> COMPANIES = List.of(
            "meta",
            "google",
            "amazon",
            "stripe",
            "netflix",
            "anthropic",
            "apple",
            "airbnb",
            "DoorDash",
            "Datadog",
            "Ramp");
    private static final List<Integer> MINUTES = List.of(30, 45, 60, 60, 90, 120, 120, 180, 240, 480);

    static SeededPlan of(int seed, Path folder) {
        var random = new SplittableRandom(seed);
        try (Store store = Store.open(folder.resolve(seed + ".db"))) {
            TodaysList list = PlanCase.list(TestContent.all(), store);
            Level level = List.of(Level.values()).get(random.nextInt(Level.values().length));
            int minutes = MINUTES.get(seed % MINUTES.size());
            int days = random.nextInt(2, random.nextBoolean() ? 15 : 91);
            for (int i = 0; i <= seed % 3; i++) {
                int stage = random.nextInt(LoopPhase.values().length + 1);
                String company = COMPANIES.get(random.nextInt(COMPANIES.size()));
                add(list, company, Stream.of(LoopPhase.values()).skip(stage).findFirst(), days, level, minutes);
                days = Math.min(90, days + random.nextInt(random.nextBoolean() ? 3 : 22));
            }
            return of(seed, list);
        }
    }

    /// Adds an interview as onboarding does.
    static void add(TodaysList list, String company, Optional<LoopPhase> stage, int days, Level level, int minutes) {
        var words = new InterviewTargetInput(
                "",
                "large",
                level.id(),
                PlanCase.MONDAY.plusDays(days).toString(),
                "",
                minutes + " min",
                "",
                "java",
                "",
                "");
        list.planning().schedule().writer().add(list.planning().read(words, Optional.empty()), company, stage, true);
    }

    static SeededPlan of(int seed, TodaysList list) {
        StoredInterviewTarget target =
                list.planning().checked(list.planning().target().orElseThrow());
        var plan = (Plan) list.plan(target);
        SequencedMap<LocalDate, Checklist> days = new LinkedHashMap<>();
        plan.days()
                .forEach(day -> days.put(
                        day.date(),
                        day.date().equals(plan.from()) ? list.checklist() : Checklist.of(day, target.minutesADay())));
        return new SeededPlan(seed, list.planning().interviews(target), plan, days);
    }

    List<StudySession> sessions() {
        return sessionsBefore(LocalDate.MAX);
    }

    List<StudySession> sessionsBefore(LocalDate date) {
        return plan.days().stream()
                .filter(day -> day.date().isBefore(date))
                .flatMap(day -> day.sessions().stream())
                .toList();
    }

    /// The whole plan, for a coach to read.
    String text() {
        var text = new StringBuilder("Seed %d: %s, %d minutes a day\n"
                .formatted(
                        seed, plan.target().level().id(), plan.target().time().usual()));
        for (UpcomingInterview each : interviews) {
            List<String> rounds = each.rounds().stream()
                    .map(round -> round.name() + " " + round.minutes())
                    .toList();
            text.append("  %s on %s: %s\n".formatted(each.name(), each.date(), String.join(", ", rounds)));
        }
        days.forEach((date, list) -> {
            text.append(PlanView.date(date, "EEE MMM d"))
                    .append(": ")
                    .append(list.summary())
                    .append('\n');
            list.lines()
                    .forEach(line -> text.append("    %3d %-6s %s\n"
                            .formatted(
                                    line.step().minutes(),
                                    line.step().kind(),
                                    line.step().title())));
        });
        plan.gaveWay()
                .forEach(sentence -> text.append("Left out: ").append(sentence).append('\n'));
        return text.toString();
    }

    @Override
    public String toString() {
        return "seed " + seed;
    }
}
