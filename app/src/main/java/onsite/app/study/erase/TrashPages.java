package onsite.app.study.erase;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import onsite.app.platform.cards.CardAllowance;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.html.Page;
import onsite.app.platform.store.erasure.Erasable;
import onsite.app.platform.text.RefusalException;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.FormParams;
import onsite.app.platform.web.PageLayout.Section;
import onsite.app.platform.web.Paging;
import onsite.app.platform.web.Routes;
import onsite.app.platform.web.TrashLink;
import onsite.app.study.erase.ErasableNames.Item;
import onsite.exercise.KebabCaseEnum;

/// The Trash: deletes, restores and erases one thing, or erases everything in it.
public record TrashPages(AppContext app) implements Routes {
    public static final String EMPTY = TrashLink.PATH + "/empty";

    private static final Map<String, String> NOTICES = Map.of(
            "deleted", "It's in the Trash.",
            "restored", "It's back where it was.",
            "erased", "It's erased.",
            "emptied", "Everything that was in the Trash is erased.");

    /// @param notice what just happened; may be empty
    public record View(Page<Item> items, String notice) {}

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get(TrashLink.PATH, app.withUser(this::show));
        routes.get(TrashLink.DELETE, app.withUser(this::askToDelete));
        routes.post(TrashLink.DELETE, app.withUser(this::delete));
        routes.post(TrashLink.RESTORE, app.withUser(this::restore));
        routes.get(TrashLink.ERASE, app.withUser(this::askToErase));
        routes.post(TrashLink.ERASE, app.withUser(this::erase));
        routes.get(EMPTY, app.withUser(this::askToEmpty));
        routes.post(EMPTY, app.withUser(this::empty));
    }

    private void show(UserContext user, Context context) {
        Page<Item> items = Paging.of(context)
                .page(user.journal().trash().contents(), TrashLink.PATH)
                .map(new ErasableNames(app, user)::item);
        String notice = NOTICES.getOrDefault(FormParams.query(context, "done").orElse(""), "");
        app.show(context, "study/erase/trash", "Trash", Section.NONE, new View(items, notice));
    }

    private void askToDelete(UserContext user, Context context) {
        Erasable thing =
                user.journal().trash().findOutside(type(context), id(context)).orElseThrow(TrashPages::missing);
        String question =
                "Delete " + new ErasableNames(app, user).item(thing).warning().subject();
        List<String> effects = List.of("It goes to the Trash, where you can restore it or erase it for good.");
        new Confirmation(question, effects, "", TrashLink.delete(thing.type(), thing.id()), "Delete")
                .show(app, context);
    }

    private void delete(UserContext user, Context context) {
        user.journal().trash().delete(type(context), id(context), app.now());
        if (context.formParam("stay") == null) {
            done(context, "deleted");
        } else {
            context.redirect(ErasePages.afterDeleting(type(context)), HttpStatus.SEE_OTHER);
        }
    }

    private void restore(UserContext user, Context context) {
        if (!user.journal().trash().restore(type(context), id(context), app.now())) {
            throw Refusals.invalid("No room for these cards", CardAllowance.REFUSAL);
        }
        done(context, "restored");
    }

    private void askToErase(UserContext user, Context context) {
        Erasable thing =
                user.journal().erasures().find(type(context), id(context)).orElseThrow(TrashPages::missing);
        EraseWarning warning = new ErasableNames(app, user).item(thing).warning();
        String address = TrashLink.erase(thing.type(), thing.id()) + (thing.deleted() ? "&deleted=yes" : "");
        Confirmation.ofErasure(app, context, "Erase " + warning.subject(), warning.effects(), address)
                .show(app, context);
    }

    /// A second click must not erase what was written in the place of something in the Trash.
    private void erase(UserContext user, Context context) {
        boolean hasLeftTheTrash = FormParams.query(context, "deleted").isPresent()
                && user.journal().trash().contents(type(context)).stream()
                        .noneMatch(thing -> thing.id().equals(id(context)));
        if (hasLeftTheTrash || !user.journal().erasures().erase(type(context), id(context), app.now())) {
            throw missing();
        }
        done(context, "erased");
    }

    private void askToEmpty(UserContext user, Context context) {
        Stream<String> scopes = user.journal().trash().contents().stream()
                .map(Erasable::type)
                .sorted()
                .map(EraseWarning::scope)
                .distinct();
        List<String> effects =
                Stream.concat(scopes, Stream.of(EraseWarning.STAYS_ERASED)).toList();
        Confirmation.ofErasure(app, context, "Erase everything in the Trash", effects, EMPTY)
                .show(app, context);
    }

    private void empty(UserContext user, Context context) {
        user.journal().erasures().emptyTrash(app.now());
        done(context, "emptied");
    }

    private static void done(Context context, String what) {
        context.redirect(FormParams.address(TrashLink.PATH, Map.of("done", what)), HttpStatus.SEE_OTHER);
    }

    private static Erasable.Type type(Context context) {
        return FormParams.query(context, "type")
                .flatMap(id -> KebabCaseEnum.of(Erasable.Type.class, id))
                .orElseThrow(TrashPages::missing);
    }

    private static String id(Context context) {
        return FormParams.query(context, "id").orElse("");
    }

    private static RefusalException missing() {
        return Refusals.notFound("Nothing here", "You've already deleted or erased this, or it was never saved.");
    }
}
