package onsite.app.study.progress;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.time.format.TextStyle;
import java.time.temporal.ChronoUnit;
import java.time.temporal.TemporalAdjusters;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.platform.cards.CardCounts;
import onsite.app.platform.cards.CustomCardDeck;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.PerPersonCache;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.practice.DailyPracticeTotals;
import onsite.app.platform.practice.DueCardQueue;
import onsite.app.platform.practice.PracticeSnapshot;
import onsite.app.platform.practice.PracticeSummary;
import onsite.app.platform.registry.HintLog;
import onsite.app.platform.rounds.DebriefStore;
import onsite.app.platform.rounds.MedianStageDurations;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.web.PageLayout.Section;
import onsite.app.platform.web.Routes;
import onsite.catalog.Decks;
import onsite.coach.loop.InterviewSkillArea;
import onsite.coach.memory.StudyDay;
import onsite.debrief.Debrief;
import onsite.debrief.HabitTrend;
import onsite.exercise.text.HumanFormat;

/// The Progress page: activity, retention, mistakes and readiness.
public record ProgressPages(AppContext app, PerPersonCache<InterviewLoopReadiness> readiness) implements Routes {

    private static final int WEEKS = 26;
    private static final int COMING_DAYS = 14;
    private static final DateTimeFormatter DAY = DateTimeFormatter.ofPattern("MMM d", Locale.US);

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get("/progress", app.overview(this::show));
    }

    private void show(UserContext user, Context context) {
        Instant now = app.now();
        LocalDate today = StudyDay.of(now, user.practice().zone());
        PracticeSnapshot remembered = user.practice().now();

        Decks decks = CustomCardDeck.with(app.decks(), user.journal());
        CardCounts cards = user.practice().cardCounts(remembered, decks);
        DueCardQueue queue = DueCardQueue.of(remembered, decks, user.practice(), now);
        var view = new ProgressView(
                weeks(remembered, today),
                PracticeSummary.of(remembered, app.catalog(), today),
                HelpedProblems.of(user.practice()),
                retention(remembered, today),
                coming(queue, cards, today),
                ForgettingCurveChart.of(remembered.recall()),
                MistakeAnalysis.named(new HintLog(user.journal()), app.catalog()),
                MistakeAnalysis.failures(remembered, app.catalog()),
                goal(user, today),
                ReadinessView.of(user, readiness.of(user), remembered),
                habits(user),
                MedianStageDurations.of(
                        user.practice().rounds().all(), app.interview().frames()),
                cards.seen(),
                decks.cardCount());
        app.show(context, "study/progress/progress", "Progress", Section.PROGRESS, view);
    }

    private static List<HabitTrend> habits(UserContext user) {
        Map<String, Debrief> debriefs = new DebriefStore(user.journal()).all();
        List<HabitTrend.Read> read = new ArrayList<>();
        for (RoundState round : user.practice().rounds().all()) {
            Debrief debrief = debriefs.get(round.subject());
            if (debrief != null
                    && (debrief.level().isPresent() || !debrief.weaknesses().isEmpty())) {
                read.add(new HabitTrend.Read(
                        round.id().text(),
                        InterviewSkillArea.of(round.plan().type()).name(),
                        debrief.weaknesses()));
            }
        }
        return HabitTrend.of(read);
    }

    private static List<ProgressView.Week> weeks(PracticeSnapshot remembered, LocalDate today) {
        LocalDate monday =
                today.with(TemporalAdjusters.previousOrSame(DayOfWeek.MONDAY)).minusWeeks(WEEKS - 1L);
        List<ProgressView.Week> weeks = new ArrayList<>();
        int month = 0;
        for (int i = 0; i < WEEKS; i++) {
            LocalDate first = monday.plusWeeks(i);
            List<ProgressView.Day> days = new ArrayList<>();
            for (int day = 0; day < 7; day++) {
                LocalDate date = first.plusDays(day);
                days.add(day(date, remembered.on(date), date.isAfter(today)));
            }
            // A month's label needs the width of two weeks.
            boolean named = first.getMonthValue() != month
                    && first.getMonthValue() == first.plusWeeks(1).getMonthValue();
            month = named ? first.getMonthValue() : month;
            weeks.add(new ProgressView.Week(
                    named ? first.getMonth().getDisplayName(TextStyle.SHORT, Locale.US) : "", days));
        }
        return weeks;
    }

    private static ProgressView.Day day(LocalDate date, DailyPracticeTotals done, boolean future) {
        int minutes = done.isActive() ? Math.max(1, done.minutesInAll()) : 0;
        int level = minutes == 0 ? 0 : minutes < 20 ? 1 : minutes < 60 ? 2 : minutes < 120 ? 3 : 4;
        String what = Stream.of(
                        HumanFormat.count(done.reviews(), "card"),
                        HumanFormat.count(done.submissions(), "submission"),
                        HumanFormat.count(done.others(), "other exercise"),
                        "about " + minutes + " min")
                .filter(count -> !count.startsWith("0 "))
                .collect(Collectors.joining(", "));
        String words = DAY.format(date) + ": " + (done.isActive() ? what : "no practice");
        return new ProgressView.Day(level, words, future);
    }

    private static List<ProgressView.Recall> retention(PracticeSnapshot remembered, LocalDate today) {
        SortedMap<LocalDate, int[]> weeks = new TreeMap<>();
        remembered.days().tailMap(today.minusWeeks(12)).forEach((day, done) -> {
            int[] week = weeks.computeIfAbsent(
                    day.with(TemporalAdjusters.previousOrSame(DayOfWeek.MONDAY)), monday -> new int[2]);
            week[0] += done.reviews();
            week[1] += done.recalled();
        });
        return weeks.entrySet().stream()
                .filter(week -> week.getValue()[0] > 0)
                .map(week -> new ProgressView.Recall(DAY.format(week.getKey()), week.getValue()[1], week.getValue()[0]))
                .toList();
    }

    private static List<ProgressView.Coming> coming(DueCardQueue queue, CardCounts counts, LocalDate today) {
        SortedMap<LocalDate, Integer> due = new TreeMap<>(counts.dueByDay());

        List<ProgressView.Coming> coming = new ArrayList<>();
        coming.add(new ProgressView.Coming("Today", queue.tally()));
        due.subMap(today.plusDays(1), today.plusDays(COMING_DAYS))
                .forEach((day, cards) -> coming.add(new ProgressView.Coming(DAY.format(day), cards + " due")));
        return coming;
    }

    private static String goal(UserContext user, LocalDate today) {
        return user.interviews().ahead().stream()
                .findFirst()
                .filter(next -> next.date().isAfter(today))
                .map(next -> HumanFormat.count(ChronoUnit.DAYS.between(today, next.date()), "day") + " "
                        + next.countdownWords())
                .orElse("");
    }
}
