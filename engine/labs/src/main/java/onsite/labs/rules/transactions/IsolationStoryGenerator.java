package onsite.labs.rules.transactions;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import onsite.labs.world.ClientRequest;
import onsite.labs.world.Fault;
import onsite.labs.world.StoryRandom;

/// Generates one story's requests for [IsolationRules]: interleaved transactions on a few keys.
final class IsolationStoryGenerator {
    /// Matches the generated values, which no program would produce by accident.
    static final Pattern VALUE = Pattern.compile("(?:plum|pear|lime|kiwi)\\d+");

    private static final List<String> FRUITS = List.of("plum", "pear", "lime", "kiwi");
    private static final List<String> KEYS = List.of("a", "b", "c", "d", "e", "f", "g", "h");
    private static final int STEP = 30;

    /// Keys that sloppy code confuses: by case, by Java's hashCode, as numbers, or by joining and splitting them.
    static final List<List<String>> LOOK_ALIKES = List.of(
            List.of("a", "A", "a ", "aa"),
            List.of("AaAa", "BBBB", "AaBB", "BBAa"),
            List.of("1", "01", "11", "21"),
            List.of("a", "a,b", "a:b", "a b"),
            List.of("a", "a|b", "a/b", "a=b"));

    /// Bursts number their transactions and values from here, so only their names have four digits.
    private static final int BULK = 1_000;

    private static final Pattern BULK_NAME = Pattern.compile("\\bT\\d{4}");

    /// With more readers of old versions, the search for cycles takes too long.
    private static final int READERS_MAX = 130;

    /// The quantity that a burst has many of.
    enum Burst {
        COMMITS,
        SNAPSHOTS,
        OPEN_WRITERS,
        KEYS
    }

    /// The main part of a random story. Changing the order or a weight changes the story of a seed.
    private enum Scenario {
        RANDOM_TRANSACTIONS(28),
        LONG_RUNNING_TRANSACTION(1),
        DEPENDENCY_CYCLE(7),
        /// Random transactions that write the same two values again and again.
        REPEATED_VALUES(4);

        private final int weight;

        Scenario(int weight) {
            this.weight = weight;
        }

        static Scenario draw(StoryRandom random) {
            List<Scenario> weighted = Stream.of(values())
                    .flatMap(each -> Collections.nCopies(each.weight, each).stream())
                    .toList();
            return random.pick(weighted);
        }
    }

    private final StoryRandom random;
    private final List<ClientRequest> requests = new ArrayList<>();
    private int at;
    private int transactions;
    private int values;
    private boolean repeatsValues;
    private boolean pauses;

    /// Whether most requests come in the same millisecond as the one before.
    private boolean hurries;

    IsolationStoryGenerator(StoryRandom random) {
        this.random = random;
    }

    /// Whether the text names a transaction of a burst.
    static boolean isBulk(String text) {
        return BULK_NAME.matcher(text).find();
    }

    List<ClientRequest> any(int size) {
        // Shrinking can't shorten a dependency cycle, so the first stories have a short one.
        boolean pair = size <= 3;
        Scenario scenario = pair ? Scenario.DEPENDENCY_CYCLE : Scenario.draw(random);
        repeatsValues = scenario == Scenario.REPEATED_VALUES;
        pauses = random.oneIn(3);
        hurries = !pair && random.oneIn(4);
        List<String> keys = KEYS.subList(0, pair ? 2 : drawKeyCount());
        if (pair ? size == 3 : random.nextInt(3) > 0) {
            play(List.of(transaction(List.of(), keys)), 1);
        }
        switch (scenario) {
            case RANDOM_TRANSACTIONS, REPEATED_VALUES -> addRandomTransactions(keys, 2 + size / 2);
            case LONG_RUNNING_TRANSACTION -> addLongRunningTransaction(keys);
            case DEPENDENCY_CYCLE -> addDependencyCycle(keys);
        }
        at += pauses ? random.pick(List.of(0, 1_200, 6_500)) : 0;
        play(List.of(transaction(keys, List.of())), 1);
        return requests;
    }

    private int drawKeyCount() {
        // With several keys and equal values, other orders could explain what the checks reject.
        return repeatsValues ? 1 : 2 + random.nextInt(3);
    }

    /// Random transactions on these keys. Some names begin with others, such as T1 and T11.
    List<ClientRequest> among(List<String> keys) {
        var all = new ArrayList<Deque<ClientRequest>>();
        for (int before : List.of(0, 9, 10, 11, 1, 19, 20, 21)) {
            transactions = before;
            all.add(mixed(keys));
        }
        Collections.shuffle(all, random);
        play(all, 4);
        play(List.of(transaction(keys, List.of())), 1);
        return requests;
    }

    /// 100 transactions, four at a time. Each reads two of eight keys, and half of them write one.
    List<ClientRequest> load() {
        var all = new ArrayList<Deque<ClientRequest>>();
        for (int i = 0; i < 100; i++) {
            List<String> reads = List.of(random.pick(KEYS), random.pick(KEYS));
            all.add(transaction(reads, i % 2 == 0 ? reads.subList(0, 1) : List.of()));
        }
        play(all, 4);
        return requests;
    }

    /// Four transactions stay open during the burst: two have a conflict, one reads old versions, and one has to
    /// succeed. It all takes one millisecond, except for a pause in which the server may delete versions.
    ///
    /// @param count if it's even, the conflict is on the first of the keys, and otherwise on the last
    List<ClientRequest> burst(int start, int count, Burst kind) {
        at = start;
        transactions = BULK;
        values = BULK;
        List<String> keys = numbered(count + 1);
        List<String> busy = List.of(random.pick(List.of("a", "z")));
        String contested = count % 2 == 0 ? keys.getFirst() : keys.getLast();
        List<String> touched = kind == Burst.KEYS ? keys : List.of(contested);
        var open = new ArrayList<Deque<ClientRequest>>();
        play(List.of(transaction(List.of(), busy), transaction(List.of(), touched)), 1);
        open.add(begun(transaction(List.of(), touched)));
        open.add(begun(transaction(touched, List.of("x"))));
        open.add(reader(List.of(busy.getFirst(), contested)));
        open.add(begun(transaction(List.of(), List.of("y"))));
        play(List.of(transaction(List.of("x"), List.of(contested))), 1);
        boolean spreads = kind != Burst.SNAPSHOTS && random.nextBoolean();
        for (int i = 0; i < count && kind != Burst.KEYS; i++) {
            Deque<ClientRequest> writer = transaction(List.of(), spreads ? List.of("m" + i) : busy);
            if (kind == Burst.OPEN_WRITERS) {
                open.add(begun(writer));
            } else {
                play(List.of(writer), 1);
            }
            if (kind == Burst.SNAPSHOTS && i < READERS_MAX) {
                open.add(reader(busy));
            }
        }
        at += random.pick(List.of(0, OldVersionChecker.GRACE + 100, IsolationRules.AGE_MAX - 1));
        if (kind == Burst.OPEN_WRITERS && random.oneIn(3)) {
            open.subList(4, open.size()).forEach(Deque::removeLast); // they never end
        }
        play(open, 1);
        play(List.of(transaction(touched, List.of())), 1);
        return requests;
    }

    /// A thousand keys get a value, and then two more, all at once.
    List<ClientRequest> crowd() {
        transactions = BULK;
        for (int round = 0; round < 3; round++) {
            play(List.of(transaction(List.of(), numbered(1_000))), 1);
        }
        return requests;
    }

    private static List<String> numbered(int count) {
        return IntStream.range(0, count).mapToObj(it -> "k" + it).toList();
    }

    /// Begins a transaction that reads later. Returns the remaining steps.
    private Deque<ClientRequest> reader(List<String> keys) {
        Deque<ClientRequest> steps = transaction(keys, List.of());
        ask(steps.remove());
        return steps;
    }

    /// Sends the `begin`, and half of the time everything else but the `commit`. Returns the remaining steps.
    private Deque<ClientRequest> begun(Deque<ClientRequest> steps) {
        for (int left = random.nextBoolean() ? 1 : steps.size() - 1; left > 0; left--) {
            ask(steps.remove());
        }
        return steps;
    }

    private void addRandomTransactions(List<String> keys, int count) {
        var all = new ArrayList<Deque<ClientRequest>>();
        for (int i = 0; i < count; i++) {
            all.add(mixed(keys));
        }
        Collections.shuffle(all, random); // so that names say nothing about the order
        play(all, 2 + random.nextInt(3));
    }

    /// Each transaction reads a key that the next one writes.
    private void addDependencyCycle(List<String> keys) {
        var all = new ArrayList<Deque<ClientRequest>>();
        for (int i = 0; i < keys.size(); i++) {
            all.add(transaction(List.of(keys.get(i)), List.of(keys.get((i + 1) % keys.size()))));
        }
        all.forEach(each -> ask(each.remove()));
        all.add(transaction(keys, List.of()));
        play(all, all.size());
    }

    /// It stays open while many others commit.
    private void addLongRunningTransaction(List<String> keys) {
        pauses = false;
        String first = keys.getFirst();
        Deque<ClientRequest> slow = transaction(List.of(first, first), List.of(random.pick(keys)));
        ask(slow.remove());
        play(List.of(transaction(keys, List.of(first))), 1);
        String busy = random.pick(List.of(first, KEYS.getLast()));
        for (int left = random.pick(List.of(12, 40, 40, 110)); left > 0; left--) {
            play(List.of(transaction(List.of(), List.of(busy))), 1);
        }
        at += random.oneIn(4) ? Fault.VERY_LONG_MILLIS : 0;
        play(List.of(slow), 1);
    }

    private Deque<ClientRequest> transaction(List<String> reads, List<String> writes) {
        String name = "T" + ++transactions;
        var steps = new ArrayDeque<>(List.of(step(IsolationRules.BEGIN, name)));
        reads.forEach(key -> steps.add(step(IsolationRules.READ, name, key)));
        writes.forEach(key -> steps.add(step(IsolationRules.WRITE, name, key, value())));
        steps.add(step(IsolationRules.COMMIT, name));
        return steps;
    }

    /// Returns a random transaction, which may abort or never end.
    private Deque<ClientRequest> mixed(List<String> keys) {
        String name = "T" + ++transactions;
        var steps = new ArrayDeque<>(List.of(step(IsolationRules.BEGIN, name)));
        for (int left = 1 + random.nextInt(4); left > 0; left--) {
            String key = random.pick(keys);
            steps.add(
                    random.nextInt(5) < 3
                            ? step(IsolationRules.READ, name, key)
                            : step(IsolationRules.WRITE, name, key, value()));
        }
        int ending = random.nextInt(10);
        if (ending > 0) {
            steps.add(step(ending == 1 ? IsolationRules.ABORT : IsolationRules.COMMIT, name));
        }
        return steps;
    }

    private String value() {
        int number = repeatsValues ? 1 + random.nextInt(2) : ++values;
        return FRUITS.get(number % FRUITS.size()) + number;
    }

    private static ClientRequest step(String method, Object... arguments) {
        return ClientRequest.of(0, 1, "n1", method, arguments);
    }

    /// Interleaves the transactions' steps.
    ///
    /// @param together how many are open at a time
    private void play(List<Deque<ClientRequest>> all, int together) {
        var left = new ArrayList<>(all);
        int turn = 0;
        while (!left.isEmpty()) {
            if (turn >= left.size() || random.nextBoolean()) {
                turn = random.nextInt(Math.min(together, left.size()));
            }
            ask(left.get(turn).remove());
            left.removeIf(Deque::isEmpty);
        }
    }

    private void ask(ClientRequest request) {
        int step = transactions > BULK || (hurries && random.nextInt(6) > 0) ? 0 : STEP;
        at += pauses && random.oneIn(10) ? random.nextInt(1_100, 4_400) : step;
        requests.add(request.at(at));
    }
}
