package onsite.app.platform.editor;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.platform.html.Html;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.registry.Recommendation;
import onsite.app.platform.report.CompilerMessageView;
import onsite.app.platform.report.GradedSubmission;
import onsite.app.platform.report.Report;
import onsite.app.platform.report.ReportBlock;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.store.StoredSubmission;
import onsite.exercise.Verdict;

/// The view model of `result.jte`: a submission's [Report], its progress, and where to go from there.
///
/// @param report empty until there's a verdict
public record ResultView<E>(EditorRequest<E> request, StoredSubmission stored, Optional<Report> report) {

    static <E> ResultView<E> of(EditorRequest<E> request, StoredSubmission stored) {
        return new ResultView<>(request, stored, stored.judgement().map(judgement -> {
            var previous = Optional.of(request.stage() - 1)
                    .filter(stage -> stage > 0)
                    .map(request.attempt()::id)
                    .flatMap(id -> request.user().journal().history().lastAccepted(id, Optional.of(stored.id())))
                    .filter(request.user().lock()::shows)
                    .map(StoredSubmission::submission);
            var graded = new GradedSubmission(stored.submission(), stored.scope(), judgement, previous);
            return request.task().report(request.exercise(), graded);
        }));
    }

    public boolean pending() {
        return report.isEmpty() && request.app().submissions().awaited(stored.id());
    }

    /// The judge's current work on the explanation, as a sentence; empty once it's done. The page only shows
    /// complete evidence, to avoid layout shifts.
    public String explaining() {
        return stored.judged()
                .filter(judged -> !judged.explained())
                .map(judged -> request.task().explaining(judged.judgement().verdict()))
                .orElse("");
    }

    public List<CompilerMessageView> messages() {
        return CompilerMessageView.of(report.map(Report::messages).orElse(List.of()));
    }

    public boolean hasSeveralFiles() {
        return !(request.task().files(request.exercise(), request.stage()) instanceof EditorView.Files.One);
    }

    private boolean passed() {
        return stored.counts()
                && report.filter(it -> it.verdict() == Verdict.ACCEPTED).isPresent();
    }

    private boolean finished() {
        return passed() && request.stage() == request.attempt().stages();
    }

    /// The stage that this submission unlocked.
    public Optional<Integer> nextStage() {
        return passed() && !finished() ? Optional.of(request.stage() + 1) : Optional.empty();
    }

    public String title(int stage) {
        return request.task().stages(request.exercise()).get(stage - 1);
    }

    /// The mock round whose exercise this submission finished.
    public Optional<RoundState> finishedRound() {
        return finished() ? request.attempt().round() : Optional.empty();
    }

    public Optional<Recommendation> next() {
        return finished() && finishedRound().isEmpty() ? request.task().next(request) : Optional.empty();
    }

    /// The URL of the page whose solution this submission unlocked; may be empty.
    public String solution() {
        if (!finished() && !(passed() && request.task().opensSolutionsByStage())) {
            return "";
        }
        return request.attempt().stages() > 1
                ? editor(request.stage())
                : request.attempt().address(1, "");
    }

    /// The URL of a stage, in the submission's language.
    public String editor(int stage) {
        return request.attempt().address(stage, "", stored.submission().language());
    }

    /// The URL of the submission's own page.
    public String address() {
        return ExerciseRegistry.address(request.attempt().exercise()) + "/submissions/" + stored.id();
    }

    public Html render(ReportBlock.Figure figure) {
        return new Html(request.app().templates().text(figure.template(), Map.of("view", figure, "page", this)));
    }
}
