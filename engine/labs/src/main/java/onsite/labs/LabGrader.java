package onsite.labs;

import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import onsite.exercise.Grader;
import onsite.exercise.Judgement;
import onsite.exercise.Judgement.CompilerMessage;
import onsite.exercise.Judgement.Failure;
import onsite.exercise.Judgement.Timings;
import onsite.exercise.JudgingListener;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;
import onsite.exercise.Verdict;
import onsite.labs.program.CodeRejectedException;
import onsite.labs.program.LabCompiler;
import onsite.labs.program.LabSource;
import onsite.labs.search.FailureSearch;
import onsite.labs.world.Story;
import onsite.runner.ExecutionSlot;
import onsite.runner.ProgramRunner;
import onsite.runner.sandbox.HostFailure;

/// Grades submissions for one stage of a lab.
///
/// Samples are a few stories without injected faults, and a custom input is one [story][Story#json]. Each story counts
/// as a test. A judgement has no cases: its evidence is a [LabResult.Played].
public record LabGrader(Lab lab, LabStage stage, Supplier<ProgramRunner> programRunner) implements Grader {
    private static final String EXTENDED = "solution.py";

    @Override
    public Judgement grade(Submission submission, TestScope scope, JudgingListener progress)
            throws InterruptedException {
        long start = System.nanoTime();
        if (!lab.languages().contains(submission.language())) {
            String why =
                    lab.name() + " isn't available in " + submission.language().label() + ".";
            return judgement(submission, new LabResult.Undecided(why), start);
        }
        LabSource source = source(submission);
        try (ExecutionSlot slot = programRunner.get().acquire(progress)) {
            slot.moveToUntimedPool();
            progress.compiling();
            LabJudge.FailureListener announce = first -> {
                slot.explain(judgement(submission, first, start));
                return true;
            };
            return judgement(submission, play(slot, source, scope, progress, announce), start);
        } catch (IOException e) {
            return judgement(submission, new LabResult.Undecided(HostFailure.explain(e, submission)), start);
        }
    }

    /// The editor sends one file. A lesson sends a broken version with the solution that it extends.
    private LabSource source(Submission submission) {
        var files = submission.files();
        String text = files.getOrDefault(
                lab.file(submission.language()), files.firstEntry().getValue());
        Optional<String> extended = files.size() > 1 ? Optional.ofNullable(files.get(EXTENDED)) : Optional.empty();
        return new LabSource(submission.language(), lab.type(), text, extended);
    }

    private LabResult play(
            ExecutionSlot slot,
            LabSource source,
            TestScope scope,
            JudgingListener progress,
            LabJudge.FailureListener onFailure)
            throws IOException, InterruptedException {
        try (var judge = LabJudge.open(slot, stage, source)) {
            return switch (scope) {
                case TestScope.All _ -> judge.judge(LabJudge.plan(stage), progress, onFailure);
                case TestScope.Samples _ -> judge.judge(FailureSearch.Plan.CALM_ONLY, progress, onFailure);
                case TestScope.Custom(List<String> inputs) -> replay(judge, inputs);
            };
        } catch (CodeRejectedException rejected) {
            return new LabResult.Refused(rejected.messages());
        }
    }

    @Override
    public Optional<List<CompilerMessage>> compileErrors(Submission draft, String owner)
            throws IOException, InterruptedException {
        if (!lab.languages().contains(draft.language())) {
            return Optional.empty();
        }
        var source = lab.source(draft.language(), draft.files().firstEntry().getValue());
        try (ExecutionSlot slot = programRunner.get().awaitIdleSlot();
                var _ = LabCompiler.of(slot, source)) {
            return Optional.of(List.of());
        } catch (CodeRejectedException rejected) {
            return Optional.of(rejected.messages());
        }
    }

    private LabResult replay(LabJudge judge, List<String> inputs)
            throws IOException, InterruptedException, CodeRejectedException {
        Story story;
        try {
            story = Story.read(inputs.isEmpty() ? "" : inputs.getFirst());
        } catch (IllegalArgumentException e) {
            return new LabResult.Undecided("That isn't a story: " + e.getMessage() + ".");
        }
        if (!namesOnlyKnownServers(story) || !stage.rules().isFair(story)) {
            return new LabResult.Undecided("That story can't happen in stage " + stage.number() + ".");
        }
        return judge.replay(story);
    }

    private boolean namesOnlyKnownServers(Story story) {
        var known = new HashSet<>(Story.names(story.servers()));
        known.addAll(stage.rules().services().keySet());

        var named = new HashSet<String>();
        story.requests().forEach(request -> named.add(request.server()));
        story.last().forEach(request -> named.add(request.server()));
        story.faults().forEach(fault -> named.addAll(fault.servers()));
        return known.containsAll(named);
    }

    private Judgement judgement(Submission submission, LabResult result, long start) {
        String sandbox = programRunner.get().sandbox(submission.language());
        Timings timings = Timings.since(start);
        return switch (result) {
            case LabResult.Passed passed ->
                accepted(submission, passed, timings, sandbox).withEvidence(passed);
            case LabResult.Failed failed ->
                wrongAnswer(submission, failed, timings, sandbox).withEvidence(failed);
            case LabResult.Refused(var messages) -> Judgement.compileError(submission, messages, 0, timings, sandbox);
            case LabResult.Undecided(String sentence) -> {
                Failure failure = Failure.of(sentence, Optional.empty());
                yield Judgement.withoutCases(submission, Verdict.JUDGE_ERROR, 0, failure, timings, sandbox);
            }
        };
    }

    private static Judgement accepted(Submission submission, LabResult.Passed passed, Timings timings, String sandbox) {
        int stories = passed.stories();
        return Judgement.of(
                submission,
                Verdict.ACCEPTED,
                stories,
                stories,
                Optional.empty(),
                List.of(),
                List.of(),
                timings,
                sandbox);
    }

    private static Judgement wrongAnswer(
            Submission submission, LabResult.Failed failed, Timings timings, String sandbox) {
        Optional<Integer> line = failed.line() > 0 ? Optional.of(failed.line()) : Optional.empty();
        Optional<Failure> failure = Optional.of(Failure.of(failed.sentence(), line));
        return Judgement.of(
                submission,
                Verdict.WRONG_ANSWER,
                failed.passed(),
                failed.total(),
                failure,
                List.of(),
                List.of(),
                timings,
                sandbox);
    }
}
