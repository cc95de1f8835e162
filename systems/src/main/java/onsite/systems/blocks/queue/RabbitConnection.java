package onsite.systems.blocks.queue;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.GetResponse;
import com.rabbitmq.client.ShutdownSignalException;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import onsite.systems.blocks.resilience.OutageLogger;
import org.jspecify.annotations.Nullable;

/// One worker's connection to a RabbitMQ queue. While RabbitMQ is down, sent messages get lost and none arrive, but
/// nothing throws. The worker reconnects when it polls, at most once a second.
///
/// We don't use the client library's recovery: it ignores a channel that RabbitMQ has closed, so ours would stay dead.
///
/// Any thread may [#send]. Only the worker's thread may call the other methods.
final class RabbitConnection implements AutoCloseable {
    private static final Duration CONNECT_PAUSE = Duration.ofSeconds(1);
    private static final Duration JUST = Duration.ofSeconds(10);
    private static final int HEARTBEAT_SECONDS = 5;
    private static final int WAIT_MILLIS_MAX = 10_000;
    private static final int PERSISTENT = 2;

    private final ConnectionFactory factory = new ConnectionFactory();
    private final OutageLogger outage = new OutageLogger("RabbitMQ");
    private final String queue;
    private final Clock clock;
    private @Nullable Connection connection;
    private volatile @Nullable Channel channel;
    private Instant failedAt = Instant.MIN;

    /// The delivery tag of the unacknowledged message. It's only valid on this channel.
    private Optional<Long> held = Optional.empty();

    RabbitConnection(String address, String queue, Clock clock) {
        this.queue = queue;
        this.clock = clock;
        try {
            factory.setUri(address);
        } catch (GeneralSecurityException | URISyntaxException e) {
            throw new IllegalArgumentException(address + " isn't an address of RabbitMQ", e);
        }
        factory.setAutomaticRecoveryEnabled(false);
        factory.setRequestedHeartbeat(HEARTBEAT_SECONDS);
        factory.setConnectionTimeout(WAIT_MILLIS_MAX);
        factory.setChannelRpcTimeout(WAIT_MILLIS_MAX);
        connect();
    }

    private void connect() {
        try {
            connection = factory.newConnection();
            Channel opened = connection.createChannel();
            opened.queueDeclare(queue, true, false, false, Map.of());
            channel = opened;
            outage.succeeded();
        } catch (IOException | TimeoutException | ShutdownSignalException e) {
            failed(e);
        }
    }

    private void failed(Exception e) {
        outage.failed(e);
        failedAt = clock.instant();
        close();
    }

    boolean isUp() {
        return channel != null;
    }

    /// Whether it was down a few seconds ago.
    boolean justCameBack() {
        return clock.instant().isBefore(failedAt.plus(JUST));
    }

    /// Publishes without waiting for a confirmation.
    void send(String correlationId, String text) {
        Channel open = channel;
        if (open != null) {
            var properties = new BasicProperties.Builder()
                    .deliveryMode(PERSISTENT)
                    .correlationId(correlationId)
                    .build();
            try {
                open.basicPublish("", queue, properties, text.getBytes(StandardCharsets.UTF_8));
            } catch (IOException | ShutdownSignalException e) {
                outage.failed(e); // the worker will notice, too, and connect again
            }
        }
    }

    /// Polls for a message, which stays unacknowledged until [#acknowledge] or [#giveBack].
    Optional<GetResponse> receive() {
        if (channel == null && !clock.instant().isBefore(failedAt.plus(CONNECT_PAUSE))) {
            connect();
        }
        Channel open = channel;
        if (open == null) {
            return Optional.empty();
        }
        try {
            var message = Optional.ofNullable(open.basicGet(queue, false));
            held = message.map(each -> each.getEnvelope().getDeliveryTag());
            return message;
        } catch (IOException | ShutdownSignalException e) {
            failed(e);
            return Optional.empty();
        }
    }

    /// Acknowledges the current message, if any, which deletes it.
    void acknowledge() {
        release(true);
    }

    /// Requeues the current message, if any.
    void giveBack() {
        release(false);
    }

    private void release(boolean done) {
        Channel open = channel;
        if (open != null && held.isPresent()) {
            try {
                if (done) {
                    open.basicAck(held.get(), false);
                } else {
                    open.basicNack(held.get(), false, true);
                }
            } catch (IOException | ShutdownSignalException e) {
                failed(e);
            }
        }
        held = Optional.empty();
    }

    @Override
    public void close() {
        channel = null;
        held = Optional.empty();
        if (connection != null) {
            connection.abort(WAIT_MILLIS_MAX); // unlike close(), works while RabbitMQ is down
            connection = null;
        }
    }
}
