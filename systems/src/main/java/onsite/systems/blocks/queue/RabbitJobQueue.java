package onsite.systems.blocks.queue;

import com.rabbitmq.client.GetResponse;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Optional;
import onsite.systems.blocks.database.Database;

/// A [JobQueue] whose jobs are delivered by RabbitMQ, with the table as a safety net.
///
/// RabbitMQ keeps a message until its worker acknowledges it. If the worker dies, its connection breaks, and another
/// worker gets the message immediately instead of when a lease expires.
///
/// The price is a dual write: no transaction covers both the table and RabbitMQ. So we write to the table first, and
/// idle workers poll it every few seconds for jobs without a message. If RabbitMQ is down, the table does all the work.
///
/// Many threads may add jobs, but only one may work: each worker needs its own queue object.
public final class RabbitJobQueue extends JobQueue {
    /// RabbitMQ takes a message back if its worker holds it for too long (`consumer_timeout`, 30
    /// minutes unless you change it). A longer job would start over each time, and never finish. So
    /// we acknowledge a long job early, and from then on only its lease protects it.
    private static final Duration HOLD_MAX = Duration.ofSeconds(30);

    private static final Duration TABLE_PAUSE = Duration.ofSeconds(5);

    private final RabbitConnection broker;
    private final Clock clock;
    private Instant takenAt;
    private Instant lookedAtTable;

    /// @param address such as `amqp://guest:guest@localhost`
    /// @param name of the queue, which all workers share
    public RabbitJobQueue(Database database, Clock clock, String address, String name) {
        super(database, clock);
        this.clock = clock;
        broker = new RabbitConnection(address, name, clock);
        takenAt = clock.instant();
        lookedAtTable = takenAt;
    }

    @Override
    public void add(String batch, Collection<String> names) {
        super.add(batch, names);
        for (Job job : jobs(batch)) {
            if (job.attempt() == 0) {
                broker.send(batch, job.name());
            }
        }
    }

    @Override
    Optional<Job> next() {
        broker.giveBack(); // if the last job ended with an exception
        Optional<GetResponse> message = broker.receive();
        takenAt = clock.instant();
        if (message.isPresent()) {
            Optional<Job> job = jobOf(message.get());
            if (job.isEmpty()) {
                broker.acknowledge();
            }
            return job;
        }
        if (broker.isUp() && takenAt.isBefore(lookedAtTable.plus(TABLE_PAUSE))) {
            return Optional.empty();
        }
        Optional<Job> forgotten = super.next();
        if (forgotten.isEmpty()) {
            lookedAtTable = takenAt;
        }
        return forgotten;
    }

    /// Empty if a worker finished the job and died before acknowledging it, or is still working on it.
    private Optional<Job> jobOf(GetResponse message) {
        String name = new String(message.getBody(), StandardCharsets.UTF_8);
        // After a restart, RabbitMQ delivers everything again, although no worker has died.
        boolean workerDied = message.getEnvelope().isRedeliver() && !broker.justCameBack();
        return jobs(message.getProps().getCorrelationId()).stream()
                .filter(job -> job.name().equals(name) && job.state() == State.OPEN)
                .filter(job -> job.attempt() == 0 || workerDied)
                .findFirst();
    }

    @Override
    public boolean renew(Job job) {
        if (clock.instant().isAfter(takenAt.plus(HOLD_MAX))) {
            broker.acknowledge();
        }
        return super.renew(job);
    }

    /// First the table, then RabbitMQ: if we die in between, the next worker sees that it's done.
    @Override
    public boolean finish(Job job, State state) {
        boolean ours = super.finish(job, state);
        broker.acknowledge();
        return ours;
    }

    /// Whether we have a connection to RabbitMQ.
    boolean isUp() {
        return broker.isUp();
    }

    /// RabbitMQ redelivers our unacknowledged message to another worker.
    @Override
    public void close() {
        broker.close();
    }
}
