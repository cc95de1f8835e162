package onsite.systems.blocks.broadcast;

import java.util.function.Consumer;

/// Sends short messages to the other servers. Fast, but a message can get lost, so use it for hints only: the database
/// is the source of truth.
public interface Broadcast extends AutoCloseable {
    /// Never blocks on the receivers.
    void send(String text);

    /// @param hear receives the other servers' messages, one at a time
    void listen(Consumer<String> hear);

    @Override
    void close();
}
