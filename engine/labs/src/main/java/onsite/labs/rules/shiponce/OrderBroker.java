package onsite.labs.rules.shiponce;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import onsite.labs.world.Fault;
import onsite.labs.world.SimulatedService;

/// The simulated message broker between shop and warehouse. It confirms stored messages, and redelivers each until it's
/// acknowledged.
public final class OrderBroker implements SimulatedService {
    static final String NAME = "broker";
    static final String WAREHOUSE = "n2";

    /// A request for the number of messages, which stories use to keep a run going.
    static final String SIZE = "size";

    static final int ACK_MILLISECONDS_MAX = 1_000;

    enum Step {
        PUBLISHED,
        DELIVERED,
        REDELIVERED,
        ACKNOWLEDGED,
        DISCONNECTED,
        CONNECTED
    }

    /// @param order such as `1 tea`; empty if it's about the connection
    record Event(int at, Step step, String order) {}

    private final OrderQueue queue;
    private final Optional<Fault> outage;
    private final List<Event> events = new ArrayList<>();

    /// The unacknowledged orders, by message ID.
    private final Map<Long, String> open = new TreeMap<>();

    /// Message IDs by delivery tag.
    private final Map<Long, Long> tags = new HashMap<>();

    /// The latest delivery tag, by message ID.
    private final Map<Long, Long> latest = new HashMap<>();

    private long messages;

    /// @param outage a warehouse crash that closes its connection. In other crashes, the broker only notices the
    ///     missing acknowledgment
    OrderBroker(OrderQueue queue, Optional<Fault> outage) {
        this.queue = queue;
        this.outage = outage;
    }

    List<Event> events() {
        return Collections.unmodifiableList(events);
    }

    /// Requeues unacknowledged messages on a restart, because a crash loses the timers.
    @Override
    public void start(CallContext turn) {
        if (turn.now() == 0 && outage.isPresent()) {
            turn.after(outage.get().at(), "disconnect");
            turn.after(outage.get().until(), "connect");
        }
        open.keySet().forEach(queue::requeue);
        deliver(turn);
    }

    @Override
    public void handle(CallContext turn) {
        if (turn.is("publish")) {
            String order = turn.number(1) + " " + turn.text(2);
            queue.publish(++messages, order);
            open.put(messages, order);
            events.add(new Event(turn.now(), Step.PUBLISHED, order));
            turn.send(turn.text(0), "confirmed", turn.number(1));
        } else if (turn.is("ack")) {
            Long id = tags.get(turn.number(1));
            if (id != null && queue.acknowledge(id)) {
                events.add(new Event(turn.now(), Step.ACKNOWLEDGED, String.valueOf(open.remove(id))));
            }
        } else if (turn.is(SIZE) && turn.text(0).startsWith("c")) {
            turn.reply(turn.text(0), open.size());
        } else {
            timer(turn);
        }
        deliver(turn);
    }

    private void timer(CallContext turn) {
        if (turn.is("timeOut") && turn.value(0) instanceof Long tag) {
            Long id = tags.get(tag);
            if (id != null && tag.equals(latest.get(id))) {
                queue.requeue(id);
            }
        } else if (turn.is("disconnect") && outage.isPresent()) {
            queue.disconnect();
            events.add(new Event(turn.now(), Step.DISCONNECTED, ""));
        } else if (turn.is("connect") && outage.isPresent()) {
            queue.connect();
            events.add(new Event(turn.now(), Step.CONNECTED, ""));
        } else {
            throw turn.unknown();
        }
    }

    private void deliver(CallContext turn) {
        for (OrderQueue.Delivery each : queue.deliveries()) {
            long tag = tags.size() + 1L;
            tags.put(tag, each.id());
            latest.put(each.id(), tag);
            Step step = each.redelivered() ? Step.REDELIVERED : Step.DELIVERED;
            events.add(new Event(turn.now(), step, each.body()));
            String[] order = each.body().split(" ", 2);
            turn.send(WAREHOUSE, "deliver", tag, Long.valueOf(order[0]), order[1], each.redelivered());
            turn.after(ACK_MILLISECONDS_MAX, "timeOut", tag);
        }
    }

    @Override
    public Map<String, Object> visibleState() {
        return Map.of("messages", List.copyOf(open.values()));
    }
}
