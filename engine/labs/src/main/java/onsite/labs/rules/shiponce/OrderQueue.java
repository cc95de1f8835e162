package onsite.labs.rules.shiponce;

import java.util.List;

/// The message store behind the "Ship once" lab's broker: in memory, or a real RabbitMQ. It has one consumer, which is
/// connected at first. The caller numbers the messages.
public interface OrderQueue extends AutoCloseable {
    /// @param redelivered whether the queue has delivered this message before
    record Delivery(long id, String body, boolean redelivered) {}

    /// Returns once the message is stored.
    void publish(long id, String body);

    /// Delivers all waiting messages; none while the consumer is disconnected.
    List<Delivery> deliveries();

    /// Deletes a message that was delivered.
    ///
    /// @return false if the consumer doesn't have it
    boolean acknowledge(long id);

    /// Takes a message back from the consumer, to deliver it again.
    void requeue(long id);

    /// Disconnects the consumer, and requeues its unacknowledged messages.
    void disconnect();

    void connect();

    /// Deletes the queue.
    @Override
    default void close() {}
}
