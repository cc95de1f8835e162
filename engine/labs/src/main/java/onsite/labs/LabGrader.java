package onsite.labs;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import onsite.exercise.Grader;
import onsite.exercise.Judgement;
import onsite.exercise.Judgement.CaseResult;
import onsite.exercise.Judgement.CompilerMessage;
import onsite.exercise.Judgement.Failure;
import onsite.exercise.JudgingListener;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;
import onsite.exercise.Verdict;
import onsite.labs.program.CodeRejectedException;
import onsite.labs.program.LabCompiler;
import onsite.labs.program.LabSource;
import onsite.labs.search.FailureSearch;
import onsite.labs.world.ClientRequest;
import onsite.labs.world.Fault;
import onsite.labs.world.Replay;
import onsite.labs.world.Story;
import onsite.runner.ExecutionSlot;
import onsite.runner.ProgramRunner;
import onsite.runner.sandbox.HostFailure;

/// Grades submissions for one stage, and converts a [LabResult] to a judgement and [back][#read].
///
/// Samples are a few stories without injected faults, and a custom input is one [story][Story#json]. Each story counts
/// as a test. A judgement's cases hold the story that's shown, the measurements, and the number of undecided stories.
public record LabGrader(Lab lab, LabStage stage, Supplier<ProgramRunner> workshop) implements Grader {
    private static final String EXTENDED = "solution.py";
    private static final String STORY = "story";
    private static final String UNDECIDED = "undecided";
    private static final String VARIES = "The same story doesn't always end this way.";

    @Override
    public Judgement grade(Submission submission, TestScope scope, JudgingListener progress)
            throws InterruptedException {
        long start = System.nanoTime();
        if (!lab.languages().contains(submission.language())) {
            String why =
                    lab.name() + " isn't available in " + submission.language().label() + ".";
            return judgement(submission, new LabResult.Undecided(why), start);
        }
        String text = submission
                .files()
                .getOrDefault(
                        lab.file(submission.language()),
                        submission.files().firstEntry().getValue());
        // The editor sends one file. A lesson sends a broken version with the solution that it extends.
        Optional<String> extended = Optional.ofNullable(submission.files().get(EXTENDED))
                .filter(_ -> submission.files().size() > 1);
        var source = new LabSource(submission.language(), lab.type(), text, extended);
        try (ExecutionSlot slot = workshop.get().acquire(progress)) {
            slot.moveToUntimedPool();
            progress.compiling();
            LabResult result;
            try (var judge = LabJudge.open(slot, stage, source)) {
                LabJudge.FailureListener found = first -> {
                    slot.explain(judgement(submission, first, start));
                    return true;
                };
                result = switch (scope) {
                    case TestScope.All _ -> judge.judge(LabJudge.plan(stage), progress, found);
                    case TestScope.Samples _ -> judge.judge(FailureSearch.Plan.CALM_ONLY, progress, found);
                    case TestScope.Custom(List<String> inputs) -> replay(judge, inputs);
                };
            } catch (CodeRejectedException rejected) {
                result = new LabResult.Refused(rejected.messages());
            }
            return judgement(submission, result, start);
        } catch (IOException e) {
            return judgement(submission, new LabResult.Undecided(HostFailure.explain(e, submission)), start);
        }
    }

    @Override
    public Optional<List<CompilerMessage>> compileErrors(Submission draft, String owner)
            throws IOException, InterruptedException {
        if (!lab.languages().contains(draft.language())) {
            return Optional.empty();
        }
        var source = lab.source(draft.language(), draft.files().firstEntry().getValue());
        try (ExecutionSlot slot = workshop.get().awaitIdleSlot();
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
        var names = new ArrayList<>(Story.names(story.servers()));
        names.addAll(stage.rules().services().keySet());
        boolean fits = Stream.concat(
                        Stream.concat(story.requests().stream(), story.last().stream())
                                .map(ClientRequest::server),
                        story.faults().stream().map(Fault::servers).flatMap(List::stream))
                .allMatch(names::contains);
        return fits && stage.rules().isFair(story)
                ? judge.replay(story)
                : new LabResult.Undecided("That story can't happen in stage " + stage.number() + ".");
    }

    private Judgement judgement(Submission submission, LabResult result, long start) {
        var cases = new ArrayList<CaseResult>();
        int passed = 0;
        int total = 0;
        Verdict verdict = Verdict.JUDGE_ERROR;
        Optional<Failure> failure = Optional.empty();
        switch (result) {
            case LabResult.Passed it -> {
                verdict = Verdict.ACCEPTED;
                passed = total = it.stories();
                it.shown().ifPresent(shown -> cases.add(shown(shown, Verdict.ACCEPTED, "")));
                cases.add(number(UNDECIDED, it.undecided(), Optional.empty(), ""));
                it.grades()
                        .forEach(grade -> cases.add(number(grade.label(), grade.value(), grade.ours(), grade.unit())));
            }
            case LabResult.Failed it -> {
                verdict = Verdict.WRONG_ANSWER;
                passed = it.passed();
                total = it.total();
                failure = Optional.of(
                        Failure.of(it.sentence(), Optional.of(it.line()).filter(line -> line > 0)));
                cases.add(shown(it.shown(), verdict, it.repeats() ? "" : VARIES));
            }
            case LabResult.Refused(var messages) -> {
                verdict = Verdict.COMPILE_ERROR;
                failure = Optional.of(Failure.of(messages.getFirst()));
            }
            case LabResult.Undecided(String sentence) -> failure = Optional.of(Failure.of(sentence, Optional.empty()));
        }
        List<CompilerMessage> messages = result instanceof LabResult.Refused refused ? refused.messages() : List.of();
        String sandbox = workshop.get().sandbox(submission.language());
        return Judgement.of(
                submission, verdict, passed, total, failure, cases, messages, Judgement.Timings.since(start), sandbox);
    }

    private static CaseResult shown(LabResult.Shown shown, Verdict verdict, String message) {
        return new CaseResult(
                STORY,
                verdict,
                0,
                Optional.of(shown.story().json()),
                Optional.empty(),
                Optional.of(shown.replay().json()),
                "",
                message);
    }

    private static CaseResult number(String name, double value, Optional<Double> ours, String unit) {
        return new CaseResult(
                name,
                Verdict.ACCEPTED,
                0,
                Optional.empty(),
                ours.map(String::valueOf),
                Optional.of("" + value),
                "",
                unit);
    }

    /// Reconstructs the result from a judgement that [#grade] returned.
    public static LabResult read(Judgement judgement) {
        Optional<CaseResult> story =
                judgement.cases().stream().filter(it -> it.name().equals(STORY)).findFirst();
        Optional<LabResult.Shown> shown = story.map(it -> new LabResult.Shown(
                Story.read(it.input().orElseThrow()), Replay.read(it.actual().orElseThrow())));
        if (judgement.verdict() == Verdict.ACCEPTED) {
            int undecided = 0;
            var grades = new ArrayList<LabResult.Grade>();
            for (CaseResult each : judgement.cases()) {
                if (each.name().equals(UNDECIDED)) {
                    undecided = (int) value(each);
                } else if (!each.name().equals(STORY)) {
                    grades.add(new LabResult.Grade(
                            each.name(),
                            each.message(),
                            value(each),
                            each.expected().map(Double::valueOf)));
                }
            }
            return new LabResult.Passed(judgement.testsTotal(), undecided, grades, shown);
        }
        if (shown.isPresent()) {
            int line = judgement.failure().flatMap(Failure::line).orElse(0);
            return new LabResult.Failed(
                    judgement.testsPassed(),
                    judgement.testsTotal(),
                    shown.get(),
                    line,
                    story.orElseThrow().message().isEmpty());
        }
        return judgement.diagnostics().isEmpty()
                ? new LabResult.Undecided(
                        judgement.failure().map(Failure::message).orElse(""))
                : new LabResult.Refused(judgement.diagnostics());
    }

    private static double value(CaseResult number) {
        return Double.parseDouble(number.actual().orElseThrow());
    }
}
