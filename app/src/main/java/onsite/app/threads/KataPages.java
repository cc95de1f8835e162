package onsite.app.threads;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import onsite.app.desk.House;
import onsite.app.desk.Visit;
import onsite.app.editor.EditorPage;
import onsite.app.editor.EditorView;
import onsite.app.editor.SubmissionView;
import onsite.app.practice.Exercises;
import onsite.app.store.Editor;
import onsite.app.store.InterviewLog;
import onsite.app.store.InterviewLog.Help;
import onsite.app.store.StoredSubmission;
import onsite.app.store.SubmissionId;
import onsite.app.submissions.EditorCode;
import onsite.app.web.Forms;
import onsite.app.web.Html;
import onsite.app.web.Markdown;
import onsite.app.web.Refusal;
import onsite.app.web.Routes;
import onsite.exercise.ExerciseId;
import onsite.exercise.Language;
import onsite.exercise.Slug;
import onsite.explorer.Kata;
import onsite.listening.models.Model;

/// Where people solve threading katas.
final class KataPages implements Routes {
    private static final String LANGUAGE = "language";
    private static final String PATH = "/" + KataExercises.KIND + "/{slug}";
    private static final Html ADVICE = Markdown.render(
            "Onsite runs your class in every order of threads that matters, and shows you the shortest one that breaks it.");

    private final House house;
    private final Supplier<SortedMap<Slug, Kata>> katas;

    KataPages(House house, Supplier<SortedMap<Slug, Kata>> katas) {
        this.house = house;
        this.katas = katas;
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get(PATH, this::show);
        routes.get(PATH + "/submissions/{id}", this::submitted);
        routes.post(PATH + "/ask", this::show);
        routes.post(PATH + "/solution", this::reveal);
    }

    private Kata kata(Visit visit, Context context) {
        ExerciseId id = visit.practice()
                .exercises()
                .named(KataExercises.KIND, context.pathParam("slug"))
                .id();
        return Optional.ofNullable(katas.get().get(id.slug())).orElseThrow();
    }

    private static ExerciseId id(Kata kata) {
        return new ExerciseId(KataExercises.KIND, kata.slug());
    }

    private void show(Context context) {
        Visit visit = house.visit(context);
        Kata original = kata(visit, context);
        ExerciseId id = id(original);
        Optional<StoredSubmission> last = visit.journal().history().lastRun(id);
        Kata kata =
                EditorPage.language(visit, context, last).flatMap(original::in).orElse(original);
        var view = new KataView(kata, Statement.passages(kata), question(kata, context));
        String address = Exercises.address(id);
        boolean solved = visit.practice().now().isDone(id);
        var editor = new EditorView(
                id,
                address,
                solved,
                house.templates().part("threads/statement", view),
                Optional.empty(),
                solved || visit.journal().interviews().of(InterviewLog.name(id)).editorial()
                        ? new EditorView.Solution.Open(house.templates().part("threads/solution", view))
                        : new EditorView.Solution.Closed(address + "/solution?language=" + view.language()),
                code(visit, original, view.language()),
                new EditorView.Result(last.map(each -> report(visit, each)), ADVICE, "orders"),
                List.of());
        EditorPage.show(house, visit, context, editor);
    }

    /// Words alone can't find a sentence, so nobody can ask without the model.
    private Optional<KataQuestion> question(Kata kata, Context context) {
        String typed = Forms.typed(context, List.of("text"), 500).getOrDefault("text", "");
        return house.models().find(Model.MEANING).map(_ -> KataQuestion.of(house.understanding(), kata, typed));
    }

    private static EditorView.Code code(Visit visit, Kata kata, String language) {
        var codes = new ArrayList<EditorCode>();
        var names = new TreeMap<String, String>();
        for (Kata each : kata.inEachLanguage()) {
            var editor = new Editor.OfExercise(id(kata), each.language());
            codes.add(EditorCode.of(
                    each.language(),
                    true,
                    each.starter(),
                    visit.journal().drafts().find(editor)));
            names.put(each.language().id(), each.file());
        }
        return EditorView.Code.of(codes, language, new EditorView.Files.One(names));
    }

    private Html report(Visit visit, StoredSubmission stored) {
        ExerciseId id = stored.submission().exercise();
        KataReport report = KataReport.of(
                stored, Exercises.address(id), house.submissions().awaited(stored.id()), () -> visit.next(id));
        return house.templates().part("threads/report", report);
    }

    private void submitted(Context context) {
        Visit visit = house.visit(context);
        Kata kata = kata(visit, context);
        StoredSubmission stored = SubmissionId.of(context.pathParam("id"))
                .flatMap(visit.journal().history()::find)
                .filter(each -> each.submission().exercise().equals(id(kata)))
                .orElseThrow(
                        () -> new Refusal(404, "No such submission", "This kata has no submission at this address."));
        SubmissionView.show(house, context, stored, Exercises.address(id(kata)), report(visit, stored));
    }

    private void reveal(Context context) {
        Visit visit = house.visit(context);
        ExerciseId id = id(kata(visit, context));
        visit.journal().interviews().record(InterviewLog.name(id), Help.EDITORIAL, 0, house.now());
        String language = Optional.ofNullable(context.queryParam(LANGUAGE))
                .flatMap(Language::of)
                .map(chosen -> "?language=" + chosen.id())
                .orElse("");
        context.redirect(Exercises.address(id) + language + "#solution", HttpStatus.SEE_OTHER);
    }
}
