package onsite.app.interview.debrief;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import onsite.app.interview.mock.MockUserContext;
import onsite.app.interview.tutor.TutorJudge;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.text.RefusalException;
import onsite.catalog.InputNotation;
import onsite.debrief.Tool;
import onsite.exercise.ExerciseId;
import onsite.exercise.Judgement;
import onsite.exercise.Judgement.CaseResult;
import onsite.exercise.Problem;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;
import onsite.exercise.Verdict;
import onsite.exercise.text.HumanFormat;

/// Lets the coach run the candidate's last code, or a changed version of it. Nothing counts as a submission.
public record JudgeTools(TutorJudge judge) {

    private static final String NO_RESULT = "The judge couldn't run that.";
    private static final int VALUE_MAX = 300;

    /// Empty if the candidate wrote no code for the exercise.
    List<Tool> of(MockUserContext mock, RoundState round, RoundExerciseState item) {
        if (!item.room().isEmpty() || item.exercise().is(ExerciseId.QUESTION)) {
            return List.of();
        }
        List<ExerciseTimeline.Version> versions = new ExerciseTimeline(mock, round, item).versions();
        if (versions.isEmpty()) {
            return List.of();
        }
        Submission code = versions.getLast().code();
        String number = round.gradedItems().size() == 1 ? "" : String.valueOf(item.index() + 1);
        List<Tool> tools = new ArrayList<>();
        mock.problem(item)
                .ifPresent(problem -> tools.add(new Tool(
                        "try" + number,
                        "runs their last code for " + mock.name(item)
                                + " on one input, written like the task's examples.",
                        input -> tryInput(mock, problem, code, input))));
        if (code.files().size() == 1) {
            tools.add(new Tool(
                    "judge" + number,
                    "runs a whole solution for " + mock.name(item) + ", in "
                            + code.language().label() + ", on all tests. Without any input, it runs their last code.",
                    source -> judgeSource(mock, item, code, source)));
        }
        return List.copyOf(tools);
    }

    private String tryInput(MockUserContext mock, Problem problem, Submission code, String typed) {
        String input;
        try {
            input = mock.app().inputCheck().inputs(problem, typed, 1).getFirst();
        } catch (RefusalException e) {
            return "That isn't a valid input. " + e.getMessage();
        }
        String shown = "On " + code(InputNotation.showInput(problem.signature(), input)) + ", your code ";
        return judge.verdict(mock.user().person(), code, new TestScope.Custom(List.of(input)))
                .map(run -> shown + outcome(problem, input, run))
                .orElse(NO_RESULT);
    }

    private static String outcome(Problem problem, String input, Judgement run) {
        Optional<CaseResult> result = run.cases().stream().findFirst();
        Optional<String> actual = result.flatMap(CaseResult::actual)
                .map(it -> code(InputNotation.showAnswer(problem.signature(), input, it)));
        Optional<String> expected = result.flatMap(CaseResult::expected)
                .map(it -> code(InputNotation.showAnswer(problem.signature(), input, it)));
        if (run.verdict() == Verdict.ACCEPTED) {
            return actual.map(answer -> "gives " + answer + ", which is right.").orElse("is right.");
        }
        if (actual.isPresent() && expected.isPresent()) {
            return "gives " + actual.get() + ". A right answer is " + expected.get() + ".";
        }
        return "fails: " + run.label() + ". "
                + run.failure().map(Judgement.Failure::firstMessage).orElse("");
    }

    private String judgeSource(MockUserContext mock, RoundExerciseState item, Submission theirs, String source) {
        Submission code;
        try {
            code = source.isEmpty()
                    ? theirs
                    : new Submission(
                            theirs.exercise(),
                            theirs.language(),
                            new TreeMap<>(
                                    Map.of(theirs.files().keySet().iterator().next(), source)),
                            Optional.empty());
        } catch (IllegalArgumentException e) {
            return NO_RESULT;
        }
        String what = source.isEmpty() ? "Your last code: " : "````\n" + source + "\n````\n\nThis version: ";
        return judge.verdict(mock.user().person(), code, new TestScope.All())
                .map(run -> what + describe(mock, item, run))
                .orElse(NO_RESULT);
    }

    private static String describe(MockUserContext mock, RoundExerciseState item, Judgement run) {
        return run.verdict() == Verdict.ACCEPTED
                ? "it passes every test."
                : ExerciseTimeline.finding(mock.problem(item), run);
    }

    private static String code(String value) {
        return "`" + HumanFormat.truncate(value.strip().replace("\n", ", "), VALUE_MAX) + "`";
    }
}
