package onsite.app.interview.mcp;

import java.util.Locale;
import java.util.Map;
import onsite.app.interview.tutor.TutorRoutes;
import onsite.app.platform.command.LocalServerClient;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.text.BadInputException;
import onsite.exercise.ExerciseId;

/// Lets an app's model be the tutor.
record RemoteTutor(LocalServerClient server) {
    /// @param turn the model's reply; blank to get the request
    String ask(String exercise, String question, String turn) {
        String text = server.post(TutorRoutes.FOR_APPS + id(exercise.strip()), Map.of("text", question, "turn", turn))
                .body();
        String instruction = turn.isBlank()
                ? "Don't answer the candidate yet. Call tutor again with the same question, and your reply as turn."
                : "Show this to the candidate word for word, with its labels, and add nothing:";
        return instruction + "\n\n" + text;
    }

    private static ExerciseId id(String exercise) {
        String path = exercise.replaceAll("^(https?://)?[^/]*|[?#].*", "");
        try {
            return ExerciseRegistry.idAt(path)
                    .orElseGet(() ->
                            ExerciseId.of(exercise.toLowerCase(Locale.ROOT).replace(' ', '-')));
        } catch (IllegalArgumentException e) {
            throw new BadInputException(
                    "That isn't an exercise's id. Ask the candidate for the address of its page.", e);
        }
    }
}
