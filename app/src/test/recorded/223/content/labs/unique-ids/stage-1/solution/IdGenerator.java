class IdGenerator {
    private final World world;
    private final int starts;
    private long count;

    IdGenerator(World world) {
        this.world = world;
        // One character for each start, so no two lives of this server have the same number.
        world.disk().append("starts", "+");
        world.disk().sync();
        starts = world.disk().read("starts").length();
    }

    void newId(String client) {
        count++;
        world.reply(client, world.me() + "-" + starts + "-" + count);
    }
}
