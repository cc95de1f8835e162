package onsite.app.lab;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;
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
import onsite.app.store.InterviewLog.Revealed;
import onsite.app.store.StoredSubmission;
import onsite.app.store.SubmissionId;
import onsite.app.submissions.EditorCode;
import onsite.app.web.Body;
import onsite.app.web.Html;
import onsite.app.web.Json;
import onsite.app.web.Markdown;
import onsite.app.web.Refusal;
import onsite.app.web.Routes;
import onsite.exercise.ExerciseId;
import onsite.exercise.Language;
import onsite.exercise.Scope;
import onsite.exercise.Submission;
import onsite.labs.Lab;

/// Where people work on labs, stage by stage, and replay their stories.
final class LabPages implements Routes {
    private static final String PATH = "/" + Exercises.LAB + "/{slug}";

    /// The journal numbers the hints of a lab, so each stage has this many numbers.
    private static final int HINTS_MAX = 100;

    private static final Html ADVICE = Markdown.render(
            "Onsite tests your class in a simulator, with many different requests and failures. If it finds a bug, you get the shortest story that reproduces it.");

    private final House house;
    private final Supplier<List<Lab>> labs;

    LabPages(House house, Supplier<List<Lab>> labs) {
        this.house = house;
        this.labs = labs;
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get(PATH, this::show);
        routes.post(PATH + "/hints/{index}", this::hint);
        routes.post(PATH + "/solution", this::solution);
        routes.get(PATH + "/submissions/{id}", this::submitted);
        routes.post(PATH + "/submissions/{id}/replay", this::replay);
        routes.post("/api/v1/submissions/{id}/replays", this::tryFix);
    }

    private Lab lab(Visit visit, Context context) {
        ExerciseId id = visit.practice()
                .exercises()
                .named(Exercises.LAB, context.pathParam("slug"))
                .id();
        return Task.of(id, labs.get()).orElseThrow().lab();
    }

    private Attempt attempt(Visit visit, Lab lab) {
        return Attempt.of(Task.exercise(lab), lab.stages().size(), visit, house.now());
    }

    private Task task(Visit visit, Context context) {
        Lab lab = lab(visit, context);
        return new Task(lab, attempt(visit, lab).asked(context));
    }

    private static Revealed revealed(Visit visit, Task task) {
        return visit.journal().interviews().of(InterviewLog.name(task.exercise()));
    }

    private void show(Context context) {
        Visit visit = house.visit(context);
        Lab lab = lab(visit, context);
        Attempt attempt = attempt(visit, lab);
        var task = new Task(lab, attempt.asked(context));
        Optional<StoredSubmission> last = attempt.lastRun(task.number());
        Language language = EditorPage.language(visit, context, last.or(() -> attempt.passed(task.number() - 1)))
                .orElse(Language.JAVA);
        Revealed revealed = revealed(visit, task);
        boolean finished = visit.practice().now().isDone(task.exercise());
        boolean whole = finished || revealed.editorial();
        var editor = new EditorView(
                task.id(),
                task.address(),
                finished,
                house.templates().part("lab/statement", LabView.of(task, attempt, language)),
                Optional.of(hints(task, revealed.hints())),
                whole || attempt.passed(task.number()).isPresent()
                        ? new EditorView.Solution.Open(
                                house.templates().part("lab/solution", LabView.Solution.of(task, language, whole)))
                        : new EditorView.Solution.Closed(LabView.Solution.reveal(task, language)),
                code(task, attempt, language),
                new EditorView.Result(
                        last.map(run -> report(visit, run, task, OptionalInt.empty())), ADVICE, "stories"),
                List.of());
        EditorPage.show(house, visit, context, editor);
    }

    private static EditorView.Code code(Task task, Attempt attempt, Language chosen) {
        var codes = new ArrayList<EditorCode>();
        var names = new TreeMap<String, String>();
        for (Language language : Language.values()) {
            codes.add(attempt.code(task.number(), language, starter(task.lab(), task.number(), attempt, language)));
            names.put(language.id(), task.lab().file(language));
        }
        return new EditorView.Code(codes, chosen.id(), new EditorView.Files.One(names), true, Html.NONE);
    }

    /// The code that passed the stage before. In another language, it's what was last typed there.
    private static String starter(Lab lab, int stage, Attempt attempt, Language language) {
        if (stage == 1) {
            return Objects.requireNonNull(lab.starters().get(language));
        }
        return attempt.passed(stage - 1)
                .map(StoredSubmission::submission)
                .filter(passed -> passed.language() == language)
                .map(passed -> passed.files()
                        .getOrDefault(
                                lab.file(language), passed.files().firstEntry().getValue()))
                .or(() -> attempt.typed(stage - 1, language))
                .orElseGet(() -> starter(lab, stage - 1, attempt, language));
    }

    private static InterviewView hints(Task task, Set<Integer> revealed) {
        List<String> hints = task.stage().hints();
        int first = HINTS_MAX * (task.number() - 1);
        int shown = (int) IntStream.range(0, hints.size())
                .takeWhile(i -> revealed.contains(first + i))
                .count();
        return new InterviewView(
                List.of(),
                hints.stream().limit(shown).map(Markdown::render).toList(),
                hints.size(),
                Optional.of(task.address("hints/" + (first + shown))).filter(_ -> shown < hints.size()),
                List.of(),
                Optional.empty());
    }

    private void hint(Context context) {
        Visit visit = house.visit(context);
        Task task = task(visit, context);
        String index = context.pathParam("index");
        if (!hints(task, revealed(visit, task).hints())
                .nextHint()
                .equals(Optional.of(task.address("hints/" + index)))) {
            throw new Refusal(404, "Not found", "That isn't the next hint. Reload the page.");
        }
        visit.journal()
                .interviews()
                .record(InterviewLog.name(task.exercise()), Help.HINT, Integer.parseInt(index), house.now());
        context.redirect(task.address() + "#interview", HttpStatus.SEE_OTHER);
    }

    private void solution(Context context) {
        Visit visit = house.visit(context);
        Task task = task(visit, context);
        visit.journal().interviews().record(InterviewLog.name(task.exercise()), Help.EDITORIAL, 0, house.now());
        String language = Optional.ofNullable(context.queryParam("language"))
                .flatMap(Language::of)
                .map(chosen -> "&language=" + chosen.id())
                .orElse("");
        context.redirect(task.address() + language + "#solution", HttpStatus.SEE_OTHER);
    }

    private Html report(Visit visit, StoredSubmission stored, Task task, OptionalInt unfolded) {
        boolean settled =
                stored.judged().filter(StoredSubmission.Judged::explained).isPresent();
        LabReport report = LabReport.of(
                stored,
                task,
                !settled && house.submissions().awaited(stored.id()),
                unfolded,
                () -> NextLab.after(task.lab(), labs.get(), visit));
        return house.templates().part("lab/report", report);
    }

    /// @throws Refusal if the submission isn't for the lab of this address
    private Task task(Visit visit, Context context, StoredSubmission stored) {
        return Task.of(stored.submission().exercise(), List.of(lab(visit, context)))
                .orElseThrow(
                        () -> new Refusal(404, "No such submission", "This lab has no submission at this address."));
    }

    private void submitted(Context context) {
        Visit visit = house.visit(context);
        StoredSubmission stored = visit.lookup().submission(context);
        Task task = task(visit, context, stored);
        String unfold = String.valueOf(context.queryParam("unfold"));
        OptionalInt unfolded =
                unfold.matches("\\d{1,9}") ? OptionalInt.of(Integer.parseInt(unfold)) : OptionalInt.empty();
        SubmissionView.show(house, context, stored, task.address(), report(visit, stored, task, unfolded));
    }

    /// Plays the story of a submission with the same code.
    private void replay(Context context) {
        Visit visit = house.visit(context);
        StoredSubmission stored = visit.lookup().submission(context);
        Task task = task(visit, context, stored);
        SubmissionId id = house.submissions().submit(visit.person(), stored.submission(), story(stored));
        context.redirect(task.path() + "/submissions/" + id, HttpStatus.SEE_OTHER);
    }

    /// Plays the story of a submission with other code.
    private void tryFix(Context context) {
        Visit visit = house.visit(context);
        StoredSubmission stored = visit.lookup().submission(context);
        Submission fix = visit.lookup().submission(Body.json(context));
        ExerciseId exercise = stored.submission().exercise();
        Scope story = story(stored);
        if (!fix.exercise().equals(exercise)) {
            throw new Refusal(
                    422,
                    "Another exercise",
                    "That story is from another exercise or stage: "
                            + visit.practice().exercises().name(exercise)
                            + ".");
        }
        SubmissionId id = house.submissions().submit(visit.person(), fix, story);
        String address = "/api/v1/submissions/" + id;
        Json.answer(
                context.status(HttpStatus.ACCEPTED).header("Location", address),
                Json.object().put("id", id.text()).put("events", address + "/events"));
    }

    private static Scope story(StoredSubmission stored) {
        return stored.judgement()
                .flatMap(Outcome::story)
                .orElseThrow(
                        () -> new Refusal(409, "No story", "Submission " + stored.id() + " has no story to replay."));
    }
}
