package onsite.app.exercises.coding;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.editor.EditorAdapter;
import onsite.app.platform.editor.EditorRequest;
import onsite.app.platform.editor.EditorView;
import onsite.app.platform.editor.InterviewTabView;
import onsite.app.platform.editor.StageHints;
import onsite.app.platform.html.Html;
import onsite.app.platform.html.Markdown;
import onsite.app.platform.registry.PastedProblems;
import onsite.app.platform.report.ProblemStatement;
import onsite.app.platform.report.SubmissionResultView;
import onsite.app.platform.store.StoredSubmission;
import onsite.app.platform.web.SandboxStatus;
import onsite.catalog.ProblemCatalog;
import onsite.catalog.guide.CompanyTags;
import onsite.exercise.InterviewerNotes;
import onsite.exercise.Language;
import onsite.exercise.Limits;
import onsite.exercise.Problem;
import onsite.exercise.text.HumanFormat;
import onsite.runner.language.StarterCode;

/// Adapts coding problems to the shared editor.
final class ProblemEditorAdapter implements EditorAdapter<Problem> {
    private static Html part(EditorRequest<Problem> request, String name) {
        return request.part("exercises/coding/" + name, request.shared(ProblemView.class, () -> view(request)));
    }

    private static ProblemView view(EditorRequest<Problem> request) {
        Problem problem = request.exercise();
        ProblemCatalog catalog = request.app().catalog();
        return new ProblemView(
                problem,
                ProblemStatement.of(problem),
                limits(problem.limits()),
                companies(catalog, problem),
                problem.followUpTo().flatMap(catalog::problem),
                request.solved() ? catalog.followUps(problem.slug()) : List.of(),
                request.language().id(),
                request.app().templates().protection() == SandboxStatus.SANDBOX);
    }

    @Override
    public Optional<String> redirect(EditorRequest<Problem> request) {
        Problem problem = request.exercise();
        boolean waits = request.app().submissions().needsCheck(problem)
                && request.user().problems().pasted().isFinished(problem.slug());
        return waits ? Optional.of(PastedProblems.address(problem.slug())) : Optional.empty();
    }

    @Override
    public Html statement(EditorRequest<Problem> request) {
        return part(request, "statement");
    }

    @Override
    public Html solution(EditorRequest<Problem> request) {
        return part(request, "editorial");
    }

    @Override
    public Optional<String> starter(Problem problem, int stage, Language language) {
        return Optional.of(StarterCode.of(problem, language));
    }

    @Override
    public Optional<StageHints> guidance(Problem problem, int stage) {
        if (problem.hasOnlyExamples()) {
            return Optional.empty();
        }
        InterviewerNotes interview = problem.interview();
        StageHints numbered = StageHints.numbered(0, interview.clarifications(), interview.hints());
        return Optional.of(new StageHints(
                numbered.questions(),
                numbered.hints(),
                interview.followUps().stream()
                        .map(each -> new InterviewTabView.FollowUp(each.question(), Markdown.render(each.answer())))
                        .toList(),
                Optional.of("/interview/" + problem.slug())));
    }

    @Override
    public Html result(EditorRequest<Problem> request, StoredSubmission stored) {
        UserContext user = request.user();
        String comesBack = user.comesBack(stored.submission().exercise());
        var view = user.results().view(stored, user.problems().of(stored), comesBack);
        return new Html(request.app().templates().text("platform/report/result", Map.of("result", view)));
    }

    @Override
    public Html controls(EditorRequest<Problem> request) {
        return request.exercise().hasOnlyExamples() ? new Html("") : part(request, "stating");
    }

    @Override
    public List<EditorView.Tab> tabs(EditorRequest<Problem> request) {
        return List.of(new EditorView.Tab("input", "Your input", part(request, "input"), false));
    }

    @Override
    public String revealPath() {
        return "editorial";
    }

    private static List<ProblemView.Company> companies(ProblemCatalog catalog, Problem problem) {
        List<ProblemView.Company> companies = new ArrayList<>();
        for (CompanyTags company : catalog.guide().companies()) {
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

    private static List<SubmissionResultView.Fact> limits(Limits limits) {
        String factor = BigDecimal.valueOf(limits.factor()).stripTrailingZeros().toPlainString();
        String time = "%s times the slowest accepted solution on this computer, from %s to %s per test"
                .formatted(factor, HumanFormat.seconds(limits.cpuMin()), HumanFormat.seconds(limits.cpuMax()));
        return List.of(
                new SubmissionResultView.Fact("CPU time", time),
                new SubmissionResultView.Fact("Memory", HumanFormat.bytes(limits.memoryBytes())),
                new SubmissionResultView.Fact("Printed output", HumanFormat.bytes(limits.outputBytes())));
    }
}
