package onsite.app.exercises.labs;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.ShutdownSignalException;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import onsite.app.platform.text.BadInputException;
import onsite.labs.rules.shiponce.OrderQueue;

/// A durable queue in a real RabbitMQ, with one connection for the shop and one for the warehouse.
///
/// It counts the messages that RabbitMQ has yet to deliver, and waits for them, so the simulated clock doesn't advance
/// until the broker has caught up. Its methods throw [BadInputException] if RabbitMQ doesn't respond.
final class RabbitMqOrderQueue implements OrderQueue {
    /// Shorter than the time that the candidate's program may wait for its next call.
    private static final int WAIT_MILLIS_MAX = 7_000;

    /// If Onsite is killed, RabbitMQ deletes the queue after this long.
    private static final int UNUSED_MILLIS_MAX = 60_000;

    private static final int PERSISTENT = 2;

    @FunctionalInterface
    private interface Talk {
        void run() throws IOException, TimeoutException, InterruptedException;
    }

    /// @param tag RabbitMQ's delivery tag, valid only on this connection
    private record Arrival(long tag, Delivery delivery) {}

    private final String name = "onsite-lab-" + UUID.randomUUID();
    private final ConnectionFactory factory = new ConnectionFactory();
    private final BlockingQueue<Arrival> arrivals = new LinkedBlockingQueue<>();

    /// The delivery tags of unacknowledged messages, by message ID.
    private final Map<Long, Long> tags = new HashMap<>();

    private final Channel publisher;
    private Channel consumer;
    private boolean connected = true;

    /// The number of stored messages that the consumer doesn't have.
    private int owed;

    /// @param address such as `amqp://guest:guest@127.0.0.1:7672`
    RabbitMqOrderQueue(String address) {
        try {
            factory.setUri(address);
        } catch (URISyntaxException | GeneralSecurityException e) {
            throw new IllegalArgumentException(address + " isn't an address of RabbitMQ", e);
        }
        factory.setAutomaticRecoveryEnabled(false);
        factory.setConnectionTimeout(WAIT_MILLIS_MAX);
        factory.setChannelRpcTimeout(WAIT_MILLIS_MAX);
        Channel channel = open();
        publisher = channel;
        try {
            talk(() -> {
                channel.confirmSelect();
                channel.queueDeclare(name, true, false, false, Map.of("x-expires", UNUSED_MILLIS_MAX));
            });
            consumer = subscribe();
        } catch (BadInputException e) {
            channel.getConnection().abort(WAIT_MILLIS_MAX);
            throw e;
        }
    }

    private static BadInputException silent(Exception cause) {
        return new BadInputException(
                "RabbitMQ doesn't respond. See whether it's running: ./onsite system engines status", cause);
    }

    private static void talk(Talk talk) {
        try {
            talk.run();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw silent(e);
        } catch (IOException | TimeoutException | ShutdownSignalException e) {
            throw silent(e);
        }
    }

    private Channel open() {
        try {
            return factory.newConnection().createChannel();
        } catch (IOException | TimeoutException | ShutdownSignalException e) {
            throw silent(e);
        }
    }

    private Channel subscribe() {
        Channel channel = open();
        talk(() -> channel.basicConsume(name, false, (_, message) -> arrivals.add(arrival(message)), _ -> {}));
        return channel;
    }

    private static Arrival arrival(com.rabbitmq.client.Delivery message) {
        return new Arrival(
                message.getEnvelope().getDeliveryTag(),
                new Delivery(
                        Long.parseLong(message.getProperties().getMessageId()),
                        new String(message.getBody(), StandardCharsets.UTF_8),
                        message.getEnvelope().isRedeliver()));
    }

    @Override
    public void publish(long id, String body) {
        var properties = new BasicProperties.Builder()
                .deliveryMode(PERSISTENT)
                .messageId("" + id)
                .build();
        talk(() -> {
            publisher.basicPublish("", name, properties, body.getBytes(StandardCharsets.UTF_8));
            publisher.waitForConfirmsOrDie(WAIT_MILLIS_MAX);
        });
        owed++;
    }

    @Override
    public List<Delivery> deliveries() {
        var all = new ArrayList<Delivery>();
        for (; owed > 0 && connected; owed--) {
            talk(() -> {
                Arrival next = arrivals.poll(WAIT_MILLIS_MAX, TimeUnit.MILLISECONDS);
                if (next == null) {
                    throw new TimeoutException("a stored message doesn't arrive");
                }
                tags.put(next.delivery.id(), next.tag);
                all.add(next.delivery);
            });
        }
        return all;
    }

    @Override
    public boolean acknowledge(long id) {
        Long tag = tags.remove(id);
        if (tag != null) {
            talk(() -> consumer.basicAck(tag, false));
        }
        return tag != null;
    }

    @Override
    public void requeue(long id) {
        Long tag = tags.remove(id);
        if (tag != null) {
            talk(() -> consumer.basicNack(tag, false, true));
            owed++;
        }
    }

    /// Only drops the connection. RabbitMQ requeues the unacknowledged messages by itself.
    @Override
    public void disconnect() {
        consumer.getConnection().abort(WAIT_MILLIS_MAX);
        connected = false;
        owed += tags.size();
        tags.clear();
    }

    @Override
    public void connect() {
        consumer = subscribe();
        connected = true;
    }

    @Override
    public void close() {
        consumer.getConnection().abort(WAIT_MILLIS_MAX);
        try {
            talk(() -> publisher.queueDelete(name));
        } finally {
            publisher.getConnection().abort(WAIT_MILLIS_MAX);
        }
    }
}
