package onsite.app.career.applications;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.platform.html.Form;
import onsite.app.platform.practice.CompanyListProgress;
import onsite.app.platform.web.FormParams;
import onsite.career.application.ApplicationBoard;
import onsite.career.application.ApplicationStage;
import onsite.career.application.Appointment;
import onsite.career.application.DateLabels;
import onsite.career.application.Email;
import onsite.career.application.EmailType;
import onsite.career.application.EmailWriter;
import onsite.career.application.FollowUp;
import onsite.career.application.InterviewReport;
import onsite.career.application.PastInterview;
import onsite.career.application.TrackedApplication;
import onsite.exercise.interview.Level;

/// View model of one application.
///
/// @param interviews those ahead, in order
/// @param problems the company's list, or the attached one
/// @param offers the ids of the company's offers
/// @param report a report that was refused
/// @param since the form for when it reached its stage, or ended
public record ApplicationView(
        ApplicationBoard board,
        TrackedApplication application,
        boolean isPlanned,
        Level level,
        List<InterviewView> interviews,
        Optional<CompanyListProgress> problems,
        List<String> offers,
        Optional<Form> report,
        ApplicationForm form,
        ApplicationForm since) {

    /// A link, or a form if it has fields.
    public record Action(String words, String address, Map<String, String> fields) {
        static Action link(String words, String address) {
            return new Action(words, address, Map.of());
        }
    }

    public record Event(String date, String what) {}

    /// An email to edit and copy.
    ///
    /// @param sender the candidate's name; empty if nobody entered it
    /// @param signature the form that asks for it
    public record EmailDraft(
            String id, String company, EmailType letter, Email email, String sender, Form signature, String title) {

        /// Whether the candidate has to fill in something besides their name.
        public boolean hasGaps() {
            return email.text().replace(EmailWriter.NO_SENDER, "").contains("[");
        }
    }

    /// The next step; empty if nothing is left to do.
    public Optional<FollowUp> next() {
        return board.followUps().stream()
                .filter(each -> each.application().equals(application))
                .findFirst();
    }

    /// When it last changed, in milliseconds, to undo that.
    public long lastChange() {
        return application.changes().getLast().at().toEpochMilli();
    }

    /// The history leaves out edits to dates and notes, so the label has to say when it's one of those that goes.
    public String undoLabel() {
        int last = application.changes().size() - 1;
        if (last == 0) {
            return "Remove this application";
        }
        return BoardPresenter.words(application, last).isEmpty() ? "Undo your last edit" : "Undo the last change";
    }

    /// The next step's date in words, or why nothing is left to do.
    public String when() {
        return next().map(this::when).orElseGet(this::nothing);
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

    /// The page's main button; empty if the candidate only has to wait.
    public Optional<Action> action() {
        // An email that isn't due yet appears only in the list of emails.
        return next().filter(each -> each.due() || each.letter().isEmpty()).map(this::action);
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
        if (!date.isAfter(board.today())) {
            return Action.link("Open the checklist", "/day");
        }
        return isPlanned
                ? Action.link("See your plan", "/plan")
                : new Action("Plan for this interview", "/plan/interview", Map.of("application", application.id()));
    }

    public String address() {
        return BoardPresenter.address(application.id());
    }

    /// The latest first.
    public List<PastInterview> past() {
        return PastInterview.of(application, board.today());
    }

    /// The values of the form for an interview's report.
    public Form reportForm(PastInterview interview) {
        return report.filter(
                        typed -> typed.value("date").equals(interview.date().toString()))
                .orElseGet(() -> new Form(Map.of(
                        "feeling",
                                interview
                                        .report()
                                        .flatMap(InterviewReport::feeling)
                                        .map(InterviewReport.Feeling::id)
                                        .orElse(""),
                        "asked", interview.report().map(InterviewReport::asked).orElse(""))));
    }

    public String newOffer() {
        return FormParams.address("/offers/new", Map.of("company", application.company()));
    }

    public List<Event> history() {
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
