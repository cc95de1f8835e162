package onsite.app.career.applications;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import onsite.app.platform.html.Form;
import onsite.app.platform.html.FormattedTime;
import onsite.career.application.DateLabels;
import onsite.career.application.FollowUp;
import onsite.exercise.interview.InterviewDayGuide;

/// View model of the interview day page.
///
/// @param next the candidate's next interview
/// @param wins the candidate's own, newest first
/// @param win the form for another one
public record InterviewDayView(
        InterviewDayGuide day, Optional<FollowUp> next, LocalDate today, List<Noted> wins, Form win) {
    public record Noted(String id, String text, FormattedTime at) {}

    public String interview() {
        return next.map(FollowUp::title).orElse("Before your interview");
    }

    /// Empty without an interview.
    public String when() {
        return next.map(each -> DateLabels.brief(each.on(), today)
                        + each.time().map(time -> ", " + time).orElse(""))
                .orElse("");
    }

    public String instructions() {
        InterviewDayGuide.Breathing breath = day.breathing();
        return "Breathe in for %s seconds, hold for %s, breathe out for %s, hold for %s. Repeat %s times."
                .formatted(breath.in(), breath.hold(), breath.out(), breath.holdEmpty(), breath.rounds());
    }

    /// The first checklist is for the day before, and the second for the morning of the interview.
    public boolean isNow(InterviewDayGuide.DayList list) {
        boolean isToday = next.filter(each -> each.on().equals(today)).isPresent();
        return day.lists().indexOf(list) == (isToday ? 1 : 0);
    }

    /// The prompt for the next win; rotates after each one.
    public String question() {
        return day.wins().isEmpty()
                ? "What went well?"
                : day.wins().get(wins.size() % day.wins().size());
    }
}
