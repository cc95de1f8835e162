package onsite.app.study.erase;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.util.List;
import java.util.stream.Stream;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.html.Page;
import onsite.app.platform.store.erasure.Erasable;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.FormParams;
import onsite.app.platform.web.PageLayout.Section;
import onsite.app.platform.web.Paging;
import onsite.app.platform.web.Routes;
import onsite.app.study.erase.ErasableNames.Item;

/// Lists everything that a person can delete, and erases all of it at once.
public record ErasePages(AppContext app) implements Routes {
    public static final String PATH = "/erase";
    public static final String EVERYTHING = PATH + "/everything";

    /// @param groups only those that have something
    /// @param notice what just happened; may be empty
    public record Overview(List<Group> groups, String notice) {}

    /// @param open whether the person is working in it
    public record Group(String id, String title, Page<Item> items, boolean open) {}

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get(PATH, app.withUser(this::showAll));
        routes.get(
                EVERYTHING,
                context -> app.show(
                        context,
                        "study/erase/everything",
                        "Erase everything",
                        Section.NONE,
                        Confirmation.remainingCopies(app, context)));
        routes.post(EVERYTHING, app.withUser(this::eraseEverything));
    }

    static String afterDeleting(Erasable.Type type) {
        return PATH + "?deleted=" + type.id();
    }

    private void showAll(UserContext user, Context context) {
        var names = new ErasableNames(app, user);
        List<Erasable> all = user.journal().trash().outside();
        String deleted = FormParams.query(context, "deleted").orElse("");
        List<Group> groups = Stream.of(Erasable.Type.values())
                .map(type -> new Group(
                        type.id(),
                        ErasableNames.noun(type),
                        Paging.of(context)
                                .named(type.id())
                                .page(
                                        all.stream()
                                                .filter(thing -> thing.type() == type)
                                                .toList(),
                                        PATH + "#" + type.id())
                                .map(names::item),
                        type.id().equals(deleted) || context.queryParam(type.id()) != null))
                .filter(group -> group.items().total() > 0)
                .toList();
        String notice = FormParams.query(context, "erased").isPresent()
                ? "Everything is erased."
                : deleted.isEmpty() ? "" : "It's in the Trash.";
        app.show(context, "study/erase/overview", "Erase data", Section.NONE, new Overview(groups, notice));
    }

    private void eraseEverything(UserContext user, Context context) {
        if (!FormParams.field(context, "confirmation").strip().equalsIgnoreCase("erase")) {
            throw Refusals.invalid("Nothing was erased", "To erase everything, type the word “erase” first.");
        }
        user.journal().erasures().eraseEverything(app.now());
        context.redirect(PATH + "?erased=everything", HttpStatus.SEE_OTHER);
    }
}
