package onsite.career.application;

import java.time.LocalDate;
import java.time.LocalTime;
import java.util.Optional;

/// A next step for an application: a to-do or an upcoming event.
///
/// @param brief what to do, without the company, such as `Check in`
/// @param title with the company, such as `Check in with Stripe`
/// @param why one or two sentences; may be empty
/// @param on the day it's due or takes place
/// @param letter the email to write, if any
/// @param due whether the candidate should do it today
/// @param appointment the date that the candidate entered, if this follow-up is that event
public record FollowUp(
        TrackedApplication application,
        String brief,
        String title,
        String why,
        LocalDate on,
        Optional<EmailType> letter,
        boolean due,
        Optional<Appointment> appointment) {

    /// Creates a follow-up that the rules derived, with no appointment.
    FollowUp(
            TrackedApplication application,
            String brief,
            String title,
            String why,
            LocalDate on,
            Optional<EmailType> letter,
            boolean due) {
        this(application, brief, title, why, on, letter, due, Optional.empty());
    }

    public boolean is(Appointment.Kind kind) {
        return appointment.filter(each -> each.kind() == kind).isPresent();
    }

    /// Whether it's an interview or a deadline, which the candidate can't put off.
    public boolean isFixed() {
        return is(Appointment.Kind.INTERVIEW) || is(Appointment.Kind.ANSWER);
    }

    /// Whether it's an interview or a deadline that falls no later than tomorrow.
    public boolean isPressing(LocalDate today) {
        return isFixed() && !on.isAfter(today.plusDays(1));
    }

    public Optional<LocalTime> time() {
        return appointment.flatMap(Appointment::time);
    }

    /// Such as `Tomorrow, 14:30` or `Fri, Feb 5`.
    public String when(LocalDate today) {
        return (on.equals(today.plusDays(1)) ? "Tomorrow" : DateLabels.brief(on, today))
                + time().map(time -> ", " + time).orElse("");
    }

    FollowUp titled(String other) {
        return new FollowUp(application, brief, other, why, on, letter, due, appointment);
    }
}
