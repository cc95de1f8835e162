package onsite.labs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import onsite.exercise.CheckDepth;
import onsite.exercise.JudgingListener;
import onsite.exercise.Language;
import onsite.labs.program.CodeRejectedException;
import onsite.labs.program.LabSource;
import onsite.labs.search.FailureSearch;
import onsite.labs.world.JsonValues;
import onsite.runner.ExecutionSlot;

/// Content check: verifies a lab's solutions and broken versions, and generates their recorded files.
public record LabCheck(ExecutionSlot slot, Lab lab) {
    private static final int BROKEN_MIN = 5;

    /// Recording searches this many times as many stories as judging does.
    private static final int PATIENCE = 40;

    /// Such as `3 stages, 15 broken versions`.
    public String contents() {
        return "%d stages, %d broken versions".formatted(lab.stages().size(), broken());
    }

    private int broken() {
        return lab.stages().stream().mapToInt(stage -> stage.broken().size()).sum();
    }

    /// Checks that every solution passes, every broken version fails its recorded story, and the starter runs.
    ///
    /// @param depth for `SOLUTIONS`, the broken versions don't run
    /// @return a sentence for each mistake
    public List<String> mistakes(CheckDepth depth) throws IOException, InterruptedException {
        var mistakes = new ArrayList<String>();
        if (broken() < BROKEN_MIN) {
            mistakes.add(
                    "A lab needs at least %d broken versions, and this one has %d.".formatted(BROKEN_MIN, broken()));
        }
        LabStage first = lab.stages().getFirst();
        for (Language language : lab.languages()) {
            LabSource starter =
                    lab.source(language, Objects.requireNonNull(lab.starters().get(language)));
            LabResult result = judged(first, starter, LabJudge.plan(first), false);
            if (!(result instanceof LabResult.Failed)) {
                mistakes.add("starter/%s should run and fail: %s".formatted(starter.file(), describe(result)));
            }
        }
        for (LabStage stage : lab.stages()) {
            var found = new ArrayList<String>();
            for (Language language : lab.languages()) {
                solution(stage, language).ifPresent(found::add);
            }
            if (depth == CheckDepth.PROOF) {
                for (LabStage.Broken broken : stage.broken()) {
                    broken(stage, broken).ifPresent(found::add);
                }
            }
            for (LabStage.Alternative other : stage.alternatives()) {
                alternative(stage, other).ifPresent(found::add);
            }
            found.forEach(each -> mistakes.add("stage-" + stage.number() + "/" + each));
        }
        return mistakes;
    }

    private Optional<String> solution(LabStage stage, Language language) throws IOException, InterruptedException {
        LabSource source = Objects.requireNonNull(stage.solutions().get(language));
        LabResult result = judged(stage, source, LabJudge.plan(stage), false);
        if (!(result instanceof LabResult.Passed passed)) {
            return Optional.of("solution/" + source.file() + " doesn't pass: " + describe(result));
        }
        return language == Language.JAVA && !measured(passed).equals(stage.measured())
                ? Optional.of("solution/" + LabCatalog.MEASURED + " is out of date. " + recordIt())
                : Optional.empty();
    }

    private Optional<String> alternative(LabStage stage, LabStage.Alternative other)
            throws IOException, InterruptedException {
        String file = LabCatalog.ALTERNATIVES + "/" + other.file();
        LabResult result = judged(stage, other.source(), LabJudge.plan(stage), false);
        if (!(result instanceof LabResult.Passed passed)) {
            return Optional.of(file + " doesn't pass: " + describe(result));
        }
        return measured(passed).equals(other.measured())
                ? Optional.empty()
                : Optional.of(LabStage.recordedFor(file) + " is out of date. " + recordIt());
    }

    private Optional<String> broken(LabStage stage, LabStage.Broken broken) throws IOException, InterruptedException {
        String file = "broken/" + broken.file();
        if (broken.story().isEmpty()) {
            return Optional.of(file + " has no story. " + recordIt());
        }
        LabResult result = replayed(stage, broken);
        return result instanceof LabResult.Failed
                ? Optional.empty()
                : Optional.of(file + " doesn't fail in its story: " + describe(result) + " " + recordIt());
    }

    private String recordIt() {
        return "Run onsite lab record " + lab.slug() + ".";
    }

    /// Records a failing story for each broken version that lacks one, and the solutions' measurements.
    ///
    /// @param folder the lab's folder
    /// @return a sentence for each broken version
    public List<String> record(Path folder) throws IOException, InterruptedException {
        var sentences = new ArrayList<String>();
        for (LabStage stage : lab.stages()) {
            Path files = folder.resolve("stage-" + stage.number());
            for (LabStage.Broken broken : stage.broken()) {
                LabResult result = broken.story().isPresent() ? replayed(stage, broken) : new LabResult.Undecided("");
                if (!(result instanceof LabResult.Failed)) {
                    var plan = new FailureSearch.Plan(
                            List.of(), PATIENCE * stage.rules().settings().stories(), 0);
                    result = judged(stage, broken.source(), plan, true);
                }
                if (result instanceof LabResult.Failed failed) {
                    Files.writeString(
                            files.resolve("broken").resolve(broken.storyFile()),
                            failed.shown().story().json());
                }
                sentences.add("stage-%d/broken/%s: %s".formatted(stage.number(), broken.file(), describe(result)));
            }
            LabSource java = Objects.requireNonNull(stage.solutions().get(Language.JAVA));
            measure(stage, java, files.resolve("solution").resolve(LabCatalog.MEASURED));
            for (LabStage.Alternative other : stage.alternatives()) {
                measure(
                        stage,
                        other.source(),
                        files.resolve(LabCatalog.ALTERNATIVES).resolve(LabStage.recordedFor(other.file())));
            }
        }
        return sentences;
    }

    private void measure(LabStage stage, LabSource source, Path file) throws IOException, InterruptedException {
        if (judged(stage, source, FailureSearch.Plan.CALM_ONLY, false) instanceof LabResult.Passed passed) {
            Files.writeString(file, JsonValues.json(measured(passed)) + "\n");
        }
    }

    private static Map<String, Double> measured(LabResult.Passed passed) {
        var measured = new LinkedHashMap<String, Double>();
        passed.grades().forEach(grade -> measured.put(grade.label(), grade.value()));
        return measured;
    }

    private LabResult judged(LabStage stage, LabSource source, FailureSearch.Plan plan, boolean shrinks)
            throws IOException, InterruptedException {
        try (var judge = LabJudge.open(slot, stage, source)) {
            return judge.judge(plan, JudgingListener.NONE, _ -> shrinks);
        } catch (CodeRejectedException rejected) {
            return new LabResult.Refused(rejected.messages());
        }
    }

    private LabResult replayed(LabStage stage, LabStage.Broken broken) throws IOException, InterruptedException {
        try (var judge = LabJudge.open(slot, stage, broken.source())) {
            return judge.replay(broken.story().orElseThrow());
        } catch (CodeRejectedException rejected) {
            return new LabResult.Refused(rejected.messages());
        }
    }

    /// Describes a result in a sentence.
    public static String describe(LabResult result) {
        return switch (result) {
            case LabResult.Passed it -> it.stories() == 1 ? "It passes." : "It passes " + it.stories() + " stories.";
            case LabResult.Failed it -> it.sentence();
            case LabResult.Refused(var messages) ->
                "Line " + messages.getFirst().line() + ": "
                        + messages.getFirst().message();
            case LabResult.Undecided(String sentence) -> sentence;
        };
    }
}
