import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

class Membership {
    private static final int TIMEOUT = 2000; // well above a hiccup, and well below the four seconds

    private final World world;
    private final Map<String, Long> heard = new HashMap<>(); // when, by our own clock

    Membership(World world) {
        this.world = world;
        world.others().forEach(other -> heard.put(other, world.now()));
        beat();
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

    void beat() {
        world.others().forEach(other -> world.send(other, "heartbeat"));
        world.after(200, "beat");
    }

    void heartbeat(String sender) {
        heard.put(sender, world.now());
    }
}
