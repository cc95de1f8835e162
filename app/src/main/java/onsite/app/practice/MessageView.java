package onsite.app.practice;

import java.util.List;
import onsite.app.text.Legible;
import onsite.exercise.Judgement;

/// The view model of a compiler message.
///
/// @param line 0 if it has no line
public record MessageView(String file, int line, int column, boolean error, String text) {

    public static List<MessageView> of(Judgement judgement) {
        return judgement.diagnostics().stream()
                .map(message -> new MessageView(
                        message.file(),
                        message.line(),
                        message.column(),
                        message.error(),
                        Legible.of(message.message())))
                .toList();
    }

    public String severity() {
        return error ? "error" : "warning";
    }
}
