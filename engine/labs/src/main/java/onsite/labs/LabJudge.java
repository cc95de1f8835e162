package onsite.labs;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import onsite.exercise.JudgingListener;
import onsite.labs.program.CodeRejectedException;
import onsite.labs.program.LabProcess;
import onsite.labs.program.LabSource;
import onsite.labs.search.FailureSearch;
import onsite.labs.search.StoryShrinker;
import onsite.labs.world.LabRules;
import onsite.labs.world.Measurement;
import onsite.labs.world.Replay;
import onsite.labs.world.RuleViolation;
import onsite.labs.world.SimulatedRun;
import onsite.labs.world.Story;
import onsite.runner.ExecutionSlot;

/// Judges one compiled program at one stage. Reusable for several searches and replays.
public final class LabJudge implements AutoCloseable {
    /// How often a failing story is replayed, to record it and to check that it always fails.
    private static final int REPEATS = 3;

    private static final int REPEATS_MAX = 40;

    /// There's no verdict if more than one story in this many is undecided.
    private static final int UNDECIDED_SHARE = 20;

    private final LabStage stage;
    private final LabRules rules;
    private final LabProcess program;

    private LabJudge(LabStage stage, LabProcess program) {
        this.stage = stage;
        this.rules = stage.rules();
        this.program = program;
    }

    /// Compiles the code.
    ///
    /// @throws IOException if the language isn't installed, or our own infrastructure failed
    public static LabJudge open(ExecutionSlot slot, LabStage stage, LabSource source)
            throws IOException, InterruptedException, CodeRejectedException {
        return new LabJudge(stage, LabProcess.of(slot, source));
    }

    /// Returns the search plan that a submission has to pass.
    public static FailureSearch.Plan plan(LabStage stage) {
        return new FailureSearch.Plan(stage.known(), stage.rules().settings().stories(), 0);
    }

    public LabProcess program() {
        return program;
    }

    /// Notified of a failure before its story is shrunk.
    @FunctionalInterface
    public interface FailureListener {
        /// @return whether to shrink the story
        boolean failed(LabResult.Failed first) throws InterruptedException;
    }

    public LabResult judge(FailureSearch.Plan plan, JudgingListener progress, FailureListener found)
            throws IOException, InterruptedException, CodeRejectedException {
        progress.running(plan.total(rules));
        var search = new FailureSearch(rules, program, plan, passed -> progress.tested(passed, plan.total(rules)));
        try {
            Optional<SimulatedRun> wrong = search.run();
            if (wrong.isPresent()) {
                LabResult.Failed first = failed(wrong.get(), search.passed(), plan.total(rules), true);
                return found.failed(first) ? shortest(wrong.get(), first) : first;
            }
            if (search.wasTooSlow()) {
                return new LabResult.Undecided(
                        "Only %d of %d stories finished within the time limit, and all of those passed. Send fewer or smaller messages."
                                .formatted(search.passed(), plan.total(rules)));
            }
            if (search.undecided() * UNDECIDED_SHARE > search.passed()) {
                return new LabResult.Undecided(
                        "In %d of %d stories, so many requests got no response that Onsite can't tell whether the others were right."
                                .formatted(search.undecided(), search.passed()));
            }
            return graded(search, plan, found);
        } catch (LabProcess.Halted halted) {
            return stuck(halted, search.passed(), plan.total(rules));
        }
    }

    /// Plays one story.
    public LabResult replay(Story story) throws IOException, InterruptedException, CodeRejectedException {
        SimulatedRun run = SimulatedRun.shown(rules, story);
        try {
            play(List.of(run), _ -> {});
        } catch (LabProcess.Halted _) {
            // The run has recorded its failure.
        }
        return run.mistake().isPresent()
                ? failed(run, 0, 1, true)
                : new LabResult.Passed(
                        1,
                        run.isUndecided() ? 1 : 0,
                        List.of(),
                        Optional.of(new LabResult.Shown(story, Replay.of(run))));
    }

    private LabResult graded(FailureSearch search, FailureSearch.Plan plan, FailureListener found)
            throws IOException, InterruptedException, CodeRejectedException, LabProcess.Halted {
        var grades = new ArrayList<LabResult.Grade>();
        var played = new HashMap<Story, SimulatedRun>();
        for (Measurement measurement : rules.measurements()) {
            SimulatedRun run = played.get(measurement.story());
            if (run == null) {
                run = SimulatedRun.of(rules, measurement.story());
                play(List.of(run), _ -> {});
                played.put(measurement.story(), run);
            }
            if (run.mistake().isPresent()) {
                LabResult.Failed first = failed(run, search.passed() - 1, plan.total(rules), true);
                return found.failed(first) ? shortest(run, first) : first;
            }
            grades.add(new LabResult.Grade(
                    measurement.label(),
                    measurement.unit(),
                    Math.round(10 * measurement.value().applyAsDouble(run)) / 10.0,
                    Optional.ofNullable(stage.measured().get(measurement.label()))));
        }
        return new LabResult.Passed(search.passed(), search.undecided(), grades, Optional.empty());
    }

    private LabResult shortest(SimulatedRun wrong, LabResult.Failed first)
            throws IOException, InterruptedException, CodeRejectedException {
        SimulatedRun shortest = StoryShrinker.of(rules, program, wrong);
        var failures = new ArrayList<SimulatedRun>();
        int played = 0;
        try {
            for (; played < REPEATS || (failures.isEmpty() && played < REPEATS_MAX); played++) {
                play(
                        List.of(SimulatedRun.shown(rules, shortest.recordedStory())),
                        run -> run.mistake().ifPresent(_ -> failures.add(run)));
            }
        } catch (LabProcess.Halted _) {
            // The code has a second bug; report the one we already found.
        }
        return failed(
                failures.isEmpty() ? shortest : failures.getFirst(),
                first.passed(),
                first.total(),
                !failures.isEmpty() && failures.size() == played);
    }

    /// Finds the story that halted the program. Each try takes a second, so the story is only truncated after the
    /// call, not shrunk.
    private LabResult stuck(LabProcess.Halted halted, int passed, int total)
            throws IOException, InterruptedException, CodeRejectedException {
        for (SimulatedRun suspect : halted.suspects()) {
            if (replay(StoryShrinker.untilItsEnd(suspect)) instanceof LabResult.Failed alone) {
                return new LabResult.Failed(passed, total, alone.shown(), alone.line(), true);
            }
        }
        return new LabResult.Undecided(
                "Your program ended while it ran many stories at once, but each works alone. It may keep too much in memory.");
    }

    private void play(List<SimulatedRun> runs, Consumer<SimulatedRun> ended)
            throws IOException, InterruptedException, CodeRejectedException, LabProcess.Halted {
        program.play(runs.iterator(), ended);
    }

    private static LabResult.Failed failed(SimulatedRun run, int passed, int total, boolean repeats) {
        int line = run.mistake().map(RuleViolation::line).orElse(0);
        return new LabResult.Failed(
                passed, total, new LabResult.Shown(run.recordedStory(), Replay.of(run)), line, repeats);
    }

    @Override
    public void close() {
        program.close();
    }
}
