package onsite.app.exercises.coding;

import java.util.List;
import java.util.Optional;
import onsite.app.platform.roundkinds.ClarifyingQuestions;
import onsite.app.platform.roundkinds.FailingInputQuestion;
import onsite.app.platform.roundkinds.InterviewScript;
import onsite.catalog.snapshot.LoadedContent;
import onsite.coach.mock.TargetComplexity;
import onsite.exercise.Bound;
import onsite.exercise.ExerciseId;
import onsite.exercise.InterviewerNotes;
import onsite.exercise.Judgement;
import onsite.exercise.Problem;
import onsite.exercise.Submission;
import onsite.exercise.text.HumanFormat;
import onsite.interviewer.Agenda;
import onsite.interviewer.Brief;
import onsite.interviewer.WorkCheck;

/// Briefs the interviewer on a coding problem.
record ProblemScript(Agenda agenda) implements InterviewScript {
    @Override
    public Optional<Brief> brief(ExerciseId exercise, int stage, LoadedContent content) {
        return content.catalog().problem(exercise.slug()).map(this::brief);
    }

    /// The last hint gives the whole approach away.
    private Brief brief(Problem problem) {
        InterviewerNotes notes = problem.interview();
        boolean fromScratch = agenda.equals(Agenda.CODING);
        return new Brief(
                ClarifyingQuestions.statement(problem),
                ClarifyingQuestions.of(problem),
                notes.hints().isEmpty() ? "" : notes.hints().getLast(),
                Brief.numbered(notes.hints()),
                0,
                fromScratch ? notes.followUps() : List.of(),
                fromScratch && !problem.hasOnlyExamples() ? complexity(problem) : "",
                agenda);
    }

    private static String complexity(Problem problem) {
        TargetComplexity time = TargetComplexity.of(problem);
        if (time.bound().isPresent()) {
            Bound bound = time.bound().get();
            return bound.describe()
                    + alsoRight("time", bound.also().time())
                    + alsoRight("space", bound.also().space())
                    + " Any names for the variables are fine. Let the candidate find them: they can give the method away.";
        }
        String space = problem.complexity()
                .spaceFactor()
                .orElse(problem.complexity().space().notation());
        return time.words(time.total()) + " time and O(" + space + ") space."
                + HumanFormat.aboutN(problem.complexity().sizeMeans());
    }

    private static String alsoRight(String what, List<String> forms) {
        return forms.isEmpty() ? "" : " Also right for the " + what + ": O(" + String.join("), O(", forms) + ").";
    }

    @Override
    public WorkCheck.Fails describe(Submission work, Judgement failed, LoadedContent content) {
        return FailingInputQuestion.of(
                content.catalog().problem(work.exercise().slug()).orElseThrow().signature(), failed);
    }
}
