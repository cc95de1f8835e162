class Membership {
    private final World world;

    Membership(World world) {
        this.world = world;
    }

    /// Somebody asks which servers are up. Call `world.reply(client, names)` with a list.
    void listMembers(String client) {}
}
