package onsite.incident.shift;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.incident.drill.Drill;
import onsite.incident.drill.RootCause;

/// The candidate's root cause analysis, graded in three parts.
public record GradedDiagnosis(Part where, Part what, Part since) {

    /// @param chosen the label of the candidate's choice; empty if they didn't know
    /// @param answer the label of the best choice
    public record Part(String chosen, boolean right, String answer) {}

    /// One of the three multiple-choice questions.
    ///
    /// @param field the name of its form field, and of its component in [ShiftEvent.Cause]
    public record Question(String field, String label, List<RootCause.Choice> choices) {}

    /// Returns the questions: where the fault was, what it was, and what triggered it.
    public static List<Question> questions(Drill drill) {
        return List.of(
                new Question(
                        "where",
                        "Where was the fault?",
                        Stream.of(RootCause.Where.values())
                                .map(RootCause.Where::choice)
                                .toList()),
                new Question(
                        "what",
                        "What was it?",
                        Stream.of(RootCause.What.values())
                                .map(RootCause.What::choice)
                                .toList()),
                new Question("since", "Which change or event is most to blame?", drill.sinceChoices()));
    }

    public static GradedDiagnosis of(Drill drill, Optional<ShiftEvent.Cause> named) {
        List<Question> questions = questions(drill);
        RootCause cause = drill.cause();
        return new GradedDiagnosis(
                part(
                        questions.get(0),
                        cause.where().stream().map(it -> it.choice().id()).toList(),
                        named.map(ShiftEvent.Cause::where)),
                part(
                        questions.get(1),
                        cause.what().stream().map(it -> it.choice().id()).toList(),
                        named.map(ShiftEvent.Cause::what)),
                part(questions.get(2), cause.since(), named.map(ShiftEvent.Cause::since)));
    }

    private static Part part(Question question, List<String> right, Optional<String> answer) {
        String chosen = answer.orElse("");
        return new Part(label(question, chosen), right.contains(chosen), label(question, right.getFirst()));
    }

    private static String label(Question question, String id) {
        return question.choices().stream()
                .filter(choice -> choice.id().equals(id))
                .findFirst()
                .map(RootCause.Choice::label)
                .orElse("");
    }

    public List<Part> parts() {
        return List.of(where, what, since);
    }

    public boolean isRight() {
        return parts().stream().allMatch(Part::right);
    }
}
