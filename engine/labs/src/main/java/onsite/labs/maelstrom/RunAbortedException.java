package onsite.labs.maelstrom;

import java.util.Optional;

/// Ends a run early, because its result is already known.
final class RunAbortedException extends RuntimeException {
    private final transient RunVerdict conclusion;
    private final transient Optional<String> node;

    RunAbortedException(RunVerdict conclusion) {
        this(conclusion, Optional.empty());
    }

    /// @param node the node whose standard error may explain it
    RunAbortedException(RunVerdict conclusion, String node) {
        this(conclusion, Optional.of(node));
    }

    private RunAbortedException(RunVerdict conclusion, Optional<String> node) {
        super(conclusion.sentence());
        this.conclusion = conclusion;
        this.node = node;
    }

    RunVerdict conclusion() {
        return conclusion;
    }

    Optional<String> node() {
        return node;
    }
}
