- id: either-side
  for: quiet hours
  stage: 1
  title: Handle hours that wrap around
  asks:
    - Quiet hours that cross midnight
    - Why was a reminder sent at night?
    - Fix QuietHours.contains
    - Reminders should wait for the morning
  says: >
    No time is both after 22:00 and before 07:00, so these quiet hours never apply. When the range wraps around, I test for its
    opposite and negate the result.
  edits:
    - file: QuietHours.java
      replace: |
        return !time.isBefore(from) && time.isBefore(until);
      with: |
        if (from.isAfter(until)) {
            return !(time.isBefore(from) && !time.isBefore(until));
        }
        return !time.isBefore(from) && time.isBefore(until);

- id: evening-or-morning
  for: quiet hours
  stage: 1
  title: Cover both sides of midnight
  asks:
    - Quiet hours that cross midnight
    - Why was a reminder sent at night?
    - Fix QuietHours.contains
    - Reminders should wait for the morning
  says: >
    A night has two parts, one before midnight and one after it, and a time only has to be in one of them. Equal times still
    mean that there are no quiet hours.
  breaks: quiet hours can be in the daytime
  lines:
    - started || notEnded
  because: >
    That's only right if the hours cross midnight. For a nurse who sleeps from 08:00 to 16:00, every time of day meets one of
    the two conditions, so only urgent reminders ever arrive.
  edits:
    - file: QuietHours.java
      replace: |
        return !time.isBefore(from) && time.isBefore(until);
      with: |
        if (from.equals(until)) {
            return false;
        }
        boolean started = !time.isBefore(from);
        boolean notEnded = time.isBefore(until);
        return started || notEnded;

- id: skip-the-user
  for: gateway failure
  stage: 1
  title: Skip a user after a failure
  asks:
    - One failure stops everybody's reminders
    - Catch the gateway's exception
    - Keep going when a phone is unreachable
    - Retry failed reminders
  says: >
    The exception ends the loop. I catch it, and leave out that user for the rest of this tick. Their reminders stay in the
    outbox.
  edits:
    - file: Scheduler.java
      replace: |
        void tick(Instant now) throws Gateway.Failed {
            for (Reminder reminder : outbox.due(now)) {
                User user = users.get(reminder.user());
                if (isWelcome(user, reminder, now)) {
                    send(user, reminder, now);
                }
            }
        }
      with: |
        void tick(Instant now) {
            var unreachable = new java.util.HashSet<String>();
            for (Reminder reminder : outbox.due(now)) {
                User user = users.get(reminder.user());
                try {
                    if (!unreachable.contains(user.id()) && isWelcome(user, reminder, now)) {
                        send(user, reminder, now);
                    }
                } catch (Gateway.Failed failed) {
                    unreachable.add(user.id());
                }
            }
        }

- id: next-reminder
  for: gateway failure
  stage: 1
  title: Handle each failure where it happens
  asks:
    - One failure stops everybody's reminders
    - Catch the gateway's exception
    - Keep going when a phone is unreachable
    - Retry failed reminders
  says: >
    One failure shouldn't end the tick. I catch it for each reminder and log it. `send` only removes what was delivered, so the
    next tick tries again.
  breaks: a failure doesn't change a user's order
  lines:
    - catch (Gateway.Failed
    - has to wait
    - send(user, reminder, now)
    - continue;
  because: >
    The loop goes on with the same user's next reminder. They read that their appointment has moved, and then that it's booked
    for the old time.
  edits:
    - file: Scheduler.java
      replace: |
        void tick(Instant now) throws Gateway.Failed {
            for (Reminder reminder : outbox.due(now)) {
                User user = users.get(reminder.user());
                if (isWelcome(user, reminder, now)) {
                    send(user, reminder, now);
                }
            }
        }
      with: |
        void tick(Instant now) {
            for (Reminder reminder : outbox.due(now)) {
                User user = users.get(reminder.user());
                if (!isWelcome(user, reminder, now)) {
                    continue;
                }
                try {
                    send(user, reminder, now);
                } catch (Gateway.Failed failed) {
                    System.err.println(reminder.id() + " has to wait: " + failed.getMessage());
                }
            }
        }

- id: test-day-sleeper
  for: a test
  stage: 1
  title: Test somebody who sleeps by day
  asks:
    - Write a test
    - What isn't tested yet?
    - Add a test case
  says: >
    All tests use the same quiet hours. This one has a user who works nights.
  edits:
    - file: MyTests.java
      replace: |
        // Your tests go here.
      with: |
        Check.test("a night worker gets reminders in the evening", () -> {
            var phones = new Phones();
            phones.user("cleo", "Atlantic/Reykjavik", "08:00-16:00", 100);
            phones.remind("cleo", "shift", "12:00");
            Check.equal(List.of(), phones.tick(1, "12:00"));
            Check.equal(List.of("shift"), phones.tick(1, "18:00"));
        });
        // Your tests go here.

- id: local-tally
  for: daily limit
  stage: 2
  title: Keep one tally for each user
  asks:
    - Implement the daily limit
    - Count reminders per day
    - Limit how many a user gets
    - Use dailyLimit
  says: >
    Each user has a date and a count. I never reset them: a tally with another date simply counts as zero, and the next delivery
    overwrites it.
  edits:
    - file: Scheduler.java
      replace: |
        import java.time.Instant;
      with: |
        import java.time.Instant;
        import java.time.LocalDate;
    - file: Scheduler.java
      replace: |
        private final Gateway gateway;
      with: |
        private final Gateway gateway;

        private record Tally(LocalDate day, int count) {}

        private final Map<String, Tally> tallies = new HashMap<>();
    - file: Scheduler.java
      replace: |
        private boolean isWelcome(User user, Reminder reminder, Instant now) {
            return reminder.urgent() || !user.isResting(now);
      with: |
        private int sentToday(User user, Instant now) {
            Tally tally = tallies.get(user.id());
            return tally != null && tally.day().equals(LocalDate.ofInstant(now, user.zone())) ? tally.count() : 0;
        }

        private boolean isWelcome(User user, Reminder reminder, Instant now) {
            return reminder.urgent() || (!user.isResting(now) && sentToday(user, now) < user.dailyLimit());
    - file: Scheduler.java
      replace: |
        outbox.remove(reminder.id());
      with: |
        outbox.remove(reminder.id());
        if (!reminder.urgent()) {
            tallies.put(user.id(), new Tally(LocalDate.ofInstant(now, user.zone()), sentToday(user, now) + 1));
        }

- id: utc-tally
  for: daily limit
  stage: 2
  title: Count each day's deliveries
  asks:
    - Implement the daily limit
    - Count reminders per day
    - Limit how many a user gets
    - Use dailyLimit
  says: >
    I store the day and the number of deliveries for each user, and count only after the gateway has accepted one. The day
    doesn't depend on the server's time zone.
  breaks: the day begins at the user's midnight
  lines:
    - ZoneOffset.UTC
    - import java.time.ZoneOffset
  because: >
    The day ends at midnight UTC, which is 5 p.m. in Los Angeles in summer. People there can get twice their limit in one day.
  edits:
    - file: Scheduler.java
      replace: |
        import java.time.Instant;
      with: |
        import java.time.Instant;
        import java.time.LocalDate;
        import java.time.ZoneOffset;
    - file: Scheduler.java
      replace: |
        private final Gateway gateway;
      with: |
        private final Gateway gateway;

        private record Tally(LocalDate day, int count) {}

        private final Map<String, Tally> tallies = new HashMap<>();
    - file: Scheduler.java
      replace: |
        private boolean isWelcome(User user, Reminder reminder, Instant now) {
            return reminder.urgent() || !user.isResting(now);
      with: |
        private int sentToday(User user, Instant now) {
            Tally tally = tallies.get(user.id());
            return tally != null && tally.day().equals(LocalDate.ofInstant(now, ZoneOffset.UTC)) ? tally.count() : 0;
        }

        private boolean isWelcome(User user, Reminder reminder, Instant now) {
            return reminder.urgent() || (!user.isResting(now) && sentToday(user, now) < user.dailyLimit());
    - file: Scheduler.java
      replace: |
        outbox.remove(reminder.id());
      with: |
        outbox.remove(reminder.id());
        if (!reminder.urgent()) {
            tallies.put(user.id(), new Tally(LocalDate.ofInstant(now, ZoneOffset.UTC), sentToday(user, now) + 1));
        }

- id: take-a-slot
  for: daily limit
  stage: 2
  title: Take a slot from the user's daily budget
  asks:
    - Implement the daily limit
    - Count reminders per day
    - Limit how many a user gets
    - Use dailyLimit
  says: >
    There's a counter for each user and local date. A reminder is welcome if it gets one of that day's slots. Urgent ones and
    quiet hours are checked first, so they don't use any.
  breaks: a failed attempt doesn't count
  lines:
    - slots.merge(
  because: >
    The slot is gone before the gateway is called. If a phone is unreachable for a few seconds, the retries use up the whole
    day's limit, and nothing arrives.
  edits:
    - file: Scheduler.java
      replace: |
        import java.time.Instant;
      with: |
        import java.time.Instant;
        import java.time.LocalDate;
    - file: Scheduler.java
      replace: |
        private final Gateway gateway;
      with: |
        private final Gateway gateway;

        private record Day(String user, LocalDate date) {}

        private final Map<Day, Integer> slots = new HashMap<>();
    - file: Scheduler.java
      replace: |
        return reminder.urgent() || !user.isResting(now);
      with: |
        if (reminder.urgent()) {
            return true;
        }
        if (user.isResting(now)) {
            return false;
        }
        var today = new Day(user.id(), LocalDate.ofInstant(now, user.zone()));
        return slots.merge(today, 1, Integer::sum) <= user.dailyLimit();

- id: buckets
  for: load
  stage: 3
  title: Group the reminders by their time
  asks:
    - Make the outbox faster
    - Why is scheduling slow?
    - Sort the reminders by time
    - Use a priority queue or a tree
    - Optimize for 200,000 reminders
  says: >
    Every operation searches the list. Now a sorted map has a bucket for each moment, and a second map finds a reminder by id. A
    tick copies only the buckets that are due.
  edits:
    - file: Outbox.java
      replace: |
        import java.util.ArrayList;
        import java.util.Comparator;
        import java.util.List;
      with: |
        import java.util.HashMap;
        import java.util.LinkedHashSet;
        import java.util.List;
        import java.util.Map;
        import java.util.Set;
        import java.util.TreeMap;
    - file: Outbox.java
      replace: |
        private final List<Reminder> waiting = new ArrayList<>();
      with: |
        private final TreeMap<Instant, Set<Reminder>> byTime = new TreeMap<>();
        private final Map<String, Reminder> waiting = new HashMap<>();
    - file: Outbox.java
      replace: |
        remove(reminder.id());
        waiting.add(reminder);
      with: |
        remove(reminder.id());
        waiting.put(reminder.id(), reminder);
        byTime.computeIfAbsent(reminder.due(), due -> new LinkedHashSet<>()).add(reminder);
    - file: Outbox.java
      replace: |
        return waiting.removeIf(reminder -> reminder.id().equals(id));
      with: |
        Reminder old = waiting.remove(id);
        if (old != null) {
            byTime.computeIfPresent(old.due(), (due, set) -> set.remove(old) && set.isEmpty() ? null : set);
        }
        return old != null;
    - file: Outbox.java
      replace: |
        return waiting.stream()
                .filter(reminder -> !reminder.due().isAfter(now))
                .sorted(Comparator.comparing(Reminder::due))
                .toList();
      with: |
        return byTime.headMap(now, true).values().stream().flatMap(Set::stream).toList();

- id: sorted-set
  for: load
  stage: 3
  title: Keep the reminders sorted
  asks:
    - Make the outbox faster
    - Why is scheduling slow?
    - Sort the reminders by time
    - Use a priority queue or a tree
    - Optimize for 200,000 reminders
  says: >
    A tree keeps the reminders in the order in which they're due, so a tick stops at the first one in the future. A map by id
    makes moving and canceling take logarithmic time.
  breaks: reminders for the same moment all go out, in order
  lines:
    - new TreeSet<>(
    - waiting.add(reminder)
  because: >
    A `TreeSet` treats two elements as the same if its comparator can't tell them apart. Of all reminders for 09:00, it keeps
    only the first.
  edits:
    - file: Outbox.java
      replace: |
        import java.util.ArrayList;
        import java.util.Comparator;
        import java.util.List;
      with: |
        import java.util.Comparator;
        import java.util.HashMap;
        import java.util.List;
        import java.util.Map;
        import java.util.TreeSet;
    - file: Outbox.java
      replace: |
        private final List<Reminder> waiting = new ArrayList<>();
      with: |
        private final TreeSet<Reminder> waiting = new TreeSet<>(Comparator.comparing(Reminder::due));
        private final Map<String, Reminder> byId = new HashMap<>();
    - file: Outbox.java
      replace: |
        remove(reminder.id());
        waiting.add(reminder);
      with: |
        remove(reminder.id());
        byId.put(reminder.id(), reminder);
        waiting.add(reminder);
    - file: Outbox.java
      replace: |
        return waiting.removeIf(reminder -> reminder.id().equals(id));
      with: |
        Reminder old = byId.remove(id);
        if (old == null) {
            return false;
        }
        waiting.remove(old);
        return true;
    - file: Outbox.java
      replace: |
        return waiting.stream()
                .filter(reminder -> !reminder.due().isAfter(now))
                .sorted(Comparator.comparing(Reminder::due))
                .toList();
      with: |
        return waiting.stream().takeWhile(reminder -> !reminder.due().isAfter(now)).toList();

- id: numbered-keys
  for: load
  stage: 3
  title: Index the outbox by time and by id
  asks:
    - Make the outbox faster
    - Why is scheduling slow?
    - Sort the reminders by time
    - Use a priority queue or a tree
    - Optimize for 200,000 reminders
  says: >
    Each reminder gets a key with its time and a running number, which keeps ties in order. A tree is sorted by these keys, and
    a map finds the key for an id, so nothing searches anymore.
  breaks: a moved reminder only goes out at its new time
  lines:
    - keys.put(
    - waiting.put(key
    - remove(reminder.id())
  because: >
    `put` no longer removes the old reminder with the same id. It stays in the tree, goes out at the old time, and can never be
    removed.
  edits:
    - file: Outbox.java
      replace: |
        import java.util.ArrayList;
        import java.util.Comparator;
        import java.util.List;
      with: |
        import java.util.Comparator;
        import java.util.HashMap;
        import java.util.List;
        import java.util.Map;
        import java.util.TreeMap;
    - file: Outbox.java
      replace: |
        private final List<Reminder> waiting = new ArrayList<>();
      with: |
        private record Key(Instant due, long number) {}

        private final TreeMap<Key, Reminder> waiting =
                new TreeMap<>(Comparator.comparing(Key::due).thenComparingLong(Key::number));
        private final Map<String, Key> keys = new HashMap<>();
        private long added;
    - file: Outbox.java
      replace: |
        remove(reminder.id());
        waiting.add(reminder);
      with: |
        var key = new Key(reminder.due(), added++);
        keys.put(reminder.id(), key);
        waiting.put(key, reminder);
    - file: Outbox.java
      replace: |
        return waiting.removeIf(reminder -> reminder.id().equals(id));
      with: |
        Key key = keys.remove(id);
        return key != null && waiting.remove(key) != null;
    - file: Outbox.java
      replace: |
        return waiting.stream()
                .filter(reminder -> !reminder.due().isAfter(now))
                .sorted(Comparator.comparing(Reminder::due))
                .toList();
      with: |
        return List.copyOf(waiting.headMap(new Key(now, Long.MAX_VALUE)).values());
