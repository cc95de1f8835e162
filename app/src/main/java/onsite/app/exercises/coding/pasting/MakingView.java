package onsite.app.exercises.coding.pasting;

import java.util.Optional;
import onsite.app.platform.html.Form;
import onsite.app.platform.modelclient.LlmEndpoint;
import onsite.app.platform.registry.PastedProblem;
import onsite.app.platform.registry.PastedProblem.Step;
import onsite.app.platform.registry.PastedProblem.Work;
import onsite.app.platform.registry.PastedProblems;
import onsite.app.platform.report.ProblemStatement;
import onsite.exercise.Problem;
import onsite.exercise.Slug;

/// The page of a pasted coding question.
///
/// @param isBusy whether Onsite is waiting for a model, or checking its work
/// @param error why that stopped; may be empty
/// @param ready the exercise, if there is one
/// @param model the one that this person may use
/// @param form what was typed, with complaints
/// @param opens whether to go on to the editor by itself
public record MakingView(
        Slug slug,
        PastedProblem stored,
        Optional<Problem> ready,
        boolean isBusy,
        String error,
        boolean hasSandbox,
        Optional<LlmEndpoint> model,
        Form form,
        boolean opens) {

    /// A version that's waiting to be confirmed.
    ///
    /// @param checked says which examples Onsite has compared with the question
    public record Proposal(Problem problem, ProblemStatement statement, String signature, String checked) {}

    public String address() {
        return PastedProblems.address(slug);
    }

    public String title() {
        return ready.map(Problem::name).orElse("Your coding question");
    }

    public boolean isAt(Step step) {
        return !isBusy && stored.work().filter(work -> work.step() == step).isPresent();
    }

    public boolean needsModel() {
        return isAt(Step.WRITE) || isAt(Step.SOLVE);
    }

    public Work work() {
        return stored.work().orElseThrow();
    }

    public String request() {
        return ModelRequests.of(slug, work());
    }

    /// Such as `gpt-5 at api.openai.com`.
    public String modelName() {
        return model.map(it -> it.model() + " at " + it.host()).orElse("");
    }

    /// The last diagnostic, without the programs that came with it.
    public String cause() {
        return StepText.cause(work());
    }

    public String progress() {
        return StepText.progress(stored.work()
                        .map(Work::step)
                        .filter(step -> step == Step.WRITE || step == Step.SOLVE)
                        .orElse(Step.CHECK))
                + (stored.work().filter(work -> work.repairs() > 0).isPresent()
                        ? " It's trying again after a correction."
                        : "");
    }

    /// Empty if an import has left a draft at this step that isn't valid.
    public Optional<Proposal> proposal() {
        return work().draft()
                .read(slug)
                .problem()
                .map(problem -> new Proposal(
                        problem,
                        ProblemStatement.of(problem),
                        TypedSignature.show(problem.signature()),
                        StepText.checkedExamples(stored.question(), problem)));
    }

    public boolean hasGeneratedTests() {
        return ready.filter(Problem::runsGeneratedCode).isPresent();
    }
}
