- id: give-back
  for: refused order
  stage: 1
  title: Undo the earlier lines
  asks:
    - A refused order keeps its items
    - Reserve all lines or none
    - Roll back a partial reservation
    - Why is the product sold out?
  says: >
    When a line fails, the lines before it have already taken their items. I still take them as I go, and give them back before
    refusing the order.
  edits:
    - file: Orders.java
      replace: |
        if (planned.isEmpty()) {
            return List.of();
        }
      with: |
        if (planned.isEmpty()) {
            picks.forEach(stock::giveBack);
            return List.of();
        }

- id: plan-then-take
  for: refused order
  stage: 1
  title: Take the items after planning
  asks:
    - A refused order keeps its items
    - Reserve all lines or none
    - Roll back a partial reservation
    - Why is the product sold out?
  says: >
    `reserve` changes the stock before it knows that the order works. Now it plans every line first and only then takes the
    items, so there's nothing to undo.
  breaks: two lines can't take the same items
  lines:
    - forEach(stock::take)
    - planner.plan(line)
  because: >
    Each line is planned against the untouched stock. With five on the shelf, two lines of three both pass, and the count drops
    to −1.
  edits:
    - file: Orders.java
      replace: |
        for (Order.Line line : order.lines()) {
            List<Pick> planned = planner.plan(line);
            if (planned.isEmpty()) {
                return List.of();
            }
            planned.forEach(stock::take);
            picks.addAll(planned);
        }
      with: |
        for (Order.Line line : order.lines()) {
            List<Pick> planned = planner.plan(line);
            if (planned.isEmpty()) {
                return List.of();
            }
            picks.addAll(planned);
        }
        picks.forEach(stock::take);

- id: remove-after-check
  for: cancel twice
  stage: 1
  title: Remove the order while giving it back
  asks:
    - Canceling twice gives back twice
    - Fix cancel
    - Make cancel idempotent
    - Forget a canceled order
  says: >
    The order stays in `reserved`, so a second call gives its items back again. I drop the null check, and take the picks out of
    the map as I return them.
  edits:
    - file: Orders.java
      replace: |
        List<Pick> picks = reserved.get(id);
        if (picks == null || shipped.contains(id)) {
            return false;
        }
        picks.forEach(stock::giveBack);
      with: |
        if (shipped.contains(id) || !reserved.containsKey(id)) {
            return false;
        }
        reserved.remove(id).forEach(stock::giveBack);

- id: remove-first
  for: cancel twice
  stage: 1
  title: Let only the first call find the order
  asks:
    - Canceling twice gives back twice
    - Fix cancel
    - Make cancel idempotent
    - Forget a canceled order
  says: >
    `get` leaves the order in the map. `remove` returns the same picks, but only once, so the second call finds nothing and
    returns false.
  breaks: a shipped order stays known after somebody tries to cancel it
  lines:
    - reserved.remove(id)
    - shipped.contains(id)
  because: >
    The order is removed before the check for shipping. After a refused cancellation, we no longer know it, and the checkout's
    next retry reserves its items again.
  edits:
    - file: Orders.java
      replace: |
        List<Pick> picks = reserved.get(id);
        if (picks == null || shipped.contains(id)) {
            return false;
        }
        picks.forEach(stock::giveBack);
      with: |
        List<Pick> picks = reserved.remove(id);
        if (picks == null || shipped.contains(id)) {
            return false;
        }
        picks.forEach(stock::giveBack);

- id: test-same-product
  for: a test
  stage: 1
  title: Test a product that appears twice
  asks:
    - Write a test
    - What isn't tested yet?
    - Add a test case
  says: >
    No test has the same product in two lines. This one asks for more than we have.
  edits:
    - file: MyTests.java
      replace: |
        // Your tests go here.
      with: |
        Check.test("two lines together can't exceed the stock", () -> {
            var shop = new Shop().with("7", 5);
            Check.equal(List.of(), shop.order("o-1", Shop.line("7", 4), Shop.line("7", 4)));
        });
        // Your tests go here.

- id: whole-then-split
  for: split
  stage: 2
  title: Fall back to the fullest warehouses
  asks:
    - Split a line over several warehouses
    - Take from the fullest warehouse first
    - Change the planner
    - Combine stock from two warehouses
  says: >
    If the first loop finds nothing, I sort the warehouses by their negated count and take what each one has. The comparator
    doesn't look at ties.
  edits:
    - file: Planner.java
      replace: |
        import java.util.List;
      with: |
        import java.util.ArrayList;
        import java.util.Comparator;
        import java.util.List;
    - file: Planner.java
      replace: |
        for (String warehouse : warehouses) {
            if (stock.available(warehouse, line.product()) >= line.count()) {
                return List.of(new Pick(warehouse, line.product(), line.count()));
            }
        }
        return List.of();
      with: |
        for (String warehouse : warehouses) {
            if (stock.available(warehouse, line.product()) >= line.count()) {
                return List.of(new Pick(warehouse, line.product(), line.count()));
            }
        }
        var fullest = new ArrayList<>(warehouses);
        fullest.sort(Comparator.comparingInt(each -> -stock.available(each, line.product())));
        var picks = new ArrayList<Pick>();
        int missing = line.count();
        for (String warehouse : fullest) {
            int count = Math.min(missing, stock.available(warehouse, line.product()));
            if (count > 0) {
                picks.add(new Pick(warehouse, line.product(), count));
            }
            missing -= count;
        }
        return missing == 0 ? picks : List.of();

- id: always-fullest
  for: split
  stage: 2
  title: Fill the line in one pass
  asks:
    - Split a line over several warehouses
    - Take from the fullest warehouse first
    - Change the planner
    - Combine stock from two warehouses
  says: >
    One loop handles both cases: it takes from the fullest warehouse until the line is complete. If that one has enough, there's
    still a single pick. The sort is stable, so our list breaks ties.
  breaks: the first warehouse that has enough still wins
  lines:
    - fullest.sort(
    - 'for (String warehouse : fullest)'
    - '>= line.count()'
    - 'for (String warehouse : warehouses)'
  because: >
    It drops rule 3. A line that the cheapest warehouse could deliver now comes from whichever is fullest.
  edits:
    - file: Planner.java
      replace: |
        import java.util.List;
      with: |
        import java.util.ArrayList;
        import java.util.Comparator;
        import java.util.List;
    - file: Planner.java
      replace: |
        for (String warehouse : warehouses) {
            if (stock.available(warehouse, line.product()) >= line.count()) {
                return List.of(new Pick(warehouse, line.product(), line.count()));
            }
        }
        return List.of();
      with: |
        var fullest = new ArrayList<>(warehouses);
        fullest.sort(Comparator.comparingInt(each -> -stock.available(each, line.product())));
        var picks = new ArrayList<Pick>();
        int missing = line.count();
        for (String warehouse : fullest) {
            int count = Math.min(missing, stock.available(warehouse, line.product()));
            if (count > 0) {
                picks.add(new Pick(warehouse, line.product(), count));
            }
            missing -= count;
        }
        return missing == 0 ? picks : List.of();

- id: whatever-is-there
  for: split
  stage: 2
  title: Split a line when no warehouse has enough
  asks:
    - Split a line over several warehouses
    - Take from the fullest warehouse first
    - Change the planner
    - Combine stock from two warehouses
  says: >
    A warehouse that has the whole line still wins. Otherwise, I go through them from the fullest down, and stop as soon as
    there's nothing more to take, so no pick is empty.
  breaks: a line is refused if all warehouses together have too few
  lines:
    - return List.copyOf(picks)
    - count == 0
    - break;
    - Math.min(missing
    - missing -= count
  because: >
    Nothing checks that `missing` has reached zero. An order for six is accepted with the five that we have.
  edits:
    - file: Planner.java
      replace: |
        import java.util.List;
      with: |
        import java.util.ArrayList;
        import java.util.Comparator;
        import java.util.List;
    - file: Planner.java
      replace: |
        for (String warehouse : warehouses) {
            if (stock.available(warehouse, line.product()) >= line.count()) {
                return List.of(new Pick(warehouse, line.product(), line.count()));
            }
        }
        return List.of();
      with: |
        for (String warehouse : warehouses) {
            if (stock.available(warehouse, line.product()) >= line.count()) {
                return List.of(new Pick(warehouse, line.product(), line.count()));
            }
        }
        var fullest = new ArrayList<>(warehouses);
        fullest.sort(Comparator.comparingInt(each -> -stock.available(each, line.product())));
        var picks = new ArrayList<Pick>();
        int missing = line.count();
        for (String warehouse : fullest) {
            int count = Math.min(missing, stock.available(warehouse, line.product()));
            if (count == 0) {
                break;
            }
            picks.add(new Pick(warehouse, line.product(), count));
            missing -= count;
        }
        return List.copyOf(picks);

- id: counts-and-one-lock
  for: load
  stage: 3
  title: Replace the movements with counts
  asks:
    - Make it faster
    - Why is available slow?
    - Keep running counts in a map
    - Make the orders thread-safe
    - Add a lock
    - Optimize for 100,000 orders
  says: >
    `available` reads every movement. I keep only the current count, and throw the history away. `Orders` gets one lock for all
    products.
  edits:
    - file: Stock.java
      replace: |
        import java.util.ArrayList;
        import java.util.List;
      with: |
        import java.util.Map;
        import java.util.concurrent.ConcurrentHashMap;
    - file: Stock.java
      replace: |
        private record Movement(String warehouse, String product, int change) {}

        private final List<Movement> movements = new ArrayList<>();
      with: |
        private record Shelf(String warehouse, String product) {}

        private final Map<Shelf, Integer> counts = new ConcurrentHashMap<>();
    - file: Stock.java
      replace: |
        movements.add(new Movement(warehouse, product, change));
      with: |
        counts.merge(new Shelf(warehouse, product), change, Integer::sum);
    - file: Stock.java
      replace: |
        int available(String warehouse, String product) {
            int count = 0;
            for (Movement each : movements) {
                if (each.warehouse().equals(warehouse) && each.product().equals(product)) {
                    count += each.change();
                }
            }
            return count;
        }
      with: |
        int available(String warehouse, String product) {
            return counts.getOrDefault(new Shelf(warehouse, product), 0);
        }
    - file: Orders.java
      replace: |
        List<Pick> reserve(Order order) {
      with: |
        synchronized List<Pick> reserve(Order order) {
    - file: Orders.java
      replace: |
        boolean cancel(String id) {
      with: |
        synchronized boolean cancel(String id) {
    - file: Orders.java
      replace: |
        boolean ship(String id) {
      with: |
        synchronized boolean ship(String id) {

- id: concurrent-everything
  for: load
  stage: 3
  title: Keep the counts in a concurrent map
  asks:
    - Make it faster
    - Why is available slow?
    - Keep running counts in a map
    - Make the orders thread-safe
    - Add a lock
    - Optimize for 100,000 orders
  says: >
    A map has the current count of each shelf, and `merge` updates it atomically. Reservations go into a concurrent map, too, so
    checkouts don't wait for each other. Canceling and shipping share a lock.
  breaks: an order that two threads receive at once is reserved once
  lines:
    - List<Pick> reserve(
    - List<Pick> known
    - known != null
    - reserved = new ConcurrentHashMap
    - counts.merge(
  because: >
    `reserve` has no lock. It looks for the order, plans, takes and stores in separate steps, so two threads can both reserve
    the same order, or the last item.
  edits:
    - file: Stock.java
      replace: |
        import java.util.ArrayList;
        import java.util.List;
      with: |
        import java.util.Map;
        import java.util.concurrent.ConcurrentHashMap;
    - file: Stock.java
      replace: |
        private record Movement(String warehouse, String product, int change) {}

        private final List<Movement> movements = new ArrayList<>();
      with: |
        private record Shelf(String warehouse, String product) {}

        private final Map<Shelf, Integer> counts = new ConcurrentHashMap<>();
    - file: Stock.java
      replace: |
        movements.add(new Movement(warehouse, product, change));
      with: |
        counts.merge(new Shelf(warehouse, product), change, Integer::sum);
    - file: Stock.java
      replace: |
        int available(String warehouse, String product) {
            int count = 0;
            for (Movement each : movements) {
                if (each.warehouse().equals(warehouse) && each.product().equals(product)) {
                    count += each.change();
                }
            }
            return count;
        }
      with: |
        int available(String warehouse, String product) {
            return counts.getOrDefault(new Shelf(warehouse, product), 0);
        }
    - file: Orders.java
      replace: |
        import java.util.HashMap;
        import java.util.HashSet;
      with: |
        import java.util.HashSet;
    - file: Orders.java
      replace: |
        import java.util.Set;
      with: |
        import java.util.Set;
        import java.util.concurrent.ConcurrentHashMap;
    - file: Orders.java
      replace: |
        private final Map<String, List<Pick>> reserved = new HashMap<>();
      with: |
        private final Map<String, List<Pick>> reserved = new ConcurrentHashMap<>();
    - file: Orders.java
      replace: |
        List<Pick> reserve(Order order) {
            if (reserved.containsKey(order.id())) {
                return reserved.get(order.id());
            }
      with: |
        List<Pick> reserve(Order order) {
            List<Pick> known = reserved.get(order.id());
            if (known != null) {
                return known;
            }
    - file: Orders.java
      replace: |
        boolean cancel(String id) {
      with: |
        synchronized boolean cancel(String id) {
    - file: Orders.java
      replace: |
        boolean ship(String id) {
      with: |
        synchronized boolean ship(String id) {

- id: joined-key
  for: load
  stage: 3
  title: Look up each count by a key
  asks:
    - Make it faster
    - Why is available slow?
    - Keep running counts in a map
    - Make the orders thread-safe
    - Add a lock
    - Optimize for 100,000 orders
  says: >
    Adding up the movements takes longer with every order. Now one map has the running count for each warehouse and product.
    `Orders` is synchronized, so planning and taking happen in one step.
  breaks: every warehouse has its own count of every product
  lines:
    - warehouse + product
    - String key(
    - key(warehouse, product)
  because: >
    Different pairs can make the same key. Product 27 in `depot-1` and product 7 in `depot-12` are both `depot-127`, so they
    share one count.
  edits:
    - file: Stock.java
      replace: |
        import java.util.ArrayList;
        import java.util.List;
      with: |
        import java.util.Map;
        import java.util.concurrent.ConcurrentHashMap;
    - file: Stock.java
      replace: |
        private record Movement(String warehouse, String product, int change) {}

        private final List<Movement> movements = new ArrayList<>();
      with: |
        private final Map<String, Integer> counts = new ConcurrentHashMap<>();

        private static String key(String warehouse, String product) {
            return warehouse + product;
        }
    - file: Stock.java
      replace: |
        movements.add(new Movement(warehouse, product, change));
      with: |
        counts.merge(key(warehouse, product), change, Integer::sum);
    - file: Stock.java
      replace: |
        int available(String warehouse, String product) {
            int count = 0;
            for (Movement each : movements) {
                if (each.warehouse().equals(warehouse) && each.product().equals(product)) {
                    count += each.change();
                }
            }
            return count;
        }
      with: |
        int available(String warehouse, String product) {
            return counts.getOrDefault(key(warehouse, product), 0);
        }
    - file: Orders.java
      replace: |
        List<Pick> reserve(Order order) {
      with: |
        synchronized List<Pick> reserve(Order order) {
    - file: Orders.java
      replace: |
        boolean cancel(String id) {
      with: |
        synchronized boolean cancel(String id) {
    - file: Orders.java
      replace: |
        boolean ship(String id) {
      with: |
        synchronized boolean ship(String id) {
