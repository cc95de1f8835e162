- id: sold-or-running
  for: expired holds
  stage: 1
  title: Ignore holds that have run out
  asks:
    - Expired holds never release their seats
    - Free the seats after ten minutes
    - Why are the seats still taken?
    - Fix isFree
  says: >
    `isFree` treats every hold as a claim, however old it is. Now it checks the time. I don't delete old holds, so nothing has
    to run in the background.
  edits:
    - file: BoxOffice.java
      replace: |
        return holds.on(seat).isEmpty();
      with: |
        Instant now = clock.instant();
        return holds.on(seat).stream().noneMatch(hold -> hold.ticket != null || !hold.isOver(now));

- id: all-over
  for: expired holds
  stage: 1
  title: Check the time of each hold on the seat
  asks:
    - Expired holds never release their seats
    - Free the seats after ten minutes
    - Why are the seats still taken?
    - Fix isFree
  says: >
    A seat stays taken for as long as any hold mentions it. I compare each one with the clock, using the same `isOver` as `buy`,
    so the two always agree about when a hold ends.
  breaks: a sold seat stays sold
  lines:
    - allMatch(
  because: >
    `isOver` only looks at the time, and a hold stays in the list after it's bought. So ten minutes later, a sold seat is for
    sale again.
  edits:
    - file: BoxOffice.java
      replace: |
        return holds.on(seat).isEmpty();
      with: |
        Instant now = clock.instant();
        List<Hold> claims = holds.on(seat);
        return claims.stream().allMatch(hold -> hold.isOver(now));

- id: ticket-first
  for: double click
  stage: 1
  title: Return the ticket if there is one
  asks:
    - The customer is charged twice
    - Make buy idempotent
    - A double click pays twice
    - Return the same ticket again
  says: >
    The second click charges the card again. A hold that has a ticket now returns it right away, and skips the other checks.
  edits:
    - file: BoxOffice.java
      replace: |
        Hold hold = holds.find(id).orElseThrow();
      with: |
        Hold hold = holds.find(id).orElseThrow();
        if (hold.ticket != null) {
            return hold.ticket;
        }

- id: claim-then-charge
  for: double click
  stage: 1
  title: Record the purchase once
  asks:
    - The customer is charged twice
    - Make buy idempotent
    - A double click pays twice
    - Return the same ticket again
  says: >
    Nothing remembers that a hold was bought. I store the ticket as soon as the purchase begins, so a second click finds it and
    doesn't reach the card company.
  breaks: a customer whose card was declined still has to pay
  lines:
    - hold.ticket = new Ticket(
    - payments.charge(
  because: >
    The ticket exists before the card is charged. If the card is declined, the customer clicks again and gets the seats for
    free.
  edits:
    - file: BoxOffice.java
      replace: |
        if (hold.isOver(clock.instant())) {
            throw new IllegalStateException("hold " + id + " has expired");
        }
        payments.charge(hold.customer, hall.cents(hold.seats));
        hold.ticket = new Ticket(++lastTicket, hold.customer, hold.seats);
      with: |
        if (hold.ticket != null) {
            return hold.ticket;
        }
        if (hold.isOver(clock.instant())) {
            throw new IllegalStateException("hold " + id + " has expired");
        }
        hold.ticket = new Ticket(++lastTicket, hold.customer, hold.seats);
        payments.charge(hold.customer, hall.cents(hold.seats));

- id: test-declined
  for: a test
  stage: 1
  title: Test a declined card
  asks:
    - Write a test
    - What isn't tested yet?
    - Add a test case
  says: >
    No test covers a card that's declined. This one checks that the seat isn't sold.
  edits:
    - file: MyTests.java
      replace: |
        // Your tests go here.
      with: |
        Check.test("a declined card doesn't buy a seat", () -> {
            var theater = new Theater();
            long hold = theater.hold("ana", 1, 1);
            theater.declined.add("ana");
            Check.fails(Payments.Declined.class, () -> theater.office.buy(hold));
            theater.pass(11);
            Check.equal(".... ....", theater.row(1));
        });
        // Your tests go here.

- id: growing-run
  for: seats together
  stage: 2
  title: Collect free seats until there are enough
  asks:
    - Implement holdBest
    - Find seats next to each other
    - Seat a group together
    - Find adjacent free seats in a row
  says: >
    I walk through each row from the left and collect free seats. Whenever the run is interrupted, I throw it away and start
    over. The first run that's long enough goes to `hold`.
  edits:
    - file: BoxOffice.java
      replace: |
        throw new UnsupportedOperationException("customers have to choose their seats");
      with: |
        for (int row = 1; row <= hall.rows(); row++) {
            var run = new java.util.ArrayList<Seat>();
            for (int i = 0; i < hall.seatsPerRow(); i++) {
                var seat = new Seat(row, i + 1);
                boolean free = isFree(seat);
                if (!free || i == hall.aisleAfter()) {
                    run.clear();
                }
                if (free && run.add(seat) && run.size() == count) {
                    return hold(customer, run);
                }
            }
        }
        return Optional.empty();

- id: consecutive-numbers
  for: seats together
  stage: 2
  title: Look for consecutive free seats
  asks:
    - Implement holdBest
    - Find seats next to each other
    - Seat a group together
    - Find adjacent free seats in a row
  says: >
    For each row, I list the free seats. If two of them are `count - 1` apart both in the list and by number, nothing between
    them is taken, so that's our block.
  breaks: a group isn't split by the aisle
  lines:
    - '== count - 1'
    - free.subList(
  because: >
    Seats 4 and 5 have consecutive numbers, but the aisle is between them. The code never looks at `aisleAfter`.
  edits:
    - file: BoxOffice.java
      replace: |
        throw new UnsupportedOperationException("customers have to choose their seats");
      with: |
        for (int row = 1; row <= hall.rows(); row++) {
            var free = new java.util.ArrayList<Seat>();
            for (int number = 1; number <= hall.seatsPerRow(); number++) {
                if (isFree(new Seat(row, number))) {
                    free.add(new Seat(row, number));
                }
            }
            for (int i = 0; i + count <= free.size(); i++) {
                if (free.get(i + count - 1).number() - free.get(i).number() == count - 1) {
                    return hold(customer, free.subList(i, i + count));
                }
            }
        }
        return Optional.empty();

- id: sliding-block
  for: seats together
  stage: 2
  title: Try each block of seats in turn
  asks:
    - Implement holdBest
    - Find seats next to each other
    - Seat a group together
    - Find adjacent free seats in a row
  says: >
    I slide a block of `count` seats along each row, front row first, and skip blocks that cross the aisle. `hold` takes all
    seats or none, so I can simply try each block.
  breaks: the last seat of a row is offered, too
  lines:
    - first + count <= hall.seatsPerRow()
  because: >
    Seats count from 1, so a block ends at `first + count - 1`. The loop stops one step early, and the last seat of each row is
    never offered.
  edits:
    - file: BoxOffice.java
      replace: |
        throw new UnsupportedOperationException("customers have to choose their seats");
      with: |
        for (int row = 1; row <= hall.rows(); row++) {
            for (int first = 1; first + count <= hall.seatsPerRow(); first++) {
                var block = new java.util.ArrayList<Seat>();
                for (int i = 0; i < count; i++) {
                    block.add(new Seat(row, first + i));
                }
                boolean split = first <= hall.aisleAfter() && hall.aisleAfter() < first + count - 1;
                Optional<Hold> hold = split ? Optional.empty() : hold(customer, block);
                if (hold.isPresent()) {
                    return hold;
                }
            }
        }
        return Optional.empty();

- id: newest-hold
  for: load
  stage: 3
  title: Keep only the newest hold of each seat
  asks:
    - Make it faster
    - Why is the stadium test slow?
    - Index the holds by seat
    - Make the box office thread-safe
    - Add a lock
    - Use a hash map
  says: >
    `find` and `on` search every hold. Now two maps do that, and each new hold overwrites the seat's old one. One lock guards
    the whole box office.
  edits:
    - file: Holds.java
      replace: |
        import java.util.ArrayList;
        import java.util.List;
        import java.util.Optional;
      with: |
        import java.util.HashMap;
        import java.util.List;
        import java.util.Map;
        import java.util.Optional;
    - file: Holds.java
      replace: |
        private final List<Hold> all = new ArrayList<>();
      with: |
        private final Map<Long, Hold> byId = new HashMap<>();
        private final Map<Seat, Hold> bySeat = new HashMap<>();
    - file: Holds.java
      replace: |
        all.add(hold);
      with: |
        byId.put(hold.id, hold);
        for (Seat seat : hold.seats) {
            bySeat.put(seat, hold);
        }
    - file: Holds.java
      replace: |
        return all.stream().filter(hold -> hold.id == id).findFirst();
      with: |
        return Optional.ofNullable(byId.get(id));
    - file: Holds.java
      replace: |
        return all.stream().filter(hold -> hold.seats.contains(seat)).toList();
      with: |
        return Optional.ofNullable(bySeat.get(seat)).stream().toList();
    - file: BoxOffice.java
      replace: |
        boolean isFree(Seat seat) {
      with: |
        synchronized boolean isFree(Seat seat) {
    - file: BoxOffice.java
      replace: |
        Optional<Hold> hold(String customer, List<Seat> seats) {
      with: |
        synchronized Optional<Hold> hold(String customer, List<Seat> seats) {
    - file: BoxOffice.java
      replace: |
        Optional<Hold> holdBest(String customer, int count) {
      with: |
        synchronized Optional<Hold> holdBest(String customer, int count) {
    - file: BoxOffice.java
      replace: |
        Ticket buy(long id) throws Payments.Declined {
      with: |
        synchronized Ticket buy(long id) throws Payments.Declined {

- id: lock-free-maps
  for: load
  stage: 3
  title: Index the holds in concurrent maps
  asks:
    - Make it faster
    - Why is the stadium test slow?
    - Index the holds by seat
    - Make the box office thread-safe
    - Add a lock
    - Use a hash map
  says: >
    Two maps replace the searches, one by id and one by seat. They're concurrent, and ids come from an atomic counter, so fans
    who hold seats don't wait for each other. Buying takes a lock.
  breaks: of two fans who want the same seat, one gets it
  lines:
    - bySeat.put(
    - bySeat = new ConcurrentHashMap
    - holds.add(hold)
    - lastHold.incrementAndGet()
    - byId.put(hold.id
  because: >
    Each map operation is safe, but `hold` checks the seats first and stores the hold later. In between, another thread can do
    the same, and both fans get the seat.
  edits:
    - file: Holds.java
      replace: |
        import java.util.ArrayList;
        import java.util.List;
        import java.util.Optional;
      with: |
        import java.util.List;
        import java.util.Map;
        import java.util.Optional;
        import java.util.concurrent.ConcurrentHashMap;
    - file: Holds.java
      replace: |
        private final List<Hold> all = new ArrayList<>();
      with: |
        private final Map<Long, Hold> byId = new ConcurrentHashMap<>();
        private final Map<Seat, Hold> bySeat = new ConcurrentHashMap<>();
    - file: Holds.java
      replace: |
        all.add(hold);
      with: |
        byId.put(hold.id, hold);
        for (Seat seat : hold.seats) {
            bySeat.put(seat, hold);
        }
    - file: Holds.java
      replace: |
        return all.stream().filter(hold -> hold.id == id).findFirst();
      with: |
        return Optional.ofNullable(byId.get(id));
    - file: Holds.java
      replace: |
        return all.stream().filter(hold -> hold.seats.contains(seat)).toList();
      with: |
        return Optional.ofNullable(bySeat.get(seat)).stream().toList();
    - file: BoxOffice.java
      replace: |
        import java.util.Set;
      with: |
        import java.util.Set;
        import java.util.concurrent.atomic.AtomicLong;
    - file: BoxOffice.java
      replace: |
        private long lastHold;
      with: |
        private final AtomicLong lastHold = new AtomicLong();
    - file: BoxOffice.java
      replace: |
        var hold = new Hold(++lastHold, customer, seats, until);
        holds.add(hold);
      with: |
        var hold = new Hold(lastHold.incrementAndGet(), customer, seats, until);
        holds.add(hold);
    - file: BoxOffice.java
      replace: |
        Ticket buy(long id) throws Payments.Declined {
      with: |
        synchronized Ticket buy(long id) throws Payments.Declined {

- id: first-hold-wins
  for: load
  stage: 3
  title: Look up holds by id and by seat
  asks:
    - Make it faster
    - Why is the stadium test slow?
    - Index the holds by seat
    - Make the box office thread-safe
    - Add a lock
    - Use a hash map
  says: >
    The time goes into searching the list. I replaced it with a map by id and a map by seat, where no hold can overwrite
    another's claim. The box office's methods are synchronized.
  breaks: a seat that is held again is taken again
  lines:
    - putIfAbsent(
  because: >
    The first hold stays in the map forever. Once it has expired, the seat looks free no matter who holds or buys it next.
  edits:
    - file: Holds.java
      replace: |
        import java.util.ArrayList;
        import java.util.List;
        import java.util.Optional;
      with: |
        import java.util.HashMap;
        import java.util.List;
        import java.util.Map;
        import java.util.Optional;
    - file: Holds.java
      replace: |
        private final List<Hold> all = new ArrayList<>();
      with: |
        private final Map<Long, Hold> byId = new HashMap<>();
        private final Map<Seat, Hold> bySeat = new HashMap<>();
    - file: Holds.java
      replace: |
        all.add(hold);
      with: |
        byId.put(hold.id, hold);
        for (Seat seat : hold.seats) {
            bySeat.putIfAbsent(seat, hold);
        }
    - file: Holds.java
      replace: |
        return all.stream().filter(hold -> hold.id == id).findFirst();
      with: |
        return Optional.ofNullable(byId.get(id));
    - file: Holds.java
      replace: |
        return all.stream().filter(hold -> hold.seats.contains(seat)).toList();
      with: |
        return Optional.ofNullable(bySeat.get(seat)).stream().toList();
    - file: BoxOffice.java
      replace: |
        boolean isFree(Seat seat) {
      with: |
        synchronized boolean isFree(Seat seat) {
    - file: BoxOffice.java
      replace: |
        Optional<Hold> hold(String customer, List<Seat> seats) {
      with: |
        synchronized Optional<Hold> hold(String customer, List<Seat> seats) {
    - file: BoxOffice.java
      replace: |
        Optional<Hold> holdBest(String customer, int count) {
      with: |
        synchronized Optional<Hold> holdBest(String customer, int count) {
    - file: BoxOffice.java
      replace: |
        Ticket buy(long id) throws Payments.Declined {
      with: |
        synchronized Ticket buy(long id) throws Payments.Declined {
