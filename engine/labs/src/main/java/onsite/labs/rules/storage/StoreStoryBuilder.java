package onsite.labs.rules.storage;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import onsite.labs.rules.toolkit.WorkloadAndFaultBuilder;
import onsite.labs.world.ClientRequest;
import onsite.labs.world.Fault;
import onsite.labs.world.Story;
import onsite.labs.world.StoryRandom;

/// Builds a story (test scenario) for a storage lab.
final class StoreStoryBuilder {
    /// Milliseconds after a write: enough for three syncs, so that most requests begin on time.
    static final int AFTER_A_WRITE = 40;

    private static final int AFTER_A_READ = 4;

    /// Values that solutions commonly use as tombstones.
    private static final List<String> SPECIAL = List.of("-", "0", "null", "deleted", "remove");

    private final StoryRandom random;
    private final WorkloadAndFaultBuilder story = new WorkloadAndFaultBuilder();
    private final List<ClientRequest> last = new ArrayList<>();

    /// All keys that were ever put, in the order of their first `put`.
    private final List<String> keys = new ArrayList<>();

    private final NavigableSet<String> sorted = new TreeSet<>();
    private final Map<String, String> values = new HashMap<>();
    private boolean rested;
    private int now = 20;
    private int client = 1;
    private int pause = -1;

    StoreStoryBuilder(StoryRandom random) {
        this.random = random;
    }

    int now() {
        return now;
    }

    List<String> keys() {
        return List.copyOf(keys);
    }

    /// Sets the client of the next request, and the delay after it.
    void next(int otherClient, int milliseconds) {
        client = otherClient;
        pause = milliseconds;
    }

    void ask(String method, Object... arguments) {
        ClientRequest request = ClientRequest.of(rested ? 0 : now, client, StoreRules.SERVER, method, arguments);
        if (rested) {
            last.add(request);
        } else {
            story.add(request);
        }
        now += pause >= 0 ? pause : StoreRules.writes(request) ? AFTER_A_WRITE : AFTER_A_READ;
        client = 1;
        pause = -1;
    }

    /// Most values begin with the number of their request, so that people can tell them apart.
    void put(String key, int lengthMin, int lengthMax) {
        var value = new StringBuilder().append(story.requests().size() + 1).append('-');
        int length = random.nextInt(lengthMin, lengthMax + 1);
        while (value.length() < length) {
            value.append(random.nextInt(10));
        }
        value.setLength(Math.min(value.length(), lengthMax));
        String text = switch (random.nextInt(50)) {
            case 0 -> random.pick(SPECIAL);
            case 1, 2 -> values.getOrDefault(key, value.toString());
            default -> value.toString();
        };
        values.put(key, text);
        if (sorted.add(key)) {
            keys.add(key);
        }
        ask("put", key, text);
    }

    /// Picks a key that was put, if there is one.
    String anyKey() {
        return keys.isEmpty() ? "k0" : random.pick(keys);
    }

    /// Adds a get, mostly of a key that was put, and sometimes of one that sorts right next to it.
    void getAny() {
        ask("get", random.oneIn(6) ? beside(anyKey()) : anyKey());
    }

    private String beside(String key) {
        return key.length() > 1 ? key.substring(0, key.length() - 1) : key + "0";
    }

    /// Adds a scan over up to `count` keys that were put. Most ranges begin and end at a key.
    void scan(int count) {
        String start = random.oneIn(6) ? beside(anyKey()) : anyKey();
        String end = sorted.tailSet(start, true).stream()
                .skip(1 + random.nextInt(count))
                .findFirst()
                .orElse("zzz");
        ask("scan", start, end);
    }

    void scanAll() {
        ask("scan", "-", "zzz");
    }

    void restart() {
        next(1, 0);
        ask(ClientRequest.RESTART);
    }

    void add(Fault.Kind kind, int at, int until, int amount) {
        story.fault(kind, at, until, amount, StoreRules.SERVER);
    }

    /// Adds an idle period; the requests that follow become the story's last ones.
    void rest() {
        rested = true;
    }

    Story story() {
        return story.build(1, random.storySeed(), last);
    }
}
