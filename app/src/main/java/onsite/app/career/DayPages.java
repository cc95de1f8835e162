package onsite.app.career;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.desk.House;
import onsite.app.desk.Visit;
import onsite.app.store.Entries;
import onsite.app.store.Kind;
import onsite.app.store.Kind.Text;
import onsite.app.store.SubmissionId;
import onsite.app.web.Chrome;
import onsite.app.web.Form;
import onsite.app.web.Forms;
import onsite.app.web.Moment;
import onsite.app.web.Refusal;
import onsite.app.web.Routes;
import onsite.career.application.Appointment;
import onsite.career.application.Board;
import onsite.career.application.FollowUp;
import onsite.exercise.interview.Day;

/// Routes for the interview day page: checklists, a breathing exercise, and the candidate's list of wins.
public final class DayPages implements Routes {
    private static final Day NOTHING = new Day(List.of(), new Day.Breathing(4, 4, 4, 4, 5), List.of(), List.of());

    private final House house;

    public DayPages(House house) {
        this.house = house;
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get("/day", context -> show(house.visit(context), context, new Form(Map.of())));
        routes.post("/day/wins", this::add);
        routes.post("/day/wins/{id}/strike", this::strike);
    }

    private void show(Visit visit, Context context, Form form) {
        Board board = ApplicationPages.board(house, visit);
        var view = new DayView(
                house.interview().day().orElse(NOTHING),
                nextInterview(board),
                board.today(),
                wins(visit).current().reversed().stream()
                        .map(win -> new DayView.Noted(
                                win.id(), win.body().text(), Moment.of(win.addedAt(), house.now(), house.zone())))
                        .toList(),
                form);
        house.show(context, "career/day", "Interview day", Chrome.Section.JOBS, view);
    }

    private static Optional<FollowUp> nextInterview(Board board) {
        return board.fixed().stream()
                .filter(each -> each.is(Appointment.Kind.INTERVIEW))
                .findFirst();
    }

    private void add(Context context) {
        Visit visit = house.visit(context);
        var form = new Form(Forms.typed(context, List.of("text"), Integer.MAX_VALUE));
        String text = form.value("text");
        form.require("text", "Write down something that went well.");
        if (text.length() > Text.CHARACTERS_MAX) {
            form.complain("text", "Use at most " + Text.CHARACTERS_MAX + " characters.");
        }
        if (form.hasComplaints()) {
            context.status(HttpStatus.UNPROCESSABLE_CONTENT);
            show(visit, context, form);
            return;
        }
        wins(visit).put(SubmissionId.next(house.now(), house.random()).text(), new Text(text), house.now());
        context.redirect("/day#wins", HttpStatus.SEE_OTHER);
    }

    private void strike(Context context) {
        Visit visit = house.visit(context);
        String id = context.pathParam("id");
        if (wins(visit).find(id).isEmpty()) {
            throw new Refusal(404, "No such win", "This note no longer exists.");
        }
        wins(visit).remove(id, house.now());
        context.redirect("/day#wins", HttpStatus.SEE_OTHER);
    }

    private static Entries<Text> wins(Visit visit) {
        return visit.journal().entries(Kind.WIN);
    }
}
