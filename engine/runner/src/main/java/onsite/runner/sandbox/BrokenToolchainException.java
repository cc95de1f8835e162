package onsite.runner.sandbox;

import java.io.IOException;

/// No installation of a language passed its self-test. The message is for the candidate, and names the cause.
public final class BrokenToolchainException extends IOException {
    private static final long serialVersionUID = 1;

    public BrokenToolchainException(String message) {
        super(message);
    }
}
