package onsite.labs.program;

import java.util.List;
import onsite.exercise.Judgement.CompilerMessage;

/// Thrown when the candidate's code doesn't compile, or can't run as several simulated servers.
public final class CodeRejectedException extends Exception {
    private final transient List<CompilerMessage> messages;

    /// @param messages at least one
    CodeRejectedException(List<CompilerMessage> messages) {
        super(messages.getFirst().message());
        this.messages = List.copyOf(messages);
    }

    /// @param line 0 if it isn't known
    CodeRejectedException(LabSource source, int line, String sentence) {
        this(List.of(new CompilerMessage(source.file(), line, 0, true, sentence)));
    }

    public List<CompilerMessage> messages() {
        return messages;
    }
}
