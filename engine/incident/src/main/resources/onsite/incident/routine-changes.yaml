# Harmless changes that a shift draws from. None may alter how any drill behaves, or repeat a line that a drill edits.
releases:
  - service: catalog
    what: Ignore spaces around a search word
    file: Catalog.java
    edits:
      - replace: |
          var found = database.with(db -> db.one(sql, "%" + request.text("word") + "%"));
        with: |
          String word = request.text("word").strip();
          var found = database.with(db -> db.one(sql, "%" + word + "%"));
  - service: catalog
    what: Tell the app how many teas a category has
    file: Catalog.java
    edits:
      - replace: |
          page.put("teas", teas);
        with: |
          page.put("teas", teas);
          page.put("count", teas.size());
  - service: catalog
    what: Show at most five of the partner's suggestions
    file: Suggestions.java
    edits:
      - replace: |
          return List.of(ask(account).get("teas").split(","));
        with: |
          var teas = List.of(ask(account).get("teas").split(","));
          return teas.subList(0, Math.min(5, teas.size()));
  - service: catalog
    what: Size the page cache for all categories
    file: PageCache.java
    edits:
      - replace: |
          private final Map<Integer, Page> pages = new ConcurrentHashMap<>();
        with: |
          private final Map<Integer, Page> pages = new ConcurrentHashMap<>(64);
  - service: catalog
    what: Don't ask the database about negative categories
    file: Catalog.java
    edits:
      - replace: |
          var teas = cache.get(category, () -> database.with(db -> teas(db, category)));
        with: |
          if (category < 0) {
              return new Server.Response(404, "That is no category.");
          }
          var teas = cache.get(category, () -> database.with(db -> teas(db, category)));
  - service: catalog
    what: Remember the strips of 24 visitors
    file: RecentlyViewed.java
    edits:
      - replace: |
          private static final int VISITORS_MAX = 20;
        with: |
          private static final int VISITORS_MAX = 24;
  - service: catalog
    what: Count reviews by their id
    file: Catalog.java
    edits:
      - replace: |
          String sql = "SELECT count(*) AS reviews FROM reviews WHERE text LIKE ?";
        with: |
          String sql = "SELECT count(id) AS reviews FROM reviews WHERE text LIKE ?";
  - service: orders
    what: Refuse baskets with more than 50 teas
    file: Orders.java
    edits:
      - replace: |
          int cents = database.with(db -> total(db, basket));
        with: |
          if (basket.size() > 50) {
              return new Server.Response(400, "Please split your order.");
          }
          int cents = database.with(db -> total(db, basket));
  - service: orders
    what: Record the size of each basket in its trace
    file: Orders.java
    edits:
      - replace: |
          telemetry.note("order.cents", cents);
        with: |
          telemetry.note("order.cents", cents);
          telemetry.note("order.teas", basket.size());
  - service: orders
    what: Never settle an order twice
    file: Orders.java
    edits:
      - replace: |
          return db.run("UPDATE orders SET state = ? WHERE id = ?", state, id);
        with: |
          return db.run("UPDATE orders SET state = ? WHERE id = ? AND state = 'new'", state, id);
  - service: orders
    what: Send the currency to payments
    file: Orders.java
    edits:
      - replace: |
          var fields = Map.of("order", id, "cents", cents, "key", settings.text("key"));
        with: |
          var fields = Map.of("order", id, "cents", cents, "currency", "EUR", "key", settings.text("key"));
  - service: orders
    what: Tell the warehouse how many to reserve
    file: Stock.java
    edits:
      - replace: |
          warehouse.post("/reservations", Map.of("product", tea));
        with: |
          warehouse.post("/reservations", Map.of("product", tea, "count", 1));
  - service: orders
    what: Release locks in reverse order
    file: Stock.java
    edits:
      - replace: |
          held.forEach(Lock::unlock);
        with: |
          held.reversed().forEach(Lock::unlock);
  - service: orders
    what: Allow spaces in a basket
    file: Orders.java
    edits:
      - replace: |
          List<String> basket = List.of(request.text("basket").split(","));
        with: |
          List<String> basket = List.of(request.text("basket").strip().split(" *, *"));
  - service: payments
    what: Refuse to charge negative amounts
    file: Payments.java
    edits:
      - replace: |
          long began = System.nanoTime();
        with: |
          if (cents < 0) {
              return new Server.Response(400, "The amount is negative");
          }
          long began = System.nanoTime();
  - service: payments
    what: Send the currency to the bank
    file: Payments.java
    edits:
      - replace: |
          "/charges", Map.of("reference", reference, "order", order, "cents", cents));
        with: |
          "/charges",
          Map.of("reference", reference, "order", order, "cents", cents, "currency", "EUR"));
  - service: payments
    what: Name the columns when we store a charge
    file: Payments.java
    edits:
      - replace: |
          String sql = "INSERT OR IGNORE INTO charges VALUES (?, ?, ?)";
        with: |
          String sql = "INSERT OR IGNORE INTO charges (reference, order_id, cents) VALUES (?, ?, ?)";
  - service: payments
    what: Ignore spaces around order numbers
    file: Payments.java
    edits:
      - replace: |
          String order = request.text("order");
        with: |
          String order = request.text("order").strip();
  - service: payments
    what: Tidy up the check of API keys
    file: Payments.java
    edits:
      - replace: |
          if (request.number("key") < settings.number("oldest-key")) {
        with: |
          int oldest = settings.number("oldest-key");
          if (request.number("key") < oldest) {
  - service: mailer
    what: Look at the queue more often
    file: Mailer.java
    edits:
      - replace: |
          private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
        with: |
          private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(450);
  - service: mailer
    what: Use the new template for confirmations
    file: Mailer.java
    edits:
      - replace: |
          mail.post("/mails", Map.of("orders", String.join(",", orders.values())));
        with: |
          mail.post("/mails", Map.of("orders", String.join(",", orders.values()), "template", 2));
  - service: mailer
    what: Record the size of each batch in its trace
    file: Mailer.java
    edits:
      - replace: |
          try (var _ = telemetry.begin("send confirmations")) {
        with: |
          try (var _ = telemetry.begin("send confirmations")) {
              telemetry.note("batch.size", orders.size());
  - service: mailer
    what: Simplify how order numbers are formatted
    file: Mailer.java
    edits:
      - replace: |
          orders.put(message.get("id"), String.valueOf(order));
        with: |
          orders.put(message.get("id"), Long.toString(order));
settings:
  - {do: set memory of mailer to 56, what: Give the mailer a little more memory}
  - {do: set memory of payments to 56, what: Leave payments more room for garbage collection}
  - {do: set memory of orders to 56, what: Grow the heap of orders before the holidays}
  - {do: set connections of payments to 10, what: Add two connections to the pool of payments}
  - {do: set timeout of catalog to 350, what: Wait a little longer for suggestions}
