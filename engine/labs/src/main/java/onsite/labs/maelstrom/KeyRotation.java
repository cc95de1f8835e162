package onsite.labs.maelstrom;

import java.util.HashMap;
import java.util.Map;
import java.util.Random;

/// The keys in use. Each round has its own keys, and ends after a number of requests, or once a key is full.
final class KeyRotation {
    private final int count;
    private final int writesMax;
    private final int requestsMax;
    private final Random random;
    private final Map<Integer, Integer> writes = new HashMap<>();
    private int round;
    private int requests;

    /// @param requestsMax in each round
    KeyRotation(RunSettings.Keys keys, int requestsMax, Random random) {
        this.count = keys.count();
        this.writesMax = keys.writesMax().orElse(Integer.MAX_VALUE);
        this.requestsMax = requestsMax;
        this.random = random;
    }

    /// Counts a request, whose keys will all belong to one round.
    void startRequest() {
        if (requests == requestsMax || writes.containsValue(writesMax)) {
            round++;
            requests = 0;
            writes.clear();
        }
        requests++;
    }

    int pick() {
        return round * count + random.nextInt(count);
    }

    boolean isFull(int key) {
        return writes.getOrDefault(key, 0) == writesMax;
    }

    /// Counts a write, and returns its number among the key's writes, from 1.
    int write(int key) {
        return writes.merge(key, 1, Integer::sum);
    }
}
