package onsite.sql;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import onsite.exercise.CheckDepth;
import onsite.exercise.TestScope;
import onsite.exercise.Verdict;
import onsite.runner.ProgramRunner;

/// Proves an exercise: every submission earns its folder's verdict, the starter doesn't pass, and no mutant of the
/// reference survives.
public record SqlCheck(SqlExercise exercise, ProgramRunner runner) {

    /// Sentences for the author; none if it's sound.
    public List<String> mistakes(CheckDepth depth) throws IOException {
        var mistakes = new ArrayList<String>();
        for (Map.Entry<String, String> submission : exercise.submissions().entrySet()) {
            Verdict expected = SqlExercise.FOLDERS.get(submission.getKey().replaceFirst("/.*", ""));
            if (depth == CheckDepth.PROOF || expected == Verdict.ACCEPTED) {
                Finding found = judge(submission.getValue());
                if (found.verdict() != expected) {
                    mistakes.add(
                            submission.getKey() + " gets " + found.verdict().label() + ": " + found.sentence());
                }
            }
        }
        if (depth == CheckDepth.PROOF) {
            mistakes.addAll(Trial.of(exercise, runner).flaws());
            Verdict starter = judge(exercise.starter()).verdict();
            boolean speed = exercise.settings().kind() == SqlExercise.Kind.SPEED;
            if (speed ? starter != Verdict.TIME_LIMIT_EXCEEDED : starter == Verdict.ACCEPTED) {
                mistakes.add("the starter gets " + starter.label());
            }
            mistakes.addAll(survivors());
        }
        return mistakes;
    }

    private List<String> survivors() throws IOException {
        var mistakes = new ArrayList<String>();
        var excuses = new ArrayList<>(exercise.equivalent());
        for (Mutant mutant : Mutant.of(exercise.reference())) {
            if (judge(mutant.source()).isAccepted()) {
                excuses.remove(mutant.change());
                if (!exercise.equivalent().contains(mutant.change())) {
                    mistakes.add("add a case that kills this mutant, or say in mutants.yaml why it's right: "
                            + mutant.change());
                }
            }
        }
        excuses.forEach(change -> mistakes.add("mutants.yaml lists a mutant that doesn't survive: " + change));
        return mistakes;
    }

    private Finding judge(String source) throws IOException {
        var grader = new SqlGrader(exercise, () -> runner);
        Trial trial = Trial.of(exercise, runner);
        try (Session own = grader.open()) {
            return grader.find(trial, own, Script.of(source), new TestScope.All());
        } catch (RejectedException e) {
            return new Finding(Verdict.COMPILE_ERROR, 0, e.error.message(), List.of(), 0);
        }
    }
}
