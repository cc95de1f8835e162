package onsite.app.career;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import onsite.app.desk.House;
import onsite.app.desk.Visit;
import onsite.app.store.Kind;
import onsite.app.store.StoredTarget;
import onsite.app.store.SubmissionId;
import onsite.app.web.Chrome;
import onsite.app.web.Forms;
import onsite.app.web.Refusal;
import onsite.app.web.Routes;
import onsite.career.application.Application;
import onsite.career.application.Appointment;
import onsite.career.application.Board;
import onsite.career.application.Outcome;
import onsite.career.application.Stage;
import onsite.career.application.Tracked;
import onsite.exercise.Identified;

/// Routes for the application board and for a single application.
public final class ApplicationPages implements Routes {
    private static final String PATH = "/applications";
    private static final String ONE = PATH + "/{id}";

    private final House house;

    public ApplicationPages(House house) {
        this.house = house;
    }

    @Override
    public void addTo(RoutesConfig routes) {
        // Legacy URLs:
        routes.get("/process", context -> context.redirect(PATH));
        routes.post("/process", this::add);
        routes.post("/process/{id}", this::step);
        routes.get(PATH, context -> showBoard(house.visit(context), context, ApplicationForm.on(today())));
        routes.post(PATH, this::add);
        new TablePages(house).addTo(routes); // before the addresses with an id
        routes.get(PATH + ".ics", this::calendar);
        routes.get(ONE, context -> show(house.visit(context), context, Optional.empty(), Optional.empty()));
        routes.post(ONE, this::edit);
        routes.post(ONE + "/move", this::move);
        routes.post(ONE + "/since", this::correctDate);
        routes.post(ONE + "/done", this::finish);
        routes.post(ONE + "/undo", this::undo);
    }

    private LocalDate today() {
        return LocalDate.ofInstant(house.now(), house.zone());
    }

    static Board board(House house, Visit visit) {
        return visit.journal().applications().board(house.zone(), LocalDate.ofInstant(house.now(), house.zone()));
    }

    static Tracked application(Context context, Board board) {
        return board.all().stream()
                .filter(each -> each.id().equals(context.pathParam("id")))
                .findFirst()
                .orElseThrow(() -> new Refusal(404, "No such application", "This application doesn't exist."));
    }

    private void showBoard(Visit visit, Context context, ApplicationForm adding) {
        var view = new BoardPage(board(house, visit), house)
                .view(Optional.ofNullable(context.queryParam("changed")), adding);
        house.show(context, "career/applications", "Applications", Chrome.Section.JOBS, view);
    }

    private void add(Context context) {
        Visit visit = house.visit(context);
        ApplicationForm form = ApplicationForm.typed(context, "company", "role", "link", "on");
        Optional<Application> added = form.read(Application.to("", ""), today());
        LocalDate on = context.formParam("on") == null
                ? today()
                : form.pastDay(today()).orElse(today());
        if (form.hasComplaints()) {
            context.status(HttpStatus.UNPROCESSABLE_CONTENT);
            showBoard(visit, context, form);
            return;
        }
        Instant now = house.now();
        SubmissionId id = SubmissionId.next(now, house.random());
        visit.journal()
                .applications()
                .begin(id, added.orElseThrow(), Optional.of(on).filter(today()::isAfter), now);
        toBoard(context, id.text());
    }

    /// The candidate often enters a change days after it happened.
    private void correctDate(Context context) {
        Visit visit = house.visit(context);
        Tracked application = application(context, board(house, visit));
        ApplicationForm form = ApplicationForm.typed(context, "on");
        LocalDate on = form.pastDay(today()).orElse(application.since());
        if (form.hasComplaints()) {
            context.status(HttpStatus.UNPROCESSABLE_CONTENT);
            show(visit, context, Optional.empty(), Optional.of(form));
            return;
        }
        if (!on.equals(application.since())) {
            visit.journal()
                    .applications()
                    .date(
                            new SubmissionId(application.id()),
                            application.reached().at(),
                            on,
                            house.now());
        }
        toApplication(context);
    }

    static void toBoard(Context context, String changed) {
        context.redirect(PATH + "?changed=" + changed, HttpStatus.SEE_OTHER);
    }

    private void calendar(Context context) {
        Visit visit = house.visit(context);
        context.contentType("text/calendar; charset=utf-8")
                .header("Content-Disposition", "attachment; filename=applications.ics")
                .result(ApplicationCalendar.of(
                        board(house, visit), visit.journal().applications().revision(), house.now()));
    }

    private void show(Visit visit, Context context, Optional<ApplicationForm> typed, Optional<ApplicationForm> since) {
        Board board = board(house, visit);
        Tracked application = application(context, board);
        Optional<LocalDate> planned =
                visit.journal().entries(Kind.TARGET).only().map(StoredTarget::date);
        ApplicationView view = new ApplicationPage(board, application, planned).view(typed, since);
        house.show(context, "career/application", application.company(), Chrome.Section.JOBS, view);
    }

    private void change(Visit visit, Tracked application, Application after) {
        if (!after.equals(application.now())) {
            visit.journal()
                    .applications()
                    .add(new SubmissionId(application.id()), after, Optional.empty(), house.now());
        }
    }

    private static void toApplication(Context context) {
        context.redirect(PATH + "/" + context.pathParam("id"), HttpStatus.SEE_OTHER);
    }

    private void edit(Context context) {
        Visit visit = house.visit(context);
        Tracked application = application(context, board(house, visit));
        ApplicationForm form = ApplicationForm.details(context);
        Optional<Application> read = form.read(application.now(), today());
        Optional<Application> opened =
                opened(context, application).filter(each -> ApplicationForm.differ(each, application.now()));
        if (opened.isPresent() && !read.equals(Optional.of(application.now()))) {
            context.status(HttpStatus.CONFLICT);
            show(visit, context, Optional.of(form.outdated(opened.get(), application.now())), Optional.empty());
        } else if (read.isEmpty()) {
            context.status(HttpStatus.UNPROCESSABLE_CONTENT);
            show(visit, context, Optional.of(form), Optional.empty());
        } else {
            change(visit, application, read.get());
            toApplication(context);
        }
    }

    /// The version that the form was opened with; empty if the form doesn't name one. An undone version is blank.
    private static Optional<Application> opened(Context context, Tracked application) {
        return Optional.ofNullable(context.formParam("seen"))
                .map(_ -> application.changes().stream()
                        .filter(change -> !Forms.isOutdated(context, change.at()))
                        .map(Tracked.Change::after)
                        .findFirst()
                        .orElse(Application.to("", "")));
    }

    /// Moves an application to another stage, or closes it.
    private void move(Context context) {
        Visit visit = house.visit(context);
        Tracked application = application(context, board(house, visit));
        Application now = application.now();
        String to = Forms.text(context, "to", 20);
        Application after = Identified.of(Stage.class, to)
                .map(stage -> stage == now.stage() && now.isOpen() ? now : now.movedTo(stage, today()))
                .or(() -> Identified.of(Outcome.class, to).map(now::ended))
                .orElseThrow(() ->
                        new Refusal(422, "No such stage", "Choose one of the stages on the page, not '" + to + "'."));
        change(visit, application, after);
        if (context.formParam("stay") != null) {
            toApplication(context);
        } else {
            toBoard(context, application.id());
        }
    }

    /// Handles the legacy form: the candidate passed or failed the stage. Idempotent.
    private void step(Context context) {
        Visit visit = house.visit(context);
        Tracked application = application(context, board(house, visit));
        Application now = application.now();
        Application after = switch (Forms.text(context, "outcome", 20)) {
            case "passed" -> now.stage().next().map(now::at).orElse(now);
            case "failed" -> now.ended(Outcome.REJECTED);
            default -> throw new Refusal(422, "No such outcome", "Use 'passed' or 'failed'.");
        };
        String stage = switch (Forms.text(context, "stage", 60)) {
            case "application" -> Stage.APPLIED.id();
            case "committee" -> Stage.ONSITE.id();
            case "start" -> Stage.SIGNED.id();
            case String same -> same;
        };
        if (now.isOpen() && now.stage().id().equals(stage)) {
            change(visit, application, after);
        }
        toBoard(context, application.id());
    }

    /// Marks the planned task as done.
    private void finish(Context context) {
        Visit visit = house.visit(context);
        Tracked application = application(context, board(house, visit));
        List<Appointment> dates = new ArrayList<>(application.now().dates());
        application
                .now()
                .dates(Appointment.Kind.OTHER)
                .findFirst()
                .or(application.now()::next)
                .ifPresent(dates::remove);
        change(visit, application, application.now().with(dates));
        toApplication(context);
    }

    /// Undoes the last change, unless another one has happened since.
    private void undo(Context context) {
        Visit visit = house.visit(context);
        Tracked application = application(context, board(house, visit));
        Instant last = application.changes().getLast().at();
        if (Forms.text(context, "at", 20).equals(String.valueOf(last.toEpochMilli()))) {
            visit.journal().applications().undo(new SubmissionId(application.id()), last, house.now());
        }
        if (context.formParam("stay") != null && application.changes().size() > 1) {
            toApplication(context);
        } else {
            context.redirect(PATH, HttpStatus.SEE_OTHER);
        }
    }
}
