package onsite.app.career;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.career.ApplicationView.Action;
import onsite.app.career.ApplicationView.Event;
import onsite.career.application.Application;
import onsite.career.application.ApplicationBoard;
import onsite.career.application.ApplicationStage;
import onsite.career.application.Appointment;
import onsite.career.application.DateLabels;
import onsite.career.application.EmailType;
import onsite.career.application.EmailWriter;
import onsite.career.application.FollowUp;
import onsite.career.application.TrackedApplication;

/// Builds the view of one application.
///
/// @param planned the study plan's target date
record ApplicationPresenter(ApplicationBoard board, TrackedApplication application, Optional<LocalDate> planned) {

    /// @param typed the submitted form, if it has errors
    /// @param since the submitted form for the stage's date, if it has errors
    ApplicationView view(Optional<ApplicationForm> typed, Optional<ApplicationForm> since) {
        Application now = application.now();
        Optional<FollowUp> next = board.followUps().stream()
                .filter(each -> each.application().equals(application))
                .findFirst();
        return new ApplicationView(
                application.id(),
                now,
                next,
                next.map(this::when).orElseGet(this::nothing),
                // An email that isn't due yet appears only in the list of emails.
                next.filter(each -> each.due() || each.letter().isEmpty()).map(this::action),
                typed.orElseGet(() -> ApplicationForm.of(now)),
                EmailWriter.fitting(now),
                history(),
                since.orElseGet(() -> ApplicationForm.on(application.since())),
                application.changes().getLast().at().toEpochMilli(),
                application.changes().size() == 1);
    }

    /// Such as `Wednesday, February 10, 10:00`.
    private String when(FollowUp next) {
        if (next.due() && !next.isFixed()) {
            return next.on().isBefore(board.today()) ? "Overdue since " + DateLabels.full(next.on()) : "Due today";
        }
        return DateLabels.full(next.on()) + next.time().map(time -> ", " + time).orElse("");
    }

    private String nothing() {
        if (application.isSilent(board.today())) {
            return "You haven't heard from them in over a month. Companies that stay quiet this long"
                    + " rarely get back to you.";
        }
        if (application.now().isOpen() && application.now().stage() == ApplicationStage.SAVED) {
            return "You haven't applied yet. Reminders start once you do.";
        }
        return application.now().isOpen() && application.now().stage() == ApplicationStage.SIGNED
                ? "You signed. Congratulations!"
                : "There's nothing to do right now.";
    }

    private Action action(FollowUp next) {
        String page = BoardPresenter.address(application.id());
        if (next.letter().isPresent()) {
            return Action.link(
                    "Write the email", BoardPresenter.letter(page, next.letter().orElseThrow()));
        }
        Optional<Appointment> date = next.appointment();
        if (date.isPresent()) {
            return switch (date.get().kind()) {
                case INTERVIEW -> interview(date.get().date());
                case ANSWER -> Action.link("Compare your offers", "/offers");
                case DECISION, CHECK_IN -> Action.link("Change the date", "#dates");
                case OTHER -> new Action("Mark as done", page + "/done", Map.of("stay", "1"));
            };
        }
        return application.sent(EmailType.ACCEPT).isEmpty()
                ? Action.link("Add the date", "#dates")
                : new Action("I signed", page + "/move", Map.of("stay", "1", "to", ApplicationStage.SIGNED.id()));
    }

    private Action interview(LocalDate date) {
        return !date.isAfter(board.today())
                ? Action.link("Open the checklist", "/day")
                : planned.filter(date::equals).isPresent()
                        ? Action.link("See your plan", "/plan")
                        : new Action(
                                "Plan for this interview", "/plan/interview", Map.of("application", application.id()));
    }

    private List<Event> history() {
        List<Event> history = new ArrayList<>();
        for (int i = 0; i < application.changes().size(); i++) {
            String words = BoardPresenter.words(application, i);
            if (!words.isEmpty()) {
                history.add(
                        new Event(DateLabels.full(application.changes().get(i).on()), words));
            }
        }
        return history;
    }
}
