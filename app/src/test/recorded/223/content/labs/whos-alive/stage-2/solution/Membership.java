import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

class Membership {
    private static final int TIMEOUT = 2000; // leaves time for a hiccup, and for news to spread

    private final World world;
    private long beat; // the number of our own latest heartbeat
    private final Map<String, Long> beats = new HashMap<>(); // the highest we know of the others
    private final Map<String, Long> heard = new HashMap<>(); // when it last rose, by our own clock

    Membership(World world) {
        this.world = world;
        for (String other : world.others()) {
            beats.put(other, 0L);
            heard.put(other, world.now());
        }
        world.after(100, "gossip");
    }

    void listMembers(String client) {
        var alive = new ArrayList<>(List.of(world.me()));
        for (String other : world.others()) {
            if (world.now() - heard.get(other) < TIMEOUT) {
                alive.add(other);
            }
        }
        world.reply(client, alive);
    }

    void gossip() {
        var news = new HashMap<>(beats);
        news.put(world.me(), ++beat);
        List<String> others = world.others();
        for (int i = 0; i < 2; i++) {
            world.send(others.get(world.random(others.size())), "merge", news);
        }
        world.after(100, "gossip");
    }

    void merge(String sender, Map<String, Long> theirs) {
        for (String other : world.others()) {
            if (theirs.get(other) > beats.get(other)) { // anything else is an echo
                beats.put(other, theirs.get(other));
                heard.put(other, world.now());
            }
        }
    }
}
