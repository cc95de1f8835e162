package onsite.app.platform.text;

import org.jspecify.annotations.Nullable;

/// A user error in a command. The message is one sentence that says how to fix it; the command exits with code 2.
public final class BadInputException extends RuntimeException {
    public BadInputException(String sentence) {
        this(sentence, null);
    }

    public BadInputException(String sentence, @Nullable Throwable cause) {
        super(sentence, cause);
    }
}
