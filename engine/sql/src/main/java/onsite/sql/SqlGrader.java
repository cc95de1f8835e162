package onsite.sql;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import onsite.exercise.Grader;
import onsite.exercise.Judgement;
import onsite.exercise.Judgement.CaseResult;
import onsite.exercise.Judgement.Counterexample;
import onsite.exercise.Judgement.Failure;
import onsite.exercise.Judgement.Timings;
import onsite.exercise.JudgingListener;
import onsite.exercise.Language;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;
import onsite.exercise.Verdict;
import onsite.runner.ExecutionSlot;
import onsite.runner.ProgramRunner;
import onsite.runner.postgres.PostgresLimitException;
import onsite.runner.postgres.PostgresRecipe;
import onsite.runner.sandbox.HostFailure;

/// Grades SQL, each submission in a database of its own.
///
/// [TestScope.Samples] runs the example, and a custom input goes to the [Scratchpad]. A judgement has one case, with
/// the verdict's sentence, and [SqlEvidence].
///
/// @param limit CPU time for a submission's SQL
public record SqlGrader(SqlExercise exercise, Supplier<ProgramRunner> programRunner, Duration limit) implements Grader {
    static final Duration LIMIT = Duration.ofSeconds(10);

    public SqlGrader(SqlExercise exercise, Supplier<ProgramRunner> programRunner) {
        this(exercise, programRunner, LIMIT);
    }

    Session open() throws IOException {
        recipes().stream().skip(1).forEach(programRunner.get().postgres()::prepare); // so that they start side by side
        return Session.open(programRunner.get().postgres(), recipes().getFirst(), limit);
    }

    private List<PostgresRecipe> recipes() {
        SqlExercise.Kind kind = exercise.settings().kind();
        return kind == SqlExercise.Kind.RACE
                ? List.of(Race.recipe(exercise, "A"), Race.recipe(exercise, "B"))
                : List.of(Session.recipe(exercise, kind == SqlExercise.Kind.SPEED));
    }

    @Override
    public void prepare(Language language) {
        ProgramRunner runner = programRunner.get();
        if (runner.toolchain(Language.SQL).isPresent()) {
            recipes().forEach(runner.postgres()::prepare);
            Thread.ofPlatform().daemon().name("preparing-sql").start(() -> {
                try {
                    var _ = Trial.of(exercise, runner);
                } catch (IOException _) {
                    // The first submission tries again, and reports it.
                }
            });
        }
    }

    @Override
    public boolean takesStandardInput() {
        return true;
    }

    @Override
    public Judgement grade(Submission submission, TestScope scope, JudgingListener progress)
            throws InterruptedException {
        ProgramRunner runner = programRunner.get();
        try (ExecutionSlot slot = runner.acquire(progress)) {
            slot.moveToUntimedPool();
            long began = System.nanoTime();
            Script script = Script.of(String.join(";\n", submission.files().values()));
            Trial trial = Trial.of(exercise, runner);
            int count = scope instanceof TestScope.All ? trial.cases() : 1;
            progress.running(count);
            try (Session own = open()) {
                Finding found = find(trial, own, script, scope);
                Timings timings = Timings.since(began);
                if (found.verdict() == Verdict.WRONG_ANSWER && scope instanceof TestScope.All) {
                    slot.explain(judgement(submission, found, count, timings));
                    try {
                        found = trial.explain(own, script, found);
                    } catch (IOException _) {
                        // An explanation never changes the verdict.
                    }
                }
                return judgement(submission, found, count, timings);
            } catch (RejectedException e) {
                return Judgement.compileError(
                        submission, List.of(e.error), count, Timings.since(began), runner.sandbox());
            } finally {
                recipes().forEach(runner.postgres()::prepare);
            }
        } catch (IOException e) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            return Judgement.error(submission, HostFailure.explain(e, submission), runner.sandbox());
        }
    }

    Finding find(Trial trial, Session own, Script script, TestScope scope) throws IOException {
        try {
            if (scope instanceof TestScope.Custom(List<String> inputs)) {
                return new Scratchpad(exercise, own).run(script, String.join("\n", inputs));
            }
            script.requireForm(exercise.settings().kind());
            return trial.judge(own, script, scope instanceof TestScope.All ? trial.cases() : 1);
        } catch (PostgresLimitException e) {
            return new Finding(e.verdict(), 0, String.valueOf(e.getMessage()), List.of(), 0);
        }
    }

    private Judgement judgement(Submission submission, Finding found, int count, Timings timings) {
        String name = found.isAccepted() ? "" : "Case " + (found.passed() + 1);
        CaseResult result = CaseResult.of(name, found.verdict(), found.sentence());
        Optional<Failure> failure = found.isAccepted() ? Optional.empty() : Optional.of(failure(result, found));
        String sandbox = programRunner.get().sandbox();
        Judgement judgement = Judgement.of(
                submission,
                found.verdict(),
                found.passed(),
                count,
                failure,
                List.of(result),
                List.of(),
                timings,
                sandbox);
        return judgement.withEvidence(new SqlEvidence(found.exhibits()));
    }

    /// Has a counterexample if a script can recreate the failing case.
    private static Failure failure(CaseResult result, Finding found) {
        String script = found.plain(Exhibit.SCRIPT);
        if (script.isEmpty()) {
            return Failure.of(result);
        }
        var smallest = new Counterexample(
                script,
                found.plain("Expected"),
                found.plain("Yours"),
                found.size(),
                found.sentence(),
                Optional.empty());
        return Failure.of(result).withSmallest(smallest);
    }
}
