/// An ID has 41 bits for the time, 10 for a counter, and 2 for the server.
class IdGenerator {
    private static final long PER_MILLISECOND = 1024;
    private static final long RESERVE = 500 * PER_MILLISECOND; // half a second

    private final World world;
    private final int server;
    private long limit;
    private long last; // time and counter as one number

    IdGenerator(World world) {
        this.world = world;
        server = Integer.parseInt(world.me().substring(1));
        // We may have used every number up to the limit before a crash.
        limit = world.disk().read("limits").lines().mapToLong(Long::parseLong).max().orElse(0);
        last = limit;
    }

    void newId(String client) {
        // While the clock is behind, we count on. A full counter carries over into the time.
        last = Math.max(last + 1, world.now() * PER_MILLISECOND);
        if (last > limit) {
            limit = last + RESERVE;
            world.disk().append("limits", limit + "\n");
            world.disk().sync();
        }
        world.reply(client, last * 4 + server);
    }
}
