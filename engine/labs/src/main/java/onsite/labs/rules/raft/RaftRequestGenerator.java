package onsite.labs.rules.raft;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import onsite.labs.world.ClientRequest;
import onsite.labs.world.StoryRandom;

/// Generates the client requests of one Raft story. No two puts have the same value.
final class RaftRequestGenerator {
    static final String WHO_LEADS = "whoLeads";
    static final String PUT = "put";
    static final String GET = "get";
    static final String APPEND = "append";
    static final String COMPACT = "compact";

    /// The key that never gets an append.
    static final String KEY = "x";

    static final RequestTemplate QUESTION = new RequestTemplate(WHO_LEADS, List.of());
    static final RequestTemplate COMPACTION = new RequestTemplate(COMPACT, List.of());

    private static final String OTHER_KEY = "y";
    private static final List<String> USERS = List.of("ann", "ben");

    /// Words that no program writes to its disk for another reason.
    private static final List<String> VALUES = List.of(
            "mango", "lemon", "peach", "grape", "melon", "banana", "cherry", "papaya", "guava", "kiwi", "plum",
            "lychee");

    /// A request without a time, a client or a server.
    record RequestTemplate(String method, List<Object> arguments) {
        ClientRequest request(int at, int client, String server) {
            return ClientRequest.of(at, client, server, method, arguments.toArray());
        }
    }

    private final int stage;
    private final StoryRandom random;
    private final double appendShare;
    private final List<RequestTemplate> appends = new ArrayList<>();
    private final Map<String, RequestTemplate> latest = new TreeMap<>();
    private String written = KEY;
    private int puts;
    private int number;

    RaftRequestGenerator(int stage, StoryRandom random) {
        this.stage = stage;
        this.random = random;
        this.appendShare = stage < RaftRules.APPENDS ? 0 : random.nextInt(3) * 0.45;
    }

    RequestTemplate any() {
        if (stage >= RaftRules.SNAPSHOTS && random.oneIn(6)) {
            return COMPACTION;
        }
        return random.oneIn(3) ? read() : write();
    }

    /// Returns a read, mostly of the key that was written last.
    RequestTemplate read() {
        return stage < RaftRules.STORE ? QUESTION : get(random.oneIn(4) ? anyKey() : written);
    }

    RequestTemplate write() {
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
        return random.nextBoolean() ? appends.getLast() : random.pick(appends);
    }

    RequestTemplate put(String key) {
        int round = puts / VALUES.size();
        String value = VALUES.get(puts++ % VALUES.size()) + (round == 0 ? "" : round + 1);
        written = key;
        return new RequestTemplate(PUT, List.of(key, value));
    }

    /// Unanswered puts to one key would be too many for the linearizability check.
    RequestTemplate putNewKey() {
        return put("k" + puts);
    }

    /// Returns an append that sometimes reuses the previous one's text, or another user's sequence number.
    private RequestTemplate append() {
        String user = random.pick(USERS);
        boolean isTaken =
                latest.containsKey(user) && latest.get(user).arguments.getLast().equals(number);
        if (number == 0 || isTaken || random.nextBoolean()) {
            number += random.oneIn(4) ? 1 + random.nextInt(9) : 1;
        }
        Object text = !appends.isEmpty() && random.oneIn(6)
                ? appends.getLast().arguments.get(1)
                : Character.toString('A' + appends.size() % 26);
        var wish = new RequestTemplate(APPEND, List.of(OTHER_KEY, text, user, number));
        appends.add(wish);
        latest.put(user, wish);
        return wish;
    }

    /// Returns the requests that follow the faults. Some stories ask again a second later, to check that the leader
    /// is stable.
    List<ClientRequest> last() {
        var last = new ArrayList<>(ClientRequest.toEach(RaftRules.SERVERS, 1, WHO_LEADS));
        var wishes = new ArrayList<RequestTemplate>();
        if (stage >= RaftRules.STORE) {
            wishes.addAll(List.of(get(KEY), get(OTHER_KEY), new RequestTemplate(PUT, List.of("z", "olive"))));
            wishes.addAll(latest.values());
        }
        if (stage >= RaftRules.SNAPSHOTS && random.oneIn(4)) {
            wishes.add(COMPACTION);
        }
        wishes.forEach(wish -> last.add(wish.request(0, 6, random.server(RaftRules.SERVERS))));
        if (random.oneIn(stage < RaftRules.STORE ? 2 : 8)) {
            last.add(QUESTION.request(1_000, 7, random.server(RaftRules.SERVERS)));
        }
        return last;
    }

    private String anyKey() {
        return random.oneIn(5) ? OTHER_KEY : KEY;
    }

    static RequestTemplate get(String key) {
        return new RequestTemplate(GET, List.of(key));
    }
}
