package onsite.app.group.sharing;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.util.List;
import java.util.Optional;
import onsite.app.group.people.MemberStore;
import onsite.app.group.sharing.SharedWorkView.CommentForm;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.store.SubmissionId;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.FormParams;
import onsite.app.platform.web.Member;
import onsite.app.platform.web.PageLayout.Section;
import onsite.app.platform.web.RepeatedForms;
import onsite.app.platform.web.RequestIdentity;
import onsite.app.platform.web.Role;
import onsite.app.platform.web.RouteAccess;
import onsite.app.platform.web.Routes;

/// Routes for reading and commenting on a member's work, as its owner and as a teacher.
public record SharedWorkPages(AppContext app, SharedWorkLoader loader) implements Routes {
    private static final String OWN = "/shared";
    private static final String TEACHERS = "/teaching/work";

    static String ownAddress(String work) {
        return OWN + "/" + work;
    }

    public static String teachersAddress(Member owner, String work) {
        return TEACHERS + "/" + owner.id() + "/" + work;
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get(OWN + "/{id}", context -> open(context, own(context)));
        routes.post(OWN + "/{id}/comments", RepeatedForms.once(context -> comment(context, own(context))));
        routes.post(OWN + "/{id}/share", this::share);
        routes.post(OWN + "/{id}/withdraw", this::withdraw);

        String work = TEACHERS + "/{member}/{id}";
        routes.get(TEACHERS, this::list, RouteAccess.TEACHER);
        routes.get(work, context -> open(context, shared(context)), RouteAccess.TEACHER);
        routes.post(
                work + "/comments",
                RepeatedForms.once(context -> comment(context, shared(context))),
                RouteAccess.TEACHER);
        routes.post("/teaching/comments/{id}/delete", this::erase, RouteAccess.TEACHER);
    }

    private static Member reader(Context context) {
        return RequestIdentity.of(context).signedIn();
    }

    private SharedWork own(Context context) {
        Member member = reader(context);
        if (member.role() != Role.MEMBER) {
            throw Refusals.notFound("Nothing to share", "Only members can share their work with teachers.");
        }
        return loader.forOwner(member, context.pathParam("id"))
                .orElseThrow(() -> Refusals.notFound("Not found", "You have no such submission or finished round."));
    }

    private SharedWork shared(Context context) {
        return new MemberStore(app.store())
                .withId(context.pathParam("member"))
                .flatMap(owner -> loader.forTeachers(owner, context.pathParam("id")))
                .orElseThrow(() -> Refusals.notFound("Not shared", "This work isn't shared with you, or is gone."));
    }

    private void list(Context context) {
        List<Inbox.Item> items = new Inbox(app).ofTeachers(new MemberStore(app.store()).all());
        app.show(context, "group/sharing/list", "Shared with you", Section.TEACHING, items);
        context.header("Cache-Control", "no-store");
    }

    private void open(Context context, SharedWork work) {
        new Comments(app).markRead(work, !reader(context).equals(work.owner()));
        show(context, work, form(context, work, "", ""));
    }

    /// A link or a form that names no line of this work is about the whole.
    private static CommentForm form(Context context, SharedWork work, String text, String complaint) {
        String file = FormParams.query(context, "file").orElse("");
        int line = FormParams.query(context, "line")
                .filter(number -> number.matches("\\d{1,6}"))
                .map(Integer::parseInt)
                .orElse(0);
        return work.hasLine(file, line)
                ? new CommentForm(file, line, text, complaint)
                : new CommentForm("", 0, text, complaint);
    }

    private SharedWorkView view(Context context, SharedWork work, CommentForm form) {
        List<SharedWorkView.Posted> comments = new Comments(app)
                .on(work.owner().person(), work.id()).stream()
                        .map(entry ->
                                new SharedWorkView.Posted(entry.id(), entry.body(), app.formatted(entry.addedAt())))
                        .toList();
        return new SharedWorkView(work, reader(context), comments, form);
    }

    private void show(Context context, SharedWork work, CommentForm form) {
        SharedWorkView view = view(context, work, form);
        app.show(context, "group/sharing/work", work.title(), view.isOwn() ? Section.TODAY : Section.TEACHING, view);
        // The Back button mustn't show work that a member has since taken back.
        context.header("Cache-Control", "no-store");
    }

    private void comment(Context context, SharedWork work) {
        String text = Comment.typed(context);
        Optional<String> complaint = Comment.complaint(text);
        // The member may have taken the work back in another tab, and then this form didn't say that it shares.
        if (complaint.isEmpty()
                && work.isPrivate()
                && !FormParams.field(context, "share").equals("yes")) {
            complaint = Optional.of("Your teachers can't see this " + work.noun() + ", so sending this shares it.");
        }
        CommentForm form = form(context, work, text, complaint.orElse(""));
        if (complaint.isPresent()) {
            context.status(HttpStatus.UNPROCESSABLE_CONTENT);
            show(context, work, form);
            return;
        }
        PersonId owner = work.owner().person();
        if (work.isPrivate()) {
            new ThreadStore(app.store()).share(owner, work.id(), app.now());
        }
        SubmissionId id = app.newId();
        new Comments(app).add(owner, work.id(), id, Comment.by(reader(context), form.file(), form.line(), text));
        app.user(context).drafts().closeForm(context);
        context.redirect(view(context, work, form).address() + "#comment-" + id, HttpStatus.SEE_OTHER);
    }

    private void share(Context context) {
        SharedWork work = own(context);
        new ThreadStore(app.store()).share(work.owner().person(), work.id(), app.now());
        context.redirect(ownAddress(work.id()), HttpStatus.SEE_OTHER);
    }

    /// Works even while a mock round hides the page.
    private void withdraw(Context context) {
        String work = context.pathParam("id");
        UserContext user = app.user(context);
        boolean hadThread = new ThreadStore(app.store()).unshare(user.person(), work);
        if (!hadThread && SharedWorkLoader.submission(user, work).isEmpty()) {
            throw Refusals.notFound("Not shared", "You haven't shared this.");
        }
        context.redirect(ownAddress(work), HttpStatus.SEE_OTHER);
    }

    private void erase(Context context) {
        if (!new Comments(app).erase(reader(context), context.pathParam("id"))) {
            throw Refusals.notFound("No such comment", "This comment is gone, or somebody else wrote it.");
        }
        String back = FormParams.field(context, "back");
        context.redirect(back.matches("/teaching[\\w/-]*") ? back : "/teaching", HttpStatus.SEE_OTHER);
    }
}
