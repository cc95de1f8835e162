package onsite.app.career.applications;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.util.Map;
import java.util.Optional;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.html.Form;
import onsite.app.platform.schedule.ApplicationStore;
import onsite.app.platform.store.JournalEntries;
import onsite.app.platform.store.JournalEntryKind.Text;
import onsite.app.platform.store.SubmissionId;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.PageLayout.Section;
import onsite.app.platform.web.Routes;
import onsite.career.application.ApplicationBoard;
import onsite.career.application.EmailType;
import onsite.career.application.EmailWriter;
import onsite.career.application.TrackedApplication;
import onsite.exercise.KebabCaseEnum;

/// Routes for an application's email drafts.
public record EmailPages(AppContext app) implements Routes {
    private static final String PATH = "/applications/{id}/write/{letter}";

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get(PATH, context -> write(app.user(context), context, new Form(Map.of())));
        routes.post(PATH, app.withUser(this::sent));
        routes.post(PATH + "/signature", app.withUser(this::sign));
    }

    private static EmailType letter(Context context) {
        return KebabCaseEnum.of(EmailType.class, context.pathParam("letter"))
                .orElseThrow(() -> Refusals.notFound("No such email", "This email doesn't exist."));
    }

    private void write(UserContext user, Context context, Form name) {
        ApplicationBoard board = ApplicationPages.board(app, user);
        TrackedApplication application = ApplicationPages.application(context, board);
        EmailType letter = letter(context);
        String sender = signature(user).only().map(Text::text).orElse("");
        var view = new ApplicationView.EmailDraft(
                application.id(),
                application.company(),
                letter,
                new EmailWriter(board, sender).write(letter, application),
                sender,
                name,
                EmailWriter.title(letter, application.now()));
        app.show(context, "career/applications/letter", view.title(), Section.JOBS, view);
    }

    private void sent(UserContext user, Context context) {
        ApplicationBoard board = ApplicationPages.board(app, user);
        TrackedApplication application = ApplicationPages.application(context, board);
        EmailType letter = letter(context);
        if (!application.sent(letter).contains(board.today())) { // a second click changes nothing
            new ApplicationStore(user.journal())
                    .add(
                            new SubmissionId(application.id()),
                            application.now().after(letter, board.today()),
                            Optional.of(letter),
                            app.now());
        }
        user.drafts().closeForm(context);
        ApplicationPages.toBoard(context, application.id());
    }

    private static JournalEntries<Text> signature(UserContext user) {
        return user.journal().entries(ApplicationEntries.SIGNATURE);
    }

    private void sign(UserContext user, Context context) {
        ApplicationForm form = ApplicationForm.typed(context, "name");
        form.require("name", "Enter your name.");
        if (form.hasComplaints()) {
            context.status(HttpStatus.UNPROCESSABLE_CONTENT);
            write(user, context, form);
            return;
        }
        signature(user).put(new Text(form.value("name")), app.now());
        context.redirect(
                BoardPresenter.letter(BoardPresenter.address(context.pathParam("id")), letter(context)),
                HttpStatus.SEE_OTHER);
    }
}
