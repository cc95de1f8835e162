package onsite.labs.maelstrom;

import java.util.function.Supplier;

/// Follows a run, on its thread.
@FunctionalInterface
public interface RunListener {
    /// @param description such as `starting the nodes`
    void phase(String description);

    /// Reports a message that enters the network, even if a partition drops it.
    ///
    /// @param message its time, addresses and body, on one line
    default void sent(Supplier<String> message) {}

    /// Reports a message that reaches a node, a service or a client.
    default void received(Supplier<String> message) {}
}
