package onsite.app.career.applications;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import onsite.app.career.offers.ApplicationOffers;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.html.Form;
import onsite.app.platform.practice.CompanyListProgress;
import onsite.app.platform.schedule.ApplicationStore;
import onsite.app.platform.store.DraftKey;
import onsite.app.platform.store.SubmissionId;
import onsite.app.platform.store.erasure.Erasable;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.FormParams;
import onsite.app.platform.web.JsonResponses;
import onsite.app.platform.web.PageLayout.Section;
import onsite.app.platform.web.RepeatedForms;
import onsite.app.platform.web.Routes;
import onsite.career.application.Application;
import onsite.career.application.ApplicationBoard;
import onsite.career.application.ApplicationOutcome;
import onsite.career.application.ApplicationStage;
import onsite.career.application.Appointment;
import onsite.career.application.TrackedApplication;
import onsite.exercise.KebabCaseEnum;
import onsite.exercise.Slug;
import onsite.exercise.interview.Company;

/// Routes for the application board and for a single application.
public record ApplicationPages(AppContext app, Forecast forecast) implements Routes {

    /// The form that the page shows again, because it was refused.
    record Typed(
            Optional<ApplicationForm> details,
            Optional<ApplicationForm> since,
            Optional<RoundsForm> rounds,
            Optional<Form> report) {

        static final Typed NOTHING = new Typed(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());

        Typed withDetails(ApplicationForm form) {
            return new Typed(Optional.of(form), since, rounds, report);
        }

        Typed withSince(ApplicationForm form) {
            return new Typed(details, Optional.of(form), rounds, report);
        }

        Typed with(RoundsForm form) {
            return new Typed(details, since, Optional.of(form), report);
        }

        Typed withReport(Form form) {
            return new Typed(details, since, rounds, Optional.of(form));
        }
    }

    private static final String PATH = "/applications";
    private static final String ONE = PATH + "/{id}";

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get(PATH, context -> showBoard(app.user(context), context, ApplicationForm.on(app.today())));
        routes.post(PATH, RepeatedForms.once(app.withUser(this::add)));
        new ApplicationImportPages(app).addTo(routes); // before the addresses with an id
        routes.get(PATH + ".ics", app.withUser(this::calendar));
        routes.get(ONE, context -> show(app.user(context), context, Typed.NOTHING));
        new InterviewRoutes(this).addTo(routes);
        routes.post(ONE, app.withUser(this::edit));
        routes.post(ONE + "/move", app.withUser(this::move));
        routes.post(ONE + "/since", app.withUser(this::correctDate));
        routes.post(ONE + "/done", app.withUser(this::finish));
        routes.post(ONE + "/undo", app.withUser(this::undo));
        routes.post(ONE + "/restore", app.withUser(this::restore));
    }

    static ApplicationBoard board(AppContext app, UserContext user) {
        return new ApplicationStore(user.journal()).board(app.zone(), app.today());
    }

    static TrackedApplication application(Context context, ApplicationBoard board) {
        return board.all().stream()
                .filter(each -> each.id().equals(context.pathParam("id")))
                .findFirst()
                .orElseThrow(() -> Refusals.notFound("No such application", "This application doesn't exist."));
    }

    private void showBoard(UserContext user, Context context, ApplicationForm adding) {
        var view = new BoardPresenter(board(app, user), app)
                .view(FormParams.query(context, "changed"), removed(user, context), adding);
        app.show(context, "career/applications/applications", "Applications", Section.JOBS, view);
    }

    private static Optional<BoardView.Removed> removed(UserContext user, Context context) {
        Optional<SubmissionId> id = FormParams.query(context, "removed").flatMap(SubmissionId::of);
        Optional<Instant> change = FormParams.query(context, "at").flatMap(ApplicationPages::instant);
        if (id.isEmpty() || change.isEmpty()) {
            return Optional.empty();
        }
        return new ApplicationStore(user.journal())
                .removed(id.get(), change.get())
                .map(company ->
                        new BoardView.Removed(id.get().text(), change.get().toEpochMilli(), company));
    }

    private static Optional<Instant> instant(String millis) {
        return millis.matches("\\d{1,15}")
                ? Optional.of(Instant.ofEpochMilli(Long.parseLong(millis)))
                : Optional.empty();
    }

    private void restore(UserContext user, Context context) {
        Optional<Instant> change = instant(FormParams.text(context, "at", 20));
        SubmissionId.of(context.pathParam("id"))
                .filter(_ -> change.isPresent())
                .ifPresent(id -> new ApplicationStore(user.journal()).restore(id, change.orElseThrow(), app.now()));
        context.redirect(PATH, HttpStatus.SEE_OTHER);
    }

    private void add(UserContext user, Context context) {
        ApplicationForm form = ApplicationForm.typed(context, "company", "role", "link", "on");
        Optional<Application> added = form.read(Application.to("", ""), app.today());
        LocalDate on = context.formParam("on") == null
                ? app.today()
                : form.pastDay(app.today()).orElse(app.today());
        if (form.hasComplaints()) {
            context.status(HttpStatus.UNPROCESSABLE_CONTENT);
            showBoard(user, context, form);
            return;
        }
        Optional<TrackedApplication> planned = madeByPlan(user, added.orElseThrow());
        if (planned.isPresent()) {
            complete(user, planned.get(), added.get(), on);
            toBoard(context, planned.get().id());
            return;
        }
        Instant now = app.now();
        SubmissionId id = SubmissionId.next(now, app.random());
        new ApplicationStore(user.journal())
                .begin(id, added.orElseThrow(), Optional.of(on).filter(app.today()::isAfter), now);
        toBoard(context, id.text());
    }

    /// The application that a plan made for the same company. It has an interview, but no role yet.
    private Optional<TrackedApplication> madeByPlan(UserContext user, Application added) {
        Slug company = user.interviews().profiles().slug(added.company());
        Set<String> planned = user.interviews().ahead().stream()
                .filter(each -> each.company().map(Company::slug).equals(Optional.of(company)))
                .flatMap(each -> each.application().stream())
                .collect(Collectors.toSet());
        return board(app, user)
                .open()
                .filter(each -> planned.contains(each.id()) && each.now().role().isEmpty())
                .findFirst();
    }

    /// Adds the role, and the day on which the candidate applied, before the first change.
    private void complete(UserContext user, TrackedApplication planned, Application added, LocalDate on) {
        TrackedApplication.Change first = planned.changes().getFirst();
        if (on.isBefore(first.on())) {
            new ApplicationStore(user.journal())
                    .begin(
                            new SubmissionId(planned.id()),
                            added,
                            Optional.of(on),
                            first.at().minusMillis(1));
        }
        change(user, planned, planned.now().withJob(added.role(), added.link().or(planned.now()::link)));
    }

    /// The candidate often enters a change days after it happened.
    private void correctDate(UserContext user, Context context) {
        TrackedApplication application = application(user, context);
        ApplicationForm form = ApplicationForm.typed(context, "on");
        LocalDate on = form.pastDay(app.today()).orElse(application.since());
        if (form.hasComplaints()) {
            refuse(user, context, Typed.NOTHING.withSince(form));
            return;
        }
        if (!on.equals(application.since())) {
            new ApplicationStore(user.journal())
                    .date(
                            new SubmissionId(application.id()),
                            application.reached().at(),
                            on,
                            app.now());
        }
        toApplication(context);
    }

    static void toBoard(Context context, String changed) {
        context.redirect(PATH + "?changed=" + changed, HttpStatus.SEE_OTHER);
    }

    private void calendar(UserContext user, Context context) {
        context.contentType("text/calendar; charset=utf-8")
                .header("Content-Disposition", "attachment; filename=applications.ics")
                .result(ApplicationCalendar.of(
                        board(app, user), new ApplicationStore(user.journal()).revision(), app.now()));
    }

    TrackedApplication application(UserContext user, Context context) {
        return application(context, board(app, user));
    }

    void refuse(UserContext user, Context context, Typed typed) {
        show(user, context.status(HttpStatus.UNPROCESSABLE_CONTENT), typed);
    }

    private void show(UserContext user, Context context, Typed typed) {
        ApplicationBoard board = board(app, user);
        TrackedApplication application = application(context, board);
        Application now = application.now();
        var view = new ApplicationView(
                board,
                application,
                user.interviews().unplanned().stream()
                        .noneMatch(each -> each.application().equals(Optional.of(application.id()))),
                user.level(),
                new InterviewViews(user, forecast, application, app.today()).all(typed.rounds()),
                CompanyListProgress.of(user.interviews().profiles().of(now), user.practice()),
                new ApplicationOffers(user).of(now),
                typed.report(),
                typed.details().orElseGet(() -> ApplicationForm.of(now)),
                typed.since().orElseGet(() -> ApplicationForm.on(application.since())));
        app.show(context, "career/applications/application", application.company(), Section.JOBS, view);
    }

    void change(UserContext user, TrackedApplication application, Application after) {
        if (!after.equals(application.now())) {
            new ApplicationStore(user.journal())
                    .add(new SubmissionId(application.id()), after, Optional.empty(), app.now());
        }
    }

    private static void toApplication(Context context) {
        context.redirect(PATH + "/" + context.pathParam("id"), HttpStatus.SEE_OTHER);
    }

    private void edit(UserContext user, Context context) {
        TrackedApplication application = application(user, context);
        ApplicationForm form = ApplicationForm.details(context);
        Optional<Application> read = form.read(application.now(), app.today());
        Optional<Application> opened =
                opened(context, application).filter(each -> ApplicationForm.differ(each, application.now()));
        if (opened.isPresent() && !read.equals(Optional.of(application.now()))) {
            context.status(HttpStatus.CONFLICT);
            show(user, context, Typed.NOTHING.withDetails(form.outdated(opened.get(), application.now())));
        } else if (read.isEmpty()) {
            refuse(user, context, Typed.NOTHING.withDetails(form));
        } else {
            change(user, application, read.get());
            user.drafts().closeForm(context);
            toApplication(context);
        }
    }

    /// The version that the form was opened with; empty if the form doesn't name one. An undone version is blank.
    private static Optional<Application> opened(Context context, TrackedApplication application) {
        return Optional.ofNullable(context.formParam("seen"))
                .map(_ -> application.changes().stream()
                        .filter(change -> !FormParams.isOutdated(context, change.at()))
                        .map(TrackedApplication.Change::after)
                        .findFirst()
                        .orElse(Application.to("", "")));
    }

    /// Moves an application to another stage, or closes it.
    private void move(UserContext user, Context context) {
        TrackedApplication application = application(user, context);
        Application now = application.now();
        String to = FormParams.text(context, "to", 20);
        Application after = KebabCaseEnum.of(ApplicationStage.class, to)
                .map(stage -> stage == now.stage() && now.isOpen() ? now : now.movedTo(stage, app.today()))
                .or(() -> KebabCaseEnum.of(ApplicationOutcome.class, to).map(now::ended))
                .orElseThrow(() ->
                        Refusals.invalid("No such stage", "Choose one of the stages on the page, not '" + to + "'."));
        change(user, application, after);
        if (context.formParam("stay") != null) {
            toApplication(context);
        } else {
            toBoard(context, application.id());
        }
    }

    /// Marks the planned task as done.
    private void finish(UserContext user, Context context) {
        TrackedApplication application = application(user, context);
        List<Appointment> dates = new ArrayList<>(application.now().dates());
        application
                .now()
                .dates(Appointment.Kind.OTHER)
                .findFirst()
                .or(application.now()::next)
                .ifPresent(dates::remove);
        change(user, application, application.now().with(dates));
        toApplication(context);
    }

    /// Notes that an undo discards stay among the form's versions, in the format of `form-draft.js`.
    private void keepNotes(UserContext user, TrackedApplication application) {
        String notes = application.now().notes();
        int changes = application.changes().size();
        if (changes > 1
                && !notes.isBlank()
                && !notes.equals(application.changes().get(changes - 2).after().notes())) {
            var fields = JsonResponses.object();
            fields.putArray("notes").add("").add(notes);
            var draft = DraftKey.OfText.form(Erasable.Type.APPLICATION.draft(application.id()));
            user.journal().drafts().setAside(draft, fields.toString(), app.now());
        }
    }

    /// Undoes the last change, unless another one has happened since.
    private void undo(UserContext user, Context context) {
        TrackedApplication application = application(user, context);
        Instant last = application.changes().getLast().at();
        if (FormParams.text(context, "at", 20).equals(String.valueOf(last.toEpochMilli()))) {
            keepNotes(user, application);
            new ApplicationStore(user.journal()).undo(new SubmissionId(application.id()), last, app.now());
        }
        if (application.changes().size() == 1) {
            context.redirect(
                    PATH + "?removed=" + application.id() + "&at=" + last.toEpochMilli(), HttpStatus.SEE_OTHER);
        } else if (context.formParam("stay") != null) {
            toApplication(context);
        } else {
            context.redirect(PATH, HttpStatus.SEE_OTHER);
        }
    }
}
