package onsite.app.career.applications;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.html.Form;
import onsite.app.platform.store.JournalEntries;
import onsite.app.platform.store.JournalEntryKind.Text;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.FormParams;
import onsite.app.platform.web.PageLayout.Section;
import onsite.app.platform.web.RepeatedForms;
import onsite.app.platform.web.Routes;
import onsite.career.application.ApplicationBoard;
import onsite.career.application.Appointment;
import onsite.career.application.FollowUp;
import onsite.exercise.interview.InterviewDayGuide;

/// Routes for the interview day page: checklists, a breathing exercise, and the candidate's list of wins.
public record InterviewDayPages(AppContext app) implements Routes {
    private static final InterviewDayGuide NOTHING =
            new InterviewDayGuide(List.of(), new InterviewDayGuide.Breathing(4, 4, 4, 4, 5), List.of(), List.of());

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get("/day", context -> show(app.user(context), context, new Form(Map.of())));
        routes.post("/day/wins", RepeatedForms.once(app.withUser(this::add)));
        routes.post("/day/wins/{id}/strike", app.withUser(this::strike));
    }

    private void show(UserContext user, Context context, Form form) {
        ApplicationBoard board = ApplicationPages.board(app, user);
        var view = new InterviewDayView(
                app.interview().day().orElse(NOTHING),
                nextInterview(board),
                board.today(),
                wins(user).current().reversed().stream()
                        .map(win ->
                                new InterviewDayView.Noted(win.id(), win.body().text(), app.formatted(win.addedAt())))
                        .toList(),
                form);
        app.show(context, "career/applications/day", "Interview day", Section.JOBS, view);
    }

    private static Optional<FollowUp> nextInterview(ApplicationBoard board) {
        return board.fixed().stream()
                .filter(each -> each.is(Appointment.Kind.INTERVIEW))
                .findFirst();
    }

    private void add(UserContext user, Context context) {
        var form = new Form(FormParams.typed(context, List.of("text"), Integer.MAX_VALUE));
        String text = form.value("text");
        form.require("text", "Write down something that went well.");
        if (text.length() > Text.CHARACTERS_MAX) {
            form.complain("text", "Use at most " + Text.CHARACTERS_MAX + " characters.");
        }
        if (form.hasComplaints()) {
            context.status(HttpStatus.UNPROCESSABLE_CONTENT);
            show(user, context, form);
            return;
        }
        wins(user).put(app.newId().text(), new Text(text), app.now());
        context.redirect("/day#wins", HttpStatus.SEE_OTHER);
    }

    private void strike(UserContext user, Context context) {
        String id = context.pathParam("id");
        if (wins(user).find(id).isEmpty()) {
            throw Refusals.notFound("No such win", "This note no longer exists.");
        }
        wins(user).remove(id, app.now());
        context.redirect("/day#wins", HttpStatus.SEE_OTHER);
    }

    private static JournalEntries<Text> wins(UserContext user) {
        return user.journal().entries(ApplicationEntries.WIN);
    }
}
