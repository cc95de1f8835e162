package onsite.app.exercises.coding.pasting;

import java.util.List;
import onsite.app.platform.registry.PastedProblem;
import onsite.app.platform.registry.PastedProblem.Step;
import onsite.app.platform.registry.PastedProblem.Work;
import onsite.catalog.PastedExamples;
import onsite.exercise.Example;
import onsite.exercise.InterviewerNotes;
import onsite.exercise.Problem;
import onsite.exercise.Slug;
import onsite.exercise.text.HumanFormat;

/// Describes a pasted problem's step in plain text, for a terminal or an app.
final class StepText {
    private StepText() {}

    static String progress(Step step) {
        return switch (step) {
            case WRITE -> "The model is writing the statement, the tests and a solution.";
            case SOLVE ->
                "A second conversation is solving the problem from the statement alone, to confirm the tests.";
            case CHECK, CONFIRM, DECIDE, STOPPED -> "Onsite is running what the model wrote.";
        };
    }

    static String cause(Work work) {
        String cause = printable(work.feedback().split("\n\n", 2)[0]);
        boolean startsWithFile = cause.matches("(?s)\\w+\\.\\w.*");
        return startsWithFile ? cause : HumanFormat.capitalize(cause);
    }

    /// A program's messages and an import's texts may have characters that drive a terminal.
    private static String printable(String text) {
        return text.replaceAll("[\\p{Cc}&&[^\\n\\t]]", "");
    }

    static String checkedExamples(String question, Problem problem) {
        List<Example> compared = PastedExamples.in(question, problem.signature());
        long found = compared.stream().map(Example::input).distinct().count();
        boolean isAll = found >= problem.examples().size()
                && compared.size() == PastedExamples.labeled(question).size();
        if (isAll) {
            return "The examples match the ones in your question.";
        }
        return found == 0
                ? "Onsite couldn't compare the examples with your question, so check them yourself."
                : "Onsite could only compare " + HumanFormat.count(found, "example")
                        + " with your question. Check the rest yourself.";
    }

    /// What the candidate confirms.
    static String proposal(Slug slug, Work work) {
        return work.draft()
                .read(slug)
                .problem()
                .map(problem -> {
                    var text = new StringBuilder(
                            problem.name() + "\n\n" + problem.statement().strip() + "\n\n");
                    text.append(TypedSignature.show(problem.signature())).append("\n\n");
                    List<InterviewerNotes.Question> assumptions =
                            problem.interview().clarifications();
                    text.append(assumptions.isEmpty() ? "The model lists no assumptions.\n" : "Assumptions:\n");
                    assumptions.forEach(each -> text.append("- " + each.question() + " " + each.answer() + "\n"));
                    return printable(text + "\n" + checkedExamples(work.draft().question(), problem));
                })
                .orElse("The draft isn't valid. Confirm it to have it checked.");
    }

    static String conflict(Work work) {
        PastedProblem.Conflict conflict = work.conflict().orElseThrow();
        return printable("Two solutions disagree on this input:\n\n" + conflict.input() + "\n\nFirst: "
                + conflict.reference() + "\nSecond: " + conflict.bruteForce());
    }
}
