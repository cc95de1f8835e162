class IdGenerator {
    private final World world;

    /// Runs when the server starts, and again after each crash.
    IdGenerator(World world) {
        this.world = world;
    }

    /// Somebody needs an ID. Call `world.reply(client, id)`.
    void newId(String client) {}
}
