package onsite.judge.verify;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import onsite.catalog.ExampleSubmission;
import onsite.catalog.LevelTask;
import onsite.exercise.CheckDepth;
import onsite.exercise.Judgement;
import onsite.exercise.Problem;
import onsite.exercise.Verdict;
import onsite.judge.Judge;
import onsite.judge.ReferenceSolutionRunner;
import onsite.judge.tests.BrokenPackageException;
import onsite.judge.tests.TestCase;
import onsite.judge.tests.TestCaseCache;

/// Verifies a task with levels. Speed doesn't matter there, so it needs no large tests, slow solution or brute force.
public final class LevelTaskCheck {
    private final Judge judge;
    private final TestCaseCache tests;
    private final PackageCheck packages;

    public LevelTaskCheck(Judge judge) {
        this.judge = judge;
        this.tests = judge.components().tests();
        this.packages = new PackageCheck(judge);
    }

    public PackageReport check(LevelTask task, CheckDepth depth) throws IOException, InterruptedException {
        var faults = new ArrayList<String>();
        Problem whole = task.whole();
        List<ExampleSubmission> submissions = ExampleSubmission.list(whole.directory());
        List<ExampleSubmission> accepted =
                submissions.stream().filter(ExampleSubmission::solvesEverything).toList();
        PackageCheck.languages(submissions, faults);
        Optional<MutationReport> mutants = Optional.empty();
        int testCount = 0;
        try {
            testCount = tests.of(whole).size();
            for (ExampleSubmission solution : accepted) {
                expect(task, task.levels().size(), solution, Verdict.ACCEPTED, faults);
            }
            for (int level = 1; level <= task.levels().size(); level++) {
                checkTests(task.level(level).problem(), level, faults);
            }
            if (depth == CheckDepth.PROOF) {
                checkWrongAnswers(task, submissions, faults);
                mutants = Optional.of(packages.testMutants(whole, faults));
            }
        } catch (BrokenPackageException e) {
            faults.add(String.valueOf(e.getMessage()));
        }
        int judged = depth == CheckDepth.PROOF ? submissions.size() : accepted.size();
        return new PackageReport(faults, List.of(), testCount, judged, List.of(), mutants);
    }

    private void checkTests(Problem problem, int level, List<String> faults)
            throws IOException, InterruptedException, BrokenPackageException {
        packages.examples(problem, "level-" + level + ".md", tests.of(problem), faults);
        for (TestCase.Kind kind : List.of(TestCase.Kind.EDGE, TestCase.Kind.RANDOM)) {
            if (tests.of(problem).stream()
                    .noneMatch(test -> test.kind() == kind && test.level().equals(Optional.of(level)))) {
                String name = kind == TestCase.Kind.EDGE ? "edge" : "random";
                faults.add("Tests.java has no " + name + " test whose newest method is from level " + level);
            }
        }
    }

    /// A wrong answer shows that a level's twist is tested: it passes the level before, and fails this one.
    private void checkWrongAnswers(LevelTask task, List<ExampleSubmission> submissions, List<String> faults)
            throws IOException, InterruptedException {
        var left = new ArrayList<>(
                submissions.stream().filter(each -> !each.solvesEverything()).toList());
        for (int level = 1; level <= task.levels().size(); level++) {
            String prefix = "level_" + level + "_";
            List<ExampleSubmission> wrong = left.stream()
                    .filter(each -> each.file().getFileName().toString().startsWith(prefix))
                    .toList();
            left.removeAll(wrong);
            if (wrong.isEmpty() && level > 1) {
                faults.add("submissions/wrong_answer has no file like " + prefix + "mistake.py");
            }
            for (ExampleSubmission each : wrong) {
                if (level > 1) {
                    expect(task, level - 1, each, Verdict.ACCEPTED, faults);
                }
                expect(task, level, each, each.expected(), faults);
            }
        }
        left.forEach(each -> faults.add(
                each.file().getFileName() + ": start its name with the level that it fails, as in level_3_"));
    }

    private void expect(LevelTask task, int level, ExampleSubmission packaged, Verdict verdict, List<String> faults)
            throws IOException, InterruptedException {
        Problem problem = task.level(level).problem();
        Judgement found = judge.verdict(problem, ReferenceSolutionRunner.read(problem, packaged));
        if (found.verdict() != verdict) {
            faults.add("%s earned %s at level %d, instead of %s%s"
                    .formatted(
                            problem.directory().relativize(packaged.file()),
                            found.label(),
                            level,
                            verdict.label(),
                            found.failure().map(PackageCheck::cause).orElse("")));
        }
    }
}
