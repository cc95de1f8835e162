package onsite.app.career;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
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
import onsite.app.web.Refusal;
import onsite.app.web.Routes;
import onsite.career.application.Board;
import onsite.career.application.Letter;
import onsite.career.application.Letters;
import onsite.career.application.Tracked;
import onsite.exercise.Identified;

/// Routes for an application's email drafts.
public final class EmailPages implements Routes {
    private static final String PATH = "/applications/{id}/write/{letter}";

    private final House house;

    public EmailPages(House house) {
        this.house = house;
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get(PATH, context -> write(house.visit(context), context, new Form(Map.of())));
        routes.post(PATH, this::sent);
        routes.post(PATH + "/signature", this::sign);
    }

    private static Letter letter(Context context) {
        return Identified.of(Letter.class, context.pathParam("letter"))
                .orElseThrow(() -> new Refusal(404, "No such email", "This email doesn't exist."));
    }

    private void write(Visit visit, Context context, Form name) {
        Board board = ApplicationPages.board(house, visit);
        Tracked application = ApplicationPages.application(context, board);
        Letter letter = letter(context);
        String sender = signature(visit).only().map(Text::text).orElse("");
        var view = new ApplicationView.Writing(
                application.id(),
                application.company(),
                letter,
                new Letters(board, sender).write(letter, application),
                sender,
                name,
                Letters.title(letter, application.now()));
        house.show(context, "career/letter", view.title(), Chrome.Section.JOBS, view);
    }

    private void sent(Context context) {
        Visit visit = house.visit(context);
        Board board = ApplicationPages.board(house, visit);
        Tracked application = ApplicationPages.application(context, board);
        Letter letter = letter(context);
        if (!application.sent(letter).contains(board.today())) { // a second click changes nothing
            visit.journal()
                    .applications()
                    .add(
                            new SubmissionId(application.id()),
                            application.now().after(letter, board.today()),
                            Optional.of(letter),
                            house.now());
        }
        ApplicationPages.toBoard(context, application.id());
    }

    private static Entries<Text> signature(Visit visit) {
        return visit.journal().entries(Kind.SIGNATURE);
    }

    private void sign(Context context) {
        Visit visit = house.visit(context);
        ApplicationForm form = ApplicationForm.typed(context, "name");
        form.require("name", "Enter your name.");
        if (form.hasComplaints()) {
            context.status(HttpStatus.UNPROCESSABLE_CONTENT);
            write(visit, context, form);
            return;
        }
        signature(visit).put(new Text(form.value("name")), house.now());
        context.redirect(
                BoardPage.letter(BoardPage.address(context.pathParam("id")), letter(context)), HttpStatus.SEE_OTHER);
    }
}
