import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Stream;

/** Part of a customer's history. The last page has no next cursor. */
record Page(List<OrderBook.Order> orders, OptionalInt nextCursor) {
    private static final int MAX_SIZE = 50;

    static Page of(OrderBook book, String customer, int size, OptionalInt cursor) {
        if (size < 1 || size > MAX_SIZE) {
            throw new OrderException("bad page size");
        }
        Stream<OrderBook.Order> remaining = book.history(customer).stream();
        if (cursor.isPresent()) {
            OrderBook.Order last =
                    book.find(customer, cursor.getAsInt())
                            .orElseThrow(() -> new OrderException("bad cursor"));
            remaining = remaining.filter(order -> follows(order, last));
        }
        List<OrderBook.Order> orders = remaining.limit(size + 1).toList();
        if (orders.size() <= size) {
            return new Page(orders, OptionalInt.empty());
        }
        return new Page(orders.subList(0, size), OptionalInt.of(orders.get(size - 1).id()));
    }

    private static boolean follows(OrderBook.Order order, OrderBook.Order last) {
        return order.placedAt() <= last.placedAt() && order.id() < last.id();
    }
}
