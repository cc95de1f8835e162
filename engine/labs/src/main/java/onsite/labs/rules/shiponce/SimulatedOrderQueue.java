package onsite.labs.rules.shiponce;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// An [OrderQueue] in memory.
public final class SimulatedOrderQueue implements OrderQueue {
    private final Map<Long, Delivery> waiting = new TreeMap<>();
    private final Map<Long, Delivery> delivered = new TreeMap<>();
    private boolean connected = true;

    @Override
    public void publish(long id, String body) {
        waiting.put(id, new Delivery(id, body, false));
    }

    @Override
    public List<Delivery> deliveries() {
        List<Delivery> all = connected ? List.copyOf(waiting.values()) : List.of();
        for (Delivery each : all) {
            waiting.remove(each.id());
            delivered.put(each.id(), each);
        }
        return all;
    }

    @Override
    public boolean acknowledge(long id) {
        return delivered.remove(id) != null;
    }

    @Override
    public void requeue(long id) {
        Delivery message = delivered.remove(id);
        if (message != null) {
            waiting.put(id, new Delivery(id, message.body(), true));
        }
    }

    @Override
    public void disconnect() {
        connected = false;
        List.copyOf(delivered.keySet()).forEach(this::requeue);
    }

    @Override
    public void connect() {
        connected = true;
    }
}
