package onsite.app.platform.report;

import java.util.List;
import onsite.app.platform.text.DisplaySanitizer;
import onsite.exercise.Judgement.CompilerMessage;

/// The view model of a compiler message.
///
/// @param line 0 if it has no line
public record CompilerMessageView(String file, int line, int column, boolean error, String text) {

    public static List<CompilerMessageView> of(List<CompilerMessage> messages) {
        return messages.stream()
                .map(message -> new CompilerMessageView(
                        message.file(),
                        message.line(),
                        message.column(),
                        message.error(),
                        DisplaySanitizer.of(message.message())))
                .toList();
    }

    public String severity() {
        return error ? "error" : "warning";
    }
}
