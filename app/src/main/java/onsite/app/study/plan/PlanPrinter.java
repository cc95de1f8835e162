package onsite.app.study.plan;

import java.io.PrintStream;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import onsite.app.platform.registry.Recommendation;
import onsite.app.platform.text.Terminal;
import onsite.app.platform.text.TextLayout;
import onsite.coach.plan.Plan;
import onsite.coach.plan.PlanDay;
import onsite.coach.plan.StudyPhase;
import onsite.coach.plan.StudySession;
import onsite.coach.plan.StudyTime;
import onsite.exercise.text.HumanFormat;

/// Prints a plan in the terminal, one aligned line per session.
public final class PlanPrinter {
    private static final DateTimeFormatter DAY = DateTimeFormatter.ofPattern("EEE, MMM d", Locale.US);
    private static final int LABEL = 10;
    private static final int DATE = 12;
    private static final int MINUTES = 3;
    private static final int KIND = 10;

    private PlanPrinter() {}

    public static void print(
            Plan plan,
            boolean hasDate,
            Optional<ProblemListProgress> list,
            List<CompanyPrinciples> principles,
            Terminal terminal) {
        PrintStream out = terminal.out();
        String interview = plan.target().later().isEmpty() ? "interview" : "last interview";
        out.println(terminal.paint()
                .strong(HumanFormat.count(plan.days().size(), "study day")
                        + " of "
                        + plan.target().time().words()
                        + (plan.target().time().byDay().isEmpty() ? "" : ",")
                        + (hasDate ? " until your " + interview + " on " : " until ")
                        + plan.target().interviews().getLast().date()));
        paragraphs(
                "target",
                plan.target().interviews().stream()
                        .map(each -> each.loop().name() + (plan.target().later().isEmpty() ? "" : " on " + each.date()))
                        .toList(),
                out);
        out.println(TextLayout.padded("planned", LABEL) + plan.planned().words());
        list.ifPresent(each -> out.println(TextLayout.padded("list", LABEL) + each.words()));
        if (plan.standing().studyDays() > 0) {
            standing(plan, out);
        }
        paragraphs(
                "stories",
                principles.stream()
                        .filter(each -> !each.missing().isEmpty())
                        .map(each -> each.company().name() + " asks about these, and you have no story yet: "
                                + String.join(" · ", each.missing()))
                        .toList(),
                out);
        paragraphs("left out", plan.gaveWay(), out);
        StudyPhase phase = null;
        for (PlanDay day : plan.days()) {
            if (day.phase() != phase) {
                phase = day.phase();
                out.println();
                out.println(terminal.paint().strong(phase.label()));
            }
            day(day, terminal);
            Checklist.of(day, plan.target().time().on(day.date()))
                    .overrun()
                    .ifPresent(sentence ->
                            out.println(" ".repeat(DATE) + terminal.paint().faint(sentence)));
        }
    }

    static void today(Plan plan, boolean hasDate, Checklist list, Optional<Recommendation> next, Terminal terminal) {
        Optional<PlanDay> day = plan.on(plan.from());
        long left = ChronoUnit.DAYS.between(plan.from(), plan.target().date());
        String countdown = left == 1 ? "Your interview is tomorrow" : left + " days until your interview";
        terminal.out()
                .println(terminal.paint()
                        .strong(hasDate ? countdown : HumanFormat.count(left, "day") + " to get ready"));
        if (day.isEmpty()) {
            terminal.out().println("Today is a day off.");
        } else if (day.get().sessions().isEmpty()) {
            terminal.out().println("You're done for today.");
        } else {
            day(day.get(), terminal);
        }
        for (Checklist.Line line : list.lines()) {
            if (line.done() || line.step().kind().equals(TodaysList.FOLLOW_UP)) {
                row(
                        "",
                        line.step().minutes(),
                        line.done() ? "done" : line.step().kind(),
                        line.step().title(),
                        terminal);
            }
        }
        if (!list.lines().isEmpty()) {
            TextLayout.wrapped("Today's list: " + list.summary(), Terminal.WIDTH)
                    .forEach(terminal.out()::println);
        }
        next.ifPresent(step -> terminal.out().println(TextLayout.cut("Up next: " + step.title(), Terminal.WIDTH)));
    }

    private static void standing(Plan plan, PrintStream out) {
        var standing = plan.standing();
        String time = StudyTime.words(standing.actualMinutes()) + " of " + StudyTime.words(standing.expectedMinutes());
        String problems =
                standing.actualExercises() + " of " + HumanFormat.count(standing.expectedExercises(), "problem");
        out.println(TextLayout.padded("so far", LABEL) + time + ", " + problems);
    }

    private static void paragraphs(String label, List<String> sentences, PrintStream out) {
        List<String> lines = new ArrayList<>();
        sentences.forEach(sentence -> lines.addAll(TextLayout.wrapped(sentence, Terminal.WIDTH - LABEL)));
        for (int i = 0; i < lines.size(); i++) {
            out.println(TextLayout.padded(i == 0 ? label : "", LABEL) + lines.get(i));
        }
    }

    private static void day(PlanDay day, Terminal terminal) {
        String start = DAY.format(day.date());
        for (StudySession session : day.sessions()) {
            String link = session.link().map(to -> " " + to).orElse("");
            row(start, session.minutes(), session.kind().id(), session.title() + link, terminal);
            start = "";
        }
    }

    private static void row(String date, int minutes, String kind, String title, Terminal terminal) {
        int width = Terminal.WIDTH - DATE - MINUTES - 2 - KIND;
        terminal.out()
                .println(TextLayout.padded(date, DATE) + TextLayout.right(String.valueOf(minutes), MINUTES) + "  "
                        + terminal.paint().faint(TextLayout.padded(kind, KIND)) + TextLayout.cut(title, width));
    }
}
