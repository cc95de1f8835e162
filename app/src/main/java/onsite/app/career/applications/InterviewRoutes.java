package onsite.app.career.applications;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.html.Form;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.FormParams;
import onsite.app.platform.web.Routes;
import onsite.career.application.Application;
import onsite.career.application.Appointment;
import onsite.career.application.InterviewReport;
import onsite.career.application.PastInterview;
import onsite.career.application.Preparation;
import onsite.career.application.TrackedApplication;
import onsite.exercise.KebabCaseEnum;
import onsite.exercise.interview.LoopPhase;

/// The forms about interviews on an application's page: which phase is next, its rounds, and how it went.
record InterviewRoutes(ApplicationPages pages) implements Routes {

    private static final String ONE = "/applications/{id}";

    @Override
    public void addTo(RoutesConfig routes) {
        routes.post(ONE + "/phase", pages.app().withUser(this::namePhase));
        routes.post(ONE + "/rounds", pages.app().withUser(this::saveRounds));
        routes.post(ONE + "/report", pages.app().withUser(this::report));
    }

    private static LoopPhase phase(Context context) {
        return LoopPhase.of(FormParams.field(context, "phase"))
                .orElseThrow(() -> Refusals.invalid("No such stage", "Choose assessment, screen or onsite."));
    }

    /// Names the phase of the first interview ahead that has none.
    private void namePhase(UserContext user, Context context) {
        TrackedApplication application = pages.application(user, context);
        Application now = application.now();
        LoopPhase phase = phase(context);
        LocalDate today = pages.app().today();
        Optional<LocalDate> day = now.dates(Appointment.Kind.INTERVIEW)
                .filter(each -> now.phaseOf(each).isEmpty() && !each.date().isBefore(today))
                .map(Appointment::date)
                .findFirst();
        day.ifPresent(
                date -> pages.change(user, application, now.inPhase(date, phase).caughtUp(today)));
        redirect(context, phase.id());
    }

    private void saveRounds(UserContext user, Context context) {
        TrackedApplication application = pages.application(user, context);
        Application now = application.now();
        LoopPhase phase = phase(context);
        RoundsForm form = RoundsForm.typed(phase, context);
        Optional<List<Preparation.OwnRound>> rounds = context.formParam("reset") != null
                ? Optional.of(List.of())
                : form.read(user.interviews().profiles().original(now.company()).rounds());
        if (rounds.isEmpty()) {
            pages.refuse(user, context, ApplicationPages.Typed.NOTHING.with(form));
            return;
        }
        pages.change(user, application, now.with(now.prepared().withRounds(phase, rounds.get())));
        redirect(context, phase.id());
    }

    /// A field that the form doesn't have keeps its value: Today only asks how it went.
    private void report(UserContext user, Context context) {
        TrackedApplication application = pages.application(user, context);
        PastInterview interview = PastInterview.of(application, pages.app().today()).stream()
                .filter(each -> each.date().toString().equals(FormParams.field(context, "date")))
                .findFirst()
                .orElseThrow(() -> Refusals.conflict(
                        "No such interview", "This application had no interview on that day. Reload its page."));
        Optional<InterviewReport> before = interview.report();
        String saved = before.map(InterviewReport::asked).orElse("");
        String asked = context.formParam("asked") == null
                ? saved
                : FormParams.field(context, "asked").replace("\r\n", "\n");
        Optional<String> complaint = complaint(context, asked, saved);
        if (complaint.isPresent()) {
            var form = new Form(Map.of(
                    "date",
                    interview.date().toString(),
                    "asked",
                    asked,
                    "feeling",
                    FormParams.field(context, "feeling")));
            form.complain("asked", complaint.get());
            pages.refuse(user, context, ApplicationPages.Typed.NOTHING.withReport(form));
            return;
        }
        var report = new InterviewReport(
                interview.date(),
                interview.phase(),
                KebabCaseEnum.of(InterviewReport.Feeling.class, FormParams.field(context, "feeling"))
                        .or(() -> before.flatMap(InterviewReport::feeling)),
                asked,
                before.map(InterviewReport::forecast).orElseGet(() -> forecast(user, interview)));
        pages.change(
                user,
                application,
                application.now().with(application.now().prepared().with(report)));
        user.drafts().closeForm(context);
        if (context.formParam("skip") != null) {
            context.redirect("/today", HttpStatus.SEE_OTHER);
        } else {
            redirect(context, "on-" + interview.date());
        }
    }

    private static Optional<String> complaint(Context context, String asked, String saved) {
        String seen = context.formParam("seen");
        if (seen != null && !seen.equals(FormParams.seen(saved)) && !asked.contains(saved)) {
            return Optional.of("You saved the text above in another tab. Save again to replace it.");
        }
        if (asked.length() > InterviewReport.ASKED_MAX) {
            return Optional.of(String.format(
                    Locale.US, "Use at most %,d characters. This has %,d.", InterviewReport.ASKED_MAX, asked.length()));
        }
        return Optional.empty();
    }

    private List<String> forecast(UserContext user, PastInterview interview) {
        var views = new InterviewViews(user, pages.forecast(), interview.application(), interview.date());
        return pages.forecast().of(user, views.company(interview.phase()).usualRounds(), interview.date());
    }

    private static void redirect(Context context, String anchor) {
        context.redirect(BoardPresenter.address(context.pathParam("id")) + "#" + anchor, HttpStatus.SEE_OTHER);
    }
}
