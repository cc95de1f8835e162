package onsite.labs.rules;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import onsite.labs.world.Request;

/// Generates the client requests of one Raft story. No two puts have the same value.
final class RaftClients {
    static final String WHO_LEADS = "whoLeads";
    static final String PUT = "put";
    static final String GET = "get";
    static final String APPEND = "append";
    static final String COMPACT = "compact";

    /// The key that never gets an append.
    static final String KEY = "x";

    static final Wish QUESTION = new Wish(WHO_LEADS, List.of());
    static final Wish COMPACTION = new Wish(COMPACT, List.of());

    private static final String OTHER_KEY = "y";
    private static final List<String> USERS = List.of("ann", "ben");

    /// Words that no program writes to its disk for another reason.
    private static final List<String> VALUES = List.of(
            "mango", "lemon", "peach", "grape", "melon", "banana", "cherry", "papaya", "guava", "kiwi", "plum",
            "lychee");

    /// A request without a time, a client or a server.
    record Wish(String method, List<Object> arguments) {
        Request request(int at, int client, String server) {
            return Request.of(at, client, server, method, arguments.toArray());
        }
    }

    private final int stage;
    private final Random random;
    private final double appendShare;
    private final List<Wish> appends = new ArrayList<>();
    private final Map<String, Wish> latest = new TreeMap<>();
    private String written = KEY;
    private int puts;
    private int number;

    RaftClients(int stage, Random random) {
        this.stage = stage;
        this.random = random;
        this.appendShare = stage < RaftRules.APPENDS ? 0 : random.nextInt(3) * 0.45;
    }

    Wish any() {
        if (stage >= RaftRules.SNAPSHOTS && random.nextInt(6) == 0) {
            return COMPACTION;
        }
        return random.nextInt(3) == 0 ? read() : write();
    }

    /// Returns a read, mostly of the key that was written last.
    Wish read() {
        return stage < RaftRules.STORE ? QUESTION : get(random.nextInt(4) == 0 ? anyKey() : written);
    }

    Wish write() {
        if (stage < RaftRules.STORE) {
            return QUESTION;
        }
        if (random.nextDouble() >= appendShare) {
            return put(anyKey());
        }
        written = OTHER_KEY;
        if (appends.isEmpty() || random.nextBoolean()) {
            return append();
        }
        return random.nextBoolean() ? appends.getLast() : appends.get(random.nextInt(appends.size()));
    }

    Wish put(String key) {
        int round = puts / VALUES.size();
        String value = VALUES.get(puts++ % VALUES.size()) + (round == 0 ? "" : round + 1);
        written = key;
        return new Wish(PUT, List.of(key, value));
    }

    /// Returns an append that sometimes reuses the previous one's text, or another user's sequence number.
    private Wish append() {
        String user = USERS.get(random.nextInt(USERS.size()));
        boolean isTaken =
                latest.containsKey(user) && latest.get(user).arguments.getLast().equals(number);
        if (number == 0 || isTaken || random.nextBoolean()) {
            number += random.nextInt(4) == 0 ? 1 + random.nextInt(9) : 1;
        }
        Object text = !appends.isEmpty() && random.nextInt(6) == 0
                ? appends.getLast().arguments.get(1)
                : Character.toString('A' + appends.size() % 26);
        var wish = new Wish(APPEND, List.of(OTHER_KEY, text, user, number));
        appends.add(wish);
        latest.put(user, wish);
        return wish;
    }

    /// Returns the requests that follow the faults. Some stories ask again a second later, to check that the leader is
    /// stable.
    List<Request> last() {
        var last = new ArrayList<>(Requests.toEach(RaftRules.SERVERS, 1, WHO_LEADS));
        var wishes = new ArrayList<Wish>();
        if (stage >= RaftRules.STORE) {
            wishes.addAll(List.of(get(KEY), get(OTHER_KEY), new Wish(PUT, List.of("z", "olive"))));
            wishes.addAll(latest.values());
        }
        if (stage >= RaftRules.SNAPSHOTS && random.nextInt(4) == 0) {
            wishes.add(COMPACTION);
        }
        wishes.forEach(wish -> last.add(wish.request(0, 6, Requests.anyServer(random, RaftRules.SERVERS))));
        if (random.nextInt(stage < RaftRules.STORE ? 2 : 8) == 0) {
            last.add(QUESTION.request(1_000, 7, Requests.anyServer(random, RaftRules.SERVERS)));
        }
        return last;
    }

    private String anyKey() {
        return random.nextInt(5) == 0 ? OTHER_KEY : KEY;
    }

    private static Wish get(String key) {
        return new Wish(GET, List.of(key));
    }
}
