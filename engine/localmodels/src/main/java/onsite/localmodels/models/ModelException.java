package onsite.localmodels.models;

/// Thrown when a model can't be installed. The message is for users, and names the cause.
public final class ModelException extends Exception {
    private static final long serialVersionUID = 1;

    public ModelException(String message) {
        super(message);
    }

    public ModelException(String message, Throwable cause) {
        super(message, cause);
    }
}
