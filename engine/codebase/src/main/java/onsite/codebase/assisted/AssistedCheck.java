package onsite.codebase.assisted;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.codebase.assisted.TestRun.Result;
import onsite.codebase.assisted.TestRun.Source;
import onsite.exercise.CheckDepth;
import onsite.exercise.JudgingListener;
import onsite.runner.ExecutionSlot;
import onsite.runner.ProgramRunner;

/// Content check: verifies an assisted exercise's stages, proposals and questions by running its tests.
public final class AssistedCheck {
    private final AssistedExercise exercise;
    private final List<String> mistakes = new ArrayList<>();
    private final List<String> proved = new ArrayList<>();

    /// Caches runs by files and stage, because the reference solution recurs once per task.
    private final Map<List<Object>, TestRun> runs = new HashMap<>();

    /// @param mistakes sentences that tell the author what to fix
    /// @param proved a line for each stage, proposal and question
    public record Proof(List<String> mistakes, List<String> proved) {}

    private AssistedCheck(AssistedExercise exercise) {
        this.exercise = exercise;
    }

    /// @param depth for `SOLUTIONS`, only the reference solution of each stage runs
    public static Proof of(AssistedExercise exercise, ProgramRunner programRunner, CheckDepth depth)
            throws InterruptedException {
        var check = new AssistedCheck(exercise);
        check.read();
        if (check.mistakes.isEmpty()) {
            try (ExecutionSlot slot = programRunner.acquire(JudgingListener.NONE)) {
                slot.moveToUntimedPool();
                var tester = new AssistedTestRunner(exercise, slot);
                switch (depth) {
                    case SOLUTIONS -> check.runSolutions(tester);
                    case PROOF -> check.run(tester);
                }
            } catch (IOException e) {
                check.mistakes.add("Onsite couldn't run the program: " + e.getMessage());
            }
        }
        return new Proof(List.copyOf(check.mistakes), List.copyOf(check.proved));
    }

    /// Runs the static checks, which need no test run.
    private void read() {
        var names = new HashSet<String>();
        Stream.concat(exercise.tests().values().stream(), exercise.hidden().values().stream())
                .flatMap(file -> TestConventions.tests(file).stream())
                .filter(name -> !names.add(name))
                .forEach(name -> mistakes.add("Two tests are called '" + name + "'. Rename one."));
        for (MethodExplanation each : exercise.about().explanations()) {
            require(
                    each.in(exercise.program().getOrDefault(each.file(), "")).isPresent(),
                    "Exactly one line of %s has to contain '%s'.".formatted(each.file(), each.at()));
        }
        var ids = new HashSet<String>();
        for (ProposedEdit proposal : exercise.proposals()) {
            require(ids.add(proposal.id()), proposal.id() + ": two proposals have this id.");
            read(proposal);
        }
    }

    private void read(ProposedEdit proposal) {
        String id = proposal.id() + ": ";
        require(
                proposal.isRight() == proposal.lines().isEmpty()
                        && proposal.isRight() == proposal.because().isEmpty(),
                id + "write all of breaks, lines and because, or none of them.");
        require(
                proposal.isTest()
                        ? proposal.isRight()
                        : exercise.reference().stream()
                                .anyMatch(each ->
                                        each.task().equals(proposal.task()) && each.stage() == proposal.stage()),
                id + "its task needs a right proposal in the same stage.");
        for (ProposedEdit.Replacement edit : proposal.edits()) {
            require(
                    !exercise.own(Map.of(edit.file(), "")).isEmpty()
                            && proposal.isTest()
                                    == edit.file().equals(exercise.dialect().ownTests()),
                    id
                            + "tests go into %s, and everything else into the program."
                                    .formatted(exercise.dialect().ownTests()));
        }
        for (String line : proposal.lines()) {
            require(
                    proposal.edits().stream()
                            .flatMap(
                                    edit -> (edit.replace().text() + edit.with().text()).lines())
                            .anyMatch(each -> each.contains(line)),
                    id + "no line of its edits contains '" + line + "'.");
        }
        try {
            exercise.solvedWith(proposal);
            proposal.applyTo(exercise.solved(proposal.stage() - 1));
        } catch (IllegalArgumentException e) {
            mistakes.add(id + e.getMessage());
        }
    }

    private void runSolutions(AssistedTestRunner tester) throws IOException, InterruptedException {
        for (int stage = 1; stage <= exercise.stages(); stage++) {
            TestRun run = all(tester, exercise.solved(stage), stage);
            claim(run.allPassed(), "stage " + stage + ": the reference solution passes", run);
        }
    }

    private void run(AssistedTestRunner tester) throws IOException, InterruptedException {
        for (int stage = 1; stage <= exercise.stages(); stage++) {
            TestRun given = all(tester, exercise.solved(stage - 1), stage);
            int visible = given.failed(Source.VISIBLE).size();
            int hidden = given.failed(Source.HIDDEN).size();
            claim(
                    given.trouble().isEmpty() && visible > 0 && hidden > 0,
                    "stage %s: as given, fails visible and hidden tests (%s and %s)".formatted(stage, visible, hidden),
                    given);
            for (ProposedEdit proposal : exercise.proposals()) {
                if (proposal.stage() == stage) {
                    prove(tester, proposal);
                }
            }
        }
        for (AssistedExercise.Question question : exercise.about().questions()) {
            Result answer = tester.answer(exercise.solved(exercise.stages()), question);
            (answer.passed() ? proved : mistakes).add(question.ask() + " " + answer.message());
        }
    }

    private void prove(AssistedTestRunner tester, ProposedEdit proposal) throws IOException, InterruptedException {
        int stage = proposal.stage();
        String id = proposal.id() + ": ";
        if (proposal.isTest()) {
            TestRun run = tester.visible(exercise.solvedWith(proposal), stage);
            claim(
                    run.allPassed() && !run.of(Source.OWN).isEmpty(),
                    id + "adds a test that the reference solution passes",
                    run);
            return;
        }
        TestRun run = all(tester, exercise.solvedWith(proposal), stage);
        if (proposal.isRight()) {
            claim(run.allPassed(), id + "passes every test", run);
            return;
        }
        String breaks = proposal.breaks().orElseThrow();
        List<Result> failed = run.failed(Source.HIDDEN);
        claim(
                run.trouble().isEmpty()
                        && run.failed(Source.VISIBLE).isEmpty()
                        && failed.stream().anyMatch(each -> each.name().equals(breaks)),
                id
                        + "passes every visible test, and fails \"%s\"".formatted(breaks)
                        + (failed.size() > 1 ? " and " + (failed.size() - 1) + " more" : ""),
                run);
        noteWhatNoLongerFits(proposal);
    }

    private void noteWhatNoLongerFits(ProposedEdit wrong) {
        SortedMap<String, String> files = exercise.solvedWith(wrong);
        for (ProposedEdit later : exercise.reference()) {
            if (later.stage() > wrong.stage()) {
                if (later.fittedTo(files).isEmpty()) {
                    proved.add("  after it, people have to copy " + later.id() + " by hand");
                } else {
                    files = later.applyTo(files);
                }
            }
        }
    }

    private TestRun all(AssistedTestRunner tester, Map<String, String> files, int stage)
            throws IOException, InterruptedException {
        TestRun run = runs.get(List.of(files, stage));
        if (run == null) {
            run = tester.all(files, stage);
            runs.put(List.of(files, stage), run);
        }
        return run;
    }

    private void claim(boolean holds, String claim, TestRun run) {
        if (holds) {
            proved.add(claim);
            return;
        }
        String failures = run.results().stream()
                .filter(each -> !each.passed())
                .map(each -> "\n  fails \"%s\": %s".formatted(each.name(), each.message()))
                .collect(Collectors.joining());
        mistakes.add(
                "Not true: " + claim + run.trouble().map(why -> "\n  " + why).orElse(failures));
    }

    private void require(boolean holds, String otherwise) {
        if (!holds) {
            mistakes.add(otherwise);
        }
    }
}
