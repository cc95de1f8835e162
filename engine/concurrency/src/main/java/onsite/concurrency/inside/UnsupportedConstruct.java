package onsite.concurrency.inside;

/// Thrown when the submission does something that our scheduler can't control.
final class UnsupportedConstruct extends RuntimeException {
    private static final long serialVersionUID = 1;

    /// @param message the source location, a tab, and either a name such as `List.parallelStream` or a whole
    ///     sentence for the candidate
    UnsupportedConstruct(String message) {
        super(message);
    }
}
