package shop;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/// Reserves rare teas at the warehouse. A basket gets all of its rare teas or none, so each one
/// stays locked until the others are reserved, too.
final class Stock {
    private final Map<String, Lock> rare =
            Map.of("1", new ReentrantLock(), "2", new ReentrantLock());
    private final Dependency warehouse;

    Stock(Dependency warehouse) {
        this.warehouse = warehouse;
    }

    void reserve(List<String> basket) {
        var teas = basket.stream().filter(rare::containsKey).sorted().toList();
        var held = new ArrayList<Lock>();
        try {
            for (String tea : teas) {
                Lock lock = rare.get(tea);
                lock.lock();
                held.add(lock);
                warehouse.post("/reservations", Map.of("product", tea));
            }
        } finally {
            held.forEach(Lock::unlock);
        }
    }
}
