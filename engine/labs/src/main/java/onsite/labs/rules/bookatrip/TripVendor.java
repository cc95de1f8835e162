package onsite.labs.rules.bookatrip;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import onsite.labs.world.SimulatedService;

/// A simulated seller of one part of a trip. Orders are idempotent by key, and it forgets a cancellation that arrives
/// before its order.
final class TripVendor implements SimulatedService {
    static final String FLIGHTS = "flights";
    static final String HOTEL = "hotel";
    static final String CARD = "card";
    static final List<String> NAMES = List.of(FLIGHTS, HOTEL, CARD);

    /// A request that stories use to make it refuse all further orders for a trip.
    static final String REJECT = "reject";

    /// A request that stories use to turn failing cancellations on (true) and off (false).
    static final String FAIL_CANCELLATIONS = "failCancellations";

    static final int NEVER = Integer.MAX_VALUE;

    /// @param at when it arrived
    /// @param canceled a time, or [#NEVER]
    record Order(String trip, int at, boolean accepted, int canceled) {
        boolean holds(int time) {
            return accepted && at <= time && time < canceled;
        }
    }

    /// A message from the candidate's server.
    record Contact(int at, String method) {}

    private final Map<String, Order> orders = new LinkedHashMap<>();
    private final Set<String> rejected = new HashSet<>();
    private final List<Contact> contacts = new ArrayList<>();
    private boolean failsCancellations;

    /// Returns the orders, in order of arrival.
    List<Order> orders() {
        return List.copyOf(orders.values());
    }

    List<Order> orders(String trip) {
        return orders.values().stream().filter(it -> it.trip().equals(trip)).toList();
    }

    List<Contact> contacts() {
        return List.copyOf(contacts);
    }

    boolean failsCancellations() {
        return failsCancellations;
    }

    /// Resets the failures on a restart, because it may have missed the request that ends them.
    @Override
    public void start(CallContext turn) {
        failsCancellations = false;
    }

    @Override
    public void handle(CallContext turn) {
        String sender = turn.text(0);
        boolean fromClient = sender.startsWith("c");
        if (fromClient && turn.is(REJECT)) {
            rejected.add(turn.text(1));
            turn.reply(sender, null);
        } else if (fromClient && turn.is(FAIL_CANCELLATIONS)) {
            failsCancellations = turn.truth(1);
            turn.reply(sender, null);
        } else if (turn.is("order")) {
            contacts.add(new Contact(turn.now(), "order"));
            turn.send(sender, "ordered", turn.text(1), order(turn.text(1), turn.text(2), turn.now()));
        } else if (turn.is("cancel")) {
            contacts.add(new Contact(turn.now(), "cancel"));
            turn.send(sender, "canceled", turn.text(1), cancel(turn.text(1), turn.now()));
        } else {
            throw turn.unknown();
        }
    }

    private boolean order(String key, String trip, int now) {
        return orders.computeIfAbsent(key, _ -> new Order(trip, now, !rejected.contains(trip), NEVER))
                .holds(now);
    }

    private String cancel(String key, int now) {
        Order order = orders.get(key);
        if (order == null) {
            return "unknown";
        }
        if (order.holds(now)) {
            if (failsCancellations) {
                return "failed";
            }
            orders.put(key, new Order(order.trip(), order.at(), true, now));
        }
        return "done";
    }

    @Override
    public Map<String, Object> visibleState() {
        var states = new LinkedHashMap<String, String>();
        orders.forEach((key, order) ->
                states.put(key, !order.accepted() ? "refused" : order.canceled() == NEVER ? "booked" : "canceled"));
        return Map.of("orders", states);
    }
}
