package onsite.app.lab;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;
import onsite.app.practice.MessageView;
import onsite.app.practice.NextStep;
import onsite.app.store.StoredSubmission;
import onsite.app.submissions.VerdictSign;
import onsite.exercise.Scope;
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
        Optional<Outcome> outcome,
        boolean pending,
        boolean explaining,
        List<MessageView> messages,
        String needs,
        Optional<StoryView> story,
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
            Task task,
            boolean awaited,
            OptionalInt unfolded,
            Supplier<Optional<NextStep>> next) {
        Optional<Outcome> outcome = stored.judgement().map(judgement -> Outcome.of(judgement, stored.scope()));
        boolean explaining =
                awaited && stored.judged().filter(judged -> !judged.explained()).isPresent();
        Optional<Narrative> story =
                outcome.filter(_ -> !explaining).flatMap(Outcome::replay).map(replay -> Narrative.of(replay, unfolded));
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
                    case Scope.All _ -> "all";
                    case Scope.Samples _ -> "samples";
                    case Scope.Custom _ -> "custom";
                },
                outcome,
                outcome.isEmpty() && awaited,
                explaining,
                stored.judgement().map(MessageView::of).orElse(List.of()),
                story.map(Narrative::needs).orElse(""),
                story.map(it -> StoryView.of(it, page)),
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
    public Optional<VerdictSign> verdict() {
        return outcome.map(it -> it.verdict() == Verdict.ACCEPTED && scope.equals("custom")
                ? new VerdictSign(it.label(), "circle-dot", VerdictSign.WAITING.tone())
                : VerdictSign.of(it.verdict(), it.label()));
    }

    public boolean failed() {
        return outcome.filter(it -> it.verdict() == Verdict.WRONG_ANSWER).isPresent();
    }

    /// Whether it passes the stage.
    public boolean passed() {
        return scope.equals("all") && verdict().filter(VerdictSign::accepted).isPresent();
    }
}
