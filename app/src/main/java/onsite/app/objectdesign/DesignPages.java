package onsite.app.objectdesign;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import onsite.app.desk.House;
import onsite.app.desk.Visit;
import onsite.app.editor.Attempt;
import onsite.app.editor.EditorPage;
import onsite.app.editor.EditorView;
import onsite.app.editor.InterviewView;
import onsite.app.editor.SubmissionView;
import onsite.app.practice.Exercises;
import onsite.app.store.InterviewLog;
import onsite.app.store.InterviewLog.Help;
import onsite.app.store.StoredSubmission;
import onsite.app.store.SubmissionId;
import onsite.app.submissions.EditorCode;
import onsite.app.web.Html;
import onsite.app.web.Markdown;
import onsite.app.web.Refusal;
import onsite.app.web.Routes;
import onsite.exercise.Exercise;
import onsite.exercise.ExerciseId;
import onsite.exercise.Language;
import onsite.exercise.Slug;
import onsite.objects.ObjectDesign;

/// Where people work on object designs, stage by stage.
final class DesignPages implements Routes {
    private static final String PATH = "/" + Exercises.OBJECT + "/{slug}";

    private final House house;
    private final Supplier<SortedMap<Slug, ObjectDesign>> designs;

    DesignPages(House house, Supplier<SortedMap<Slug, ObjectDesign>> designs) {
        this.house = house;
        this.designs = designs;
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get(PATH, this::show);
        routes.get(PATH + "/submissions/{id}", this::submitted);
        routes.post(PATH + "/clarifications/{index}", context -> reveal(house.visit(context), context, Help.ASKED));
        routes.post(PATH + "/hints/{index}", context -> reveal(house.visit(context), context, Help.HINT));
        routes.post(PATH + "/solution", context -> reveal(house.visit(context), context, Help.EDITORIAL));
    }

    private ObjectDesign design(Visit visit, Context context) {
        Exercise exercise = visit.practice().exercises().named(Exercises.OBJECT, context.pathParam("slug"));
        return Optional.ofNullable(designs.get().get(exercise.id().slug())).orElseThrow();
    }

    private static Task task(Context context, ObjectDesign design, Attempt attempt) {
        return Task.tasks(design).get(attempt.asked(context) - 1);
    }

    private Attempt attempt(Visit visit, ObjectDesign design) {
        var exercise = new ExerciseId(Exercises.OBJECT, design.slug());
        return Attempt.of(exercise, design.stages().size(), visit, house.now());
    }

    private void show(Context context) {
        Visit visit = house.visit(context);
        ObjectDesign design = design(visit, context);
        Attempt attempt = attempt(visit, design);
        Task task = task(context, design, attempt);
        Optional<StoredSubmission> last = attempt.lastRun(task.number()).or(() -> attempt.passed(task.number() - 1));
        EditorPage.show(
                house,
                visit,
                context,
                editor(
                        visit,
                        EditorPage.language(visit, context, last)
                                .flatMap(task::in)
                                .orElse(task),
                        attempt));
    }

    private EditorView editor(Visit visit, Task task, Attempt attempt) {
        var interview = Interview.read(task.design().talk());
        InterviewLog.Revealed revealed = revealed(visit, task);
        EditorCode code = task.code(attempt);
        DesignView view = view(task, attempt, code);
        Function<String, Html> part = name -> house.templates().part("objectdesign/" + name, view);
        boolean finished = visit.practice().now().isDone(task.exercise());
        List<Task> spoken = task.design().languages().stream()
                .flatMap(language -> task.in(language).stream())
                .toList();
        List<String> reserved = spoken.stream()
                .flatMap(each -> each.stage().reserved().stream())
                .toList();
        return new EditorView(
                task.id(),
                task.address(),
                finished,
                part.apply("statement"),
                Optional.of(interview.view(task, revealed)),
                finished || revealed.editorial()
                        ? new EditorView.Solution.Open(solution(task, interview, finished))
                        : new EditorView.Solution.Closed(task.address("solution") + "&language="
                                + task.language().id()),
                EditorView.Code.of(
                        spoken.stream().map(each -> each.code(attempt)).toList(),
                        code.language(),
                        new EditorView.Files.Several(reserved)),
                new EditorView.Result(
                        attempt.lastRun(task.number()).map(run -> report(visit, run, task)),
                        part.apply("advice"),
                        "scenarios"),
                List.of(new EditorView.Tab("classes", "Your classes", part.apply("yours"), true)));
    }

    private static InterviewLog.Revealed revealed(Visit visit, Task task) {
        return visit.journal().interviews().of(InterviewLog.name(task.exercise()));
    }

    private static DesignView view(Task task, Attempt attempt, EditorCode code) {
        return new DesignView(
                task.design().refactoring().isPresent(),
                task.design().languages().size() == 1,
                task.language(),
                task.number(),
                attempt.parts(),
                Requirement.of(task.stage()),
                given(task),
                ClassDiagram.of(
                        task.stage().given(),
                        EditorCode.files(code.text()),
                        task.previous()
                                .flatMap(old -> attempt.passed(old.number())
                                        .filter(passed -> passed.submission().language() == task.language())
                                        .map(passed -> old.withGiven(
                                                passed.submission().files())))
                                .orElseGet(TreeMap::new)));
    }

    private static List<DesignView.Given> given(Task task) {
        Map<String, String> before = task.previous()
                .<Map<String, String>>map(old -> old.stage().given())
                .orElse(Map.of());
        return task.stage().given().entrySet().stream()
                .map(file -> new DesignView.Given(
                        file.getKey(), file.getValue(), !file.getValue().equals(before.get(file.getKey()))))
                .toList();
    }

    /// @param finished if not, what tells about later stages is left out
    private Html solution(Task task, Interview interview, boolean finished) {
        var solution = new DesignView.Solution(
                task.language(),
                task.number(),
                ClassDiagram.of(
                        task.stage().given(),
                        task.stage().reference(),
                        task.previous()
                                .map(old -> old.withGiven(old.stage().reference()))
                                .orElseGet(TreeMap::new)),
                task.stage().reference(),
                finished ? markdown(interview.strong()) : Optional.empty(),
                finished ? markdown(interview.followUps()) : Optional.empty());
        return house.templates().part("objectdesign/solution", solution);
    }

    private static Optional<Html> markdown(String text) {
        return Optional.of(text).filter(each -> !each.isEmpty()).map(Markdown::render);
    }

    private Html report(Visit visit, StoredSubmission stored, Task shown) {
        Task task = shown.in(stored.submission().language()).orElse(shown);
        StageReport report = StageReport.of(
                stored,
                task,
                task.previous()
                        .flatMap(old -> visit.journal().history().lastAccepted(old.id(), Optional.of(stored.id()))),
                house.submissions().awaited(stored.id()),
                () -> visit.next(task.exercise()));
        return house.templates().part("objectdesign/report", report);
    }

    private void submitted(Context context) {
        Visit visit = house.visit(context);
        ObjectDesign design = design(visit, context);
        StoredSubmission stored = SubmissionId.of(context.pathParam("id"))
                .flatMap(visit.journal().history()::find)
                .orElseThrow(DesignPages::missing);
        Task task = Task.of(stored.submission().exercise(), designs.get())
                .filter(each -> each.design().slug().equals(design.slug()))
                .orElseThrow(DesignPages::missing);
        SubmissionView.show(house, context, stored, task.address(), report(visit, stored, task));
    }

    private static Refusal missing() {
        return new Refusal(404, "No such submission", "This exercise has no submission at this address.");
    }

    private void reveal(Visit visit, Context context, Help kind) {
        ObjectDesign design = design(visit, context);
        Task task = task(context, design, attempt(visit, design));
        visit.journal()
                .interviews()
                .record(InterviewLog.name(task.exercise()), kind, index(visit, context, task, kind), house.now());
        String page = Optional.ofNullable(context.queryParam("language"))
                .flatMap(Language::of)
                .flatMap(task::in)
                .map(Task::editor)
                .orElse(task.address());
        context.redirect(page + (kind == Help.EDITORIAL ? "#solution" : "#interview"), HttpStatus.SEE_OTHER);
    }

    /// @throws Refusal if there's no such question or hint
    private int index(Visit visit, Context context, Task task, Help kind) {
        if (kind == Help.EDITORIAL) {
            return 0;
        }
        String index = context.pathParam("index");
        InterviewView talk = Interview.read(task.design().talk()).view(task, revealed(visit, task));
        boolean there = kind == Help.ASKED
                ? talk.clarifications().stream()
                        .anyMatch(each -> each.ask().equals(task.address("clarifications/" + index)))
                : talk.nextHint().filter(task.address("hints/" + index)::equals).isPresent();
        if (!there) {
            throw new Refusal(404, "Not found", "There's no question or next hint with this number.");
        }
        return Integer.parseInt(index);
    }
}
