package onsite.labs.maelstrom;

import java.util.Optional;

/// Ends a run early, because its result is already known.
final class RunStopped extends RuntimeException {
    private final transient Conclusion conclusion;
    private final transient Optional<String> node;

    RunStopped(Conclusion conclusion) {
        this(conclusion, Optional.empty());
    }

    /// @param node the node whose standard error may explain it
    RunStopped(Conclusion conclusion, String node) {
        this(conclusion, Optional.of(node));
    }

    private RunStopped(Conclusion conclusion, Optional<String> node) {
        super(conclusion.sentence());
        this.conclusion = conclusion;
        this.node = node;
    }

    Conclusion conclusion() {
        return conclusion;
    }

    Optional<String> node() {
        return node;
    }
}
