package onsite.app.lab;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;
import onsite.app.practice.CompilerMessageView;
import onsite.app.practice.NextStep;
import onsite.app.store.StoredSubmission;
import onsite.app.submissions.VerdictBadge;
import onsite.exercise.TestScope;
import onsite.exercise.Verdict;
import onsite.labs.world.Benchmark;

/// The view model of a lab submission: the verdict, then the story that explains it.
///
/// @param page the submission's URL
/// @param editor the URL of its stage, in its language
/// @param scope `all`, `samples` or `custom`
/// @param outcome empty until there's a verdict
/// @param pending whether the verdict is still being computed
/// @param explaining whether the story is still being shrunk
/// @param needs a sentence that counts the story's requests and faults; may be empty
/// @param stage the next stage after a success; `next` is the recommendation after the last one
public record LabReport(
        String id,
        String page,
        String editor,
        String language,
        String scope,
        Optional<LabOutcome> outcome,
        boolean pending,
        boolean explaining,
        List<CompilerMessageView> messages,
        String needs,
        Optional<LabStoryView> story,
        List<Benchmark> benchmarks,
        boolean hasAlternatives,
        Optional<NextStage> stage,
        Optional<NextStep> next) {

    /// @param note such as `Stage 2 of 3`
    public record NextStage(int number, String note, String title, String address) {}

    /// @param unfolded the first line of a fold that the reader has expanded
    /// @param next only called after the last stage
    static LabReport of(
            StoredSubmission stored,
            LabStageRef task,
            boolean awaited,
            OptionalInt unfolded,
            Supplier<Optional<NextStep>> next) {
        Optional<LabOutcome> outcome = stored.judgement().map(judgement -> LabOutcome.of(judgement, stored.scope()));
        boolean explaining =
                awaited && stored.judged().filter(judged -> !judged.explained()).isPresent();
        Optional<StoryNarrative> story = outcome.filter(_ -> !explaining)
                .flatMap(LabOutcome::replay)
                .map(replay -> StoryNarrative.of(replay, unfolded));
        boolean passed = stored.counts()
                && outcome.filter(it -> it.verdict() == Verdict.ACCEPTED).isPresent();
        String page = task.path() + "/submissions/" + stored.id();
        String language = stored.submission().language().id();
        return new LabReport(
                stored.id().text(),
                page,
                task.address() + "&language=" + language,
                language,
                switch (stored.scope()) {
                    case TestScope.All _ -> "all";
                    case TestScope.Samples _ -> "samples";
                    case TestScope.Custom _ -> "custom";
                },
                outcome,
                outcome.isEmpty() && awaited,
                explaining,
                stored.judgement().map(CompilerMessageView::of).orElse(List.of()),
                story.map(StoryNarrative::needs).orElse(""),
                story.map(it -> LabStoryView.of(it, page)),
                task.stage().benchmarks(),
                !task.stage().alternatives().isEmpty(),
                task.next()
                        .filter(_ -> passed)
                        .map(it -> new NextStage(
                                it.number(),
                                "Stage " + it.number() + " of " + it.stages(),
                                it.stage().title(),
                                it.address() + "&language=" + language)),
                passed && task.next().isEmpty() ? next.get() : Optional.empty());
    }

    /// Passing a single story isn't shown in green, because even code that does nothing passes some.
    public Optional<VerdictBadge> verdict() {
        return outcome.map(it -> it.verdict() == Verdict.ACCEPTED && scope.equals("custom")
                ? new VerdictBadge(it.label(), "circle-dot", VerdictBadge.WAITING.tone())
                : VerdictBadge.of(it.verdict(), it.label()));
    }

    public boolean failed() {
        return outcome.filter(it -> it.verdict() == Verdict.WRONG_ANSWER).isPresent();
    }

    /// Whether it passes the stage.
    public boolean passed() {
        return scope.equals("all") && verdict().filter(VerdictBadge::accepted).isPresent();
    }
}
