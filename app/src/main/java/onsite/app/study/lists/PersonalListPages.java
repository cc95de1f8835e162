package onsite.app.study.lists;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.html.Form;
import onsite.app.platform.html.Html;
import onsite.app.platform.html.Page;
import onsite.app.platform.html.TypedMarkdown;
import onsite.app.platform.practice.ListProgress;
import onsite.app.platform.problemlists.ProblemList;
import onsite.app.platform.registry.PersonalList;
import onsite.app.platform.schedule.StoredInterviewTarget;
import onsite.app.platform.store.JournalEntries;
import onsite.app.platform.store.JournalEntry;
import onsite.app.platform.text.BadInputException;
import onsite.app.platform.text.RefusalException;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.FormParams;
import onsite.app.platform.web.PageLayout.Section;
import onsite.app.platform.web.Paging;
import onsite.app.platform.web.RepeatedForms;
import onsite.app.platform.web.Routes;
import onsite.app.study.historyimport.ProblemListReader;
import onsite.app.study.imports.ImportPages;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.Problem;
import onsite.exercise.Slug;

/// Routes for the candidate's own lists, on a page that also has their stars and notes.
public record PersonalListPages(AppContext app) implements Routes {
    private static final String PATH = "/lists";

    /// @param plan the target whose plan can follow a list
    /// @param deleted the list that was just deleted
    public record Overview(
            List<ProblemList> lists,
            Optional<StoredInterviewTarget> plan,
            Page<ExerciseListItem> starred,
            Page<Note> notes,
            Optional<JournalEntry<PersonalList>> deleted,
            Form form) {}

    public record Note(ExerciseInfo exercise, Html html) {}

    /// @param offersImport whether the list has marks, and nothing was imported since it was saved
    /// @param seen see [FormParams#seen]
    public record Details(
            ProblemList list,
            Optional<StoredInterviewTarget> plan,
            OrderedListView rows,
            ListReading reading,
            boolean offersImport,
            Form form,
            String seen) {}

    public record Attaching(ListAttachment place, Form form) {}

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get(PATH, app.withUser((user, context) -> showAll(user, context, new Form(Map.of()))));
        routes.post(PATH, RepeatedForms.once(app.withUser(this::create)));
        routes.get(PATH + "/new", app.withUser(this::openNew));
        routes.post(PATH + "/attach", app.withUser(this::attach));
        routes.get(PATH + "/{id}", app.withUser(this::open));
        routes.post(PATH + "/{id}", app.withUser(this::update));
        routes.post(PATH + "/{id}/choose", app.withUser(this::choose));
        routes.post(PATH + "/{id}/order", app.withUser(this::order));
        routes.post(PATH + "/{id}/follow", app.withUser(this::follow));
        routes.post(PATH + "/{id}/delete", app.withUser(this::delete));
        routes.post(PATH + "/{id}/restore", app.withUser(this::restore));
    }

    private void showAll(UserContext user, Context context, Form form) {
        Paging paging = Paging.of(context);
        List<ExerciseListItem> starred =
                items(user, user.exercises().inOrder(user.notebook().starred()).stream());
        Page<Note> notes = paging.named("notes")
                .page(List.copyOf(user.notebook().visibleNotes().entrySet()), PATH + "#notes")
                .map(note -> new Note(
                        user.exercises().find(note.getKey()).orElseThrow(), TypedMarkdown.render(note.getValue())));
        var view = new Overview(
                ProblemList.personal(user.journal()),
                user.target(),
                paging.named("stars").page(starred, PATH + "#stars"),
                notes,
                FormParams.query(context, "deleted")
                        .filter(Slug::isSlug)
                        .flatMap(stored(user)::find)
                        .filter(JournalEntry::removed),
                form);
        app.show(context, "study/lists/personal", "Lists and notes", Section.PRACTICE, view);
    }

    private void open(UserContext user, Context context) {
        PersonalList list = entry(user, context).body();
        showOne(user, context, new Form(Map.of("name", list.name(), "text", list.text())));
    }

    private void showOne(UserContext user, Context context, Form form) {
        ProblemList list = list(user, context);
        JournalEntry<PersonalList> entry = entry(user, context);
        var standings = ExerciseProgress.of(user, Optional.empty(), Optional.empty());
        var rows = new OrderedListView.Builder(
                ListProgress.of(list, user.practice()), standings, user.exercises(), _ -> true);
        ListReading reading = ListReading.of(entry.id(), user.journal(), app.content());
        boolean hasImportedSince = user.journal().imports().current().stream()
                .anyMatch(receipt -> !receipt.at().isBefore(entry.at()));

        var view = new Details(
                list,
                user.target(),
                rows.build(PATH + "/" + list.id(), Paging.of(context)),
                reading,
                reading.hasMarks() && !hasImportedSince,
                form,
                FormParams.seen(Optional.of(entry.at())));
        app.show(context, "study/lists/personal-list", list.name(), Section.PRACTICE, view);
    }

    /// Accepts one of the problems that the page offered for a line.
    private void choose(UserContext user, Context context) {
        JournalEntry<PersonalList> entry = entry(user, context);
        PersonalList list = entry.body();
        if (FormParams.isOutdated(context, entry.at())) {
            throw Refusals.conflict("This list has changed", "Reload the list, and choose again.");
        }
        String number = FormParams.field(context, "line");
        String slug = FormParams.field(context, "problem");
        String text = ListReading.of(entry.id(), user.journal(), app.content()).unplaced().stream()
                .filter(line -> String.valueOf(line.number()).equals(number))
                .flatMap(line -> Stream.concat(
                                line.nearest().stream().map(Problem::slug), Stream.of(ProblemListReader.ELSEWHERE))
                        .filter(choice -> choice.text().equals(slug))
                        .map(choice -> ProblemListReader.choose(list.text(), line.number(), choice)))
                .findFirst()
                .orElseThrow(() -> Refusals.invalid("No such choice", "Reload the list, and choose again."));
        var form = new Form(Map.of("name", list.name(), "text", text));
        change(user, context, form, list.byFrequency());
    }

    /// Switches between the file's order and its frequency column.
    private void order(UserContext user, Context context) {
        PersonalList list = entry(user, context).body();
        var form = new Form(Map.of("name", list.name(), "text", list.text()));
        change(user, context, form, Optional.of(FormParams.field(context, "by").equals("frequency")));
    }

    private List<ExerciseListItem> items(UserContext user, Stream<ExerciseInfo> exercises) {
        var progress = ExerciseProgress.of(user, Optional.empty(), Optional.empty());
        return exercises.map(each -> progress.item(each, Optional.empty())).toList();
    }

    private void openNew(UserContext user, Context context) {
        Optional<ListAttachment> place =
                FormParams.query(context, "application").map(id -> ListAttachment.of(user, id));
        if (place.isPresent()) {
            showNew(context, place.get(), new Form(Map.of("name", place.get().freeName())));
        } else {
            context.redirect(PATH, HttpStatus.SEE_OTHER);
        }
    }

    private void showNew(Context context, ListAttachment place, Form form) {
        String title = "Add a list for " + place.application().company();
        app.show(context, "study/lists/attach", title, Section.PRACTICE, new Attaching(place, form));
    }

    private void create(UserContext user, Context context) {
        Optional<ListAttachment> place = Optional.of(FormParams.field(context, "application"))
                .filter(id -> !id.isEmpty())
                .map(id -> ListAttachment.of(user, id));
        Form form = typed(context);
        if (stored(user).current().size() >= PersonalList.LISTS_MAX) {
            form.complain("name", "You can have up to " + PersonalList.LISTS_MAX + " lists. Delete one first.");
        }
        String id = app.newId().text();
        if (place.isEmpty() && hasMarks(form)) {
            user.drafts().closeForm(context);
            ImportPages.previewList(app, context, form.value("name"), form.value("text"));
        } else if (save(user, context, id, form, Optional.empty())) {
            place.ifPresent(found -> found.attach(Optional.of(id), user.journal(), app.now()));
            // Only the list's own page offers to import its marks.
            Optional<String> back = place.filter(_ ->
                            !ListReading.of(id, user.journal(), app.content()).hasMarks())
                    .map(ListAttachment::address);
            context.redirect(back.orElse(PATH + "/" + id), HttpStatus.SEE_OTHER);
        } else if (place.isPresent()) {
            showNew(context.status(422), place.get(), form);
        } else {
            showAll(user, context.status(422), form);
        }
    }

    private boolean hasMarks(Form form) {
        try {
            return !form.hasComplaints()
                    && form.value("text").length() <= PersonalList.TEXT_MAX
                    && new ProblemListReader(app.content()).hasMarks(form.value("text"));
        } catch (BadInputException _) {
            return false; // the form says why
        }
    }

    /// Attaches a list that the candidate already has. Without the field `list`, it detaches the current one.
    private void attach(UserContext user, Context context) {
        ListAttachment place = ListAttachment.of(user, FormParams.field(context, "application"));
        Optional<String> list = Optional.of(FormParams.field(context, "list")).filter(id -> !id.isEmpty());
        if (list.isPresent()
                && place.lists().stream().noneMatch(each -> each.id().equals(list.get()))) {
            throw notFound();
        }
        place.attach(list, user.journal(), app.now());
        context.redirect(place.address(), HttpStatus.SEE_OTHER);
    }

    private void update(UserContext user, Context context) {
        Form form = typed(context);
        JournalEntry<PersonalList> stored = entry(user, context);
        boolean isSame = stored.body().name().equals(form.value("name"))
                && stored.body().text().equals(form.value("text"));
        if (!isSame && FormParams.isOutdated(context, stored.at())) {
            form.complain("seen", "outdated");
            showOne(user, context.status(HttpStatus.CONFLICT), form);
        } else {
            change(user, context, form, stored.body().byFrequency());
        }
    }

    private void change(UserContext user, Context context, Form form, Optional<Boolean> byFrequency) {
        String id = entry(user, context).id();
        if (save(user, context, id, form, byFrequency)) {
            context.redirect(OrderedListView.back(context).orElse(PATH + "/" + id), HttpStatus.SEE_OTHER);
        } else {
            showOne(user, context.status(422), form);
        }
    }

    private static Form typed(Context context) {
        return new Form(Map.of(
                "name",
                FormParams.field(context, "name"),
                "text",
                FormParams.field(context, "text").replace("\r\n", "\n")));
    }

    /// @return false if the form has complaints
    private boolean save(UserContext user, Context context, String id, Form form, Optional<Boolean> byFrequency) {
        Optional<PersonalList> list = new PersonalListForm(app.content(), user.journal(), form).read(id, byFrequency);
        if (list.isPresent()) {
            stored(user).put(id, list.get(), app.now());
            user.drafts().closeForm(context);
        }
        return list.isPresent();
    }

    private void follow(UserContext user, Context context) {
        String id = list(user, context).id();
        StoredInterviewTarget target = user.target()
                .orElseThrow(
                        () -> Refusals.conflict("No plan yet", "Make a plan first. You can choose this list there."));
        user.interviews().writer().save(target.withList(Optional.of(id), app.now()));
        context.redirect("/plan", HttpStatus.SEE_OTHER);
    }

    private void delete(UserContext user, Context context) {
        String id = entry(user, context).id();
        stored(user).remove(id, app.now());
        context.redirect(FormParams.address(PATH, Map.of("deleted", id)), HttpStatus.SEE_OTHER);
    }

    private void restore(UserContext user, Context context) {
        stored(user).restore(entry(user, context).id(), app.now());
        context.redirect(PATH, HttpStatus.SEE_OTHER);
    }

    private static JournalEntries<PersonalList> stored(UserContext user) {
        return user.journal().entries(PersonalList.KIND);
    }

    /// Finds deleted lists, too.
    private static JournalEntry<PersonalList> entry(UserContext user, Context context) {
        return Optional.of(context.pathParam("id"))
                .filter(Slug::isSlug)
                .flatMap(stored(user)::find)
                .orElseThrow(PersonalListPages::notFound);
    }

    private static ProblemList list(UserContext user, Context context) {
        return ProblemList.personal(user.journal()).stream()
                .filter(each -> each.id().equals(context.pathParam("id")))
                .findFirst()
                .orElseThrow(PersonalListPages::notFound);
    }

    private static RefusalException notFound() {
        return Refusals.notFound("No such list", "This list doesn't exist.");
    }
}
