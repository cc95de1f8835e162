package onsite.app.coding;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.desk.House;
import onsite.app.desk.Visit;
import onsite.app.editor.EditorPage;
import onsite.app.editor.EditorView;
import onsite.app.editor.InterviewView;
import onsite.app.practice.Exercises;
import onsite.app.store.Editor;
import onsite.app.store.InterviewLog;
import onsite.app.store.InterviewLog.Help;
import onsite.app.store.StoredSubmission;
import onsite.app.submissions.EditorCode;
import onsite.app.submissions.ResultView;
import onsite.app.submissions.Statement;
import onsite.app.text.Words;
import onsite.app.web.Html;
import onsite.app.web.Markdown;
import onsite.app.web.Refusal;
import onsite.app.web.Routes;
import onsite.catalog.guide.CompanyTags;
import onsite.exercise.Interview;
import onsite.exercise.Language;
import onsite.exercise.Limits;
import onsite.exercise.Problem;
import onsite.workshop.language.Starters;

/// Where people solve coding problems.
public final class ProblemPages implements Routes {
    private final House house;
    private final Predicate<Language> available;

    /// @param available whether a language is installed
    public ProblemPages(House house, Predicate<Language> available) {
        this.house = house;
        this.available = available;
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get("/problems/{slug}", this::show);
        routes.post("/problems/{slug}/clarifications/{index}", this::ask);
        routes.post("/problems/{slug}/hints/{index}", this::hint);
        routes.post("/problems/{slug}/editorial", this::openEditorial);
    }

    private void show(Context context) {
        Visit visit = house.visit(context);
        Problem problem = visit.lookup().problem(context);
        String address = Exercises.address(problem.id());
        boolean solved = visit.journal()
                .history()
                .lastAccepted(problem.id(), Optional.empty())
                .isPresent();
        InterviewLog.Revealed revealed = visit.journal().interviews().of(problem.slug());
        Optional<StoredSubmission> last = visit.journal().history().lastRun(problem.id());
        String language = EditorPage.language(visit, context, last)
                .or(() -> Stream.of(Language.values()).filter(available).findFirst())
                .orElse(Language.JAVA)
                .id();
        var view = new ProblemView(
                problem,
                Statement.of(problem),
                limits(problem.limits()),
                companies(problem),
                problem.followUpTo().flatMap(house.catalog()::problem),
                solved ? house.catalog().followUps(problem.slug()) : List.of(),
                language);
        Function<String, Html> part = name -> house.templates().part("coding/" + name, view);
        var editor = new EditorView(
                problem.id(),
                address,
                solved,
                part.apply("statement"),
                Optional.of(interview(problem, revealed)),
                solved || revealed.editorial()
                        ? new EditorView.Solution.Open(part.apply("editorial"))
                        : new EditorView.Solution.Closed(address + "/editorial"),
                new EditorView.Code(
                        codes(visit, problem),
                        language,
                        new EditorView.Files.One(Map.of()),
                        true,
                        part.apply("stating")),
                EditorView.Result.of(house, visit, last),
                List.of(new EditorView.Tab("input", "Your input", part.apply("input"), false)));
        EditorPage.show(house, visit, context, editor);
    }

    private static InterviewView interview(Problem problem, InterviewLog.Revealed revealed) {
        Interview interview = problem.interview();
        String address = Exercises.address(problem.id());
        List<InterviewView.Question> clarifications = new ArrayList<>();
        for (int i = 0; i < interview.clarifications().size(); i++) {
            Interview.Question question = interview.clarifications().get(i);
            clarifications.add(new InterviewView.Question(
                    question.question(),
                    address + "/clarifications/" + i,
                    revealed.asked().contains(i) ? Optional.of(Markdown.render(question.answer())) : Optional.empty()));
        }
        int total = interview.hints().size();
        int shown = (int) revealed.hints().stream().filter(i -> i < total).count();
        return new InterviewView(
                clarifications,
                interview.hints().subList(0, shown).stream()
                        .map(Markdown::render)
                        .toList(),
                total,
                shown < total ? Optional.of(address + "/hints/" + shown) : Optional.empty(),
                interview.followUps().stream()
                        .map(each -> new InterviewView.FollowUp(each.question(), Markdown.render(each.answer())))
                        .toList(),
                Optional.of("/interview/" + problem.slug()));
    }

    private List<ProblemView.Company> companies(Problem problem) {
        List<ProblemView.Company> companies = new ArrayList<>();
        for (CompanyTags company : house.catalog().guide().companies()) {
            if (company.names(problem.slug())) {
                companies.add(new ProblemView.Company(
                        company.name(),
                        "/problems?company=" + company.id(),
                        company.indications().stream()
                                .filter(i -> i.problems().contains(problem.slug()))
                                .map(i -> i.about() + " (" + i.chapter() + ")")
                                .collect(Collectors.joining("; "))));
            }
        }
        return companies;
    }

    private List<EditorCode> codes(Visit visit, Problem problem) {
        List<EditorCode> codes = new ArrayList<>();
        for (Language language : Language.values()) {
            codes.add(EditorCode.of(
                    language,
                    available.test(language),
                    Starters.of(problem.signature(), language),
                    visit.journal().drafts().find(new Editor.OfProblem(problem.slug(), language))));
        }
        return codes;
    }

    private static List<ResultView.Fact> limits(Limits limits) {
        return List.of(
                new ResultView.Fact(
                        "CPU time",
                        String.format(
                                Locale.ROOT,
                                "%s times the slowest accepted solution on this computer, from %s to %s per test",
                                limits.factor() == Math.rint(limits.factor())
                                        ? String.valueOf((long) limits.factor())
                                        : String.valueOf(limits.factor()),
                                Words.seconds(limits.cpuMin()),
                                Words.seconds(limits.cpuMax()))),
                new ResultView.Fact("Memory", Words.bytes(limits.memoryBytes())),
                new ResultView.Fact("Printed output", Words.bytes(limits.outputBytes())));
    }

    private void ask(Context context) {
        Visit visit = house.visit(context);
        Problem problem = visit.lookup().problem(context);
        int index = index(context, problem.interview().clarifications().size());
        reveal(visit, problem, Help.ASKED, index);
        context.redirect("/problems/" + problem.slug() + "#interview", HttpStatus.SEE_OTHER);
    }

    private void hint(Context context) {
        Visit visit = house.visit(context);
        Problem problem = visit.lookup().problem(context);
        int index = index(context, problem.interview().hints().size());
        if (index > visit.journal().interviews().of(problem.slug()).hints().size()) {
            throw new Refusal(409, "Too early", "Hints come one at a time. Open the previous one first.");
        }
        reveal(visit, problem, Help.HINT, index);
        context.redirect("/problems/" + problem.slug() + "#interview", HttpStatus.SEE_OTHER);
    }

    private void openEditorial(Context context) {
        Visit visit = house.visit(context);
        Problem problem = visit.lookup().problem(context);
        reveal(visit, problem, Help.EDITORIAL, 0);
        context.redirect("/problems/" + problem.slug() + "#solution", HttpStatus.SEE_OTHER);
    }

    private void reveal(Visit visit, Problem problem, Help kind, int index) {
        visit.journal().interviews().record(problem.slug(), kind, index, house.now());
    }

    private static int index(Context context, int size) {
        String text = context.pathParam("index");
        try {
            int index = Integer.parseInt(text);
            if (index >= 0 && index < size) {
                return index;
            }
        } catch (NumberFormatException e) {
            // Said below, like a number out of range.
        }
        throw new Refusal(404, "Not found", "This problem has no number '" + text + "'.");
    }
}
