import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

final class OrderBook {
    record Order(int id, String customer, int cents, long placedAt) {}

    private static final Comparator<Order> NEWEST_FIRST =
            Comparator.comparingLong(Order::placedAt).thenComparingInt(Order::id).reversed();

    private final Map<Integer, Order> byId = new HashMap<>();
    private final Map<String, List<Order>> byCustomer = new HashMap<>();
    private final Set<Integer> canceled = new HashSet<>();
    private long now;

    long now() {
        return now;
    }

    void advance(int seconds) {
        now += seconds;
    }

    Order add(String customer, int cents, long placedAt) {
        if (cents <= 0) {
            throw new OrderException("amount must be positive");
        }
        if (placedAt > now) {
            throw new OrderException("time is in the future");
        }
        var order = new Order(byId.size() + 1, customer, cents, placedAt);
        byId.put(order.id(), order);
        byCustomer.computeIfAbsent(customer, name -> new ArrayList<>()).add(order);
        return order;
    }

    void cancel(int id) {
        if (!byId.containsKey(id)) {
            throw new OrderException("unknown order");
        }
        if (!canceled.add(id)) {
            throw new OrderException("already canceled");
        }
    }

    Optional<Order> find(String customer, int id) {
        return Optional.ofNullable(byId.get(id)).filter(o -> o.customer().equals(customer));
    }

    /** Returns the customer's active orders, newest first. */
    List<Order> history(String customer) {
        return byCustomer.getOrDefault(customer, List.of()).stream()
                .filter(order -> !canceled.contains(order.id()))
                .sorted(NEWEST_FIRST)
                .toList();
    }
}
