package onsite.systems.blocks.redis;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// Runs commands and scripts at one timestamp, and records their changes.
///
/// The time is an argument. A replica replays the changes with the same timestamp, so a key that had expired here has
/// expired there, too.
public final class Transaction {
    private static final Set<String> NOT_IN_SCRIPTS = Set.of("EVAL", "EVALSHA", "WATCH");

    private final Store store;
    private final Scripts scripts;
    private final long now;
    private final List<List<String>> changes = new ArrayList<>();

    /// @param now in milliseconds since 1970
    public Transaction(Store store, Scripts scripts, long now) {
        this.store = store;
        this.scripts = scripts;
        this.now = now;
    }

    /// Runs a command that passed [Commands#check], and returns the reply.
    ///
    /// @param resp3 whether the client said `HELLO 3`
    public String run(List<String> words, boolean resp3) {
        if (Commands.name(words).equals("EVAL")) {
            Set<String> keys = Set.copyOf(Commands.keys(words));
            return scripts.run(words, resp3, command -> runForScript(command, keys));
        }
        var call = new CommandCall(store, words, now, resp3);
        String reply = Commands.run(call);
        if (!call.changed().isEmpty() && Commands.keys(words).size() == 1) {
            changes.add(words);
        } else {
            for (String key : call.changed()) { // whoever has this key may not have the others
                List<List<String>> commands = store.recreate(key);
                changes.addAll(commands.isEmpty() ? List.of(List.of("DEL", key)) : commands);
            }
        }
        return reply;
    }

    /// The keys in `KEYS` decide where a script runs. Any other key may be on another node.
    private String runForScript(List<String> words, Set<String> declared) {
        String name = Commands.name(words);
        if (NOT_IN_SCRIPTS.contains(name) || !Commands.names().contains(name)) {
            return Reply.error("ERR a script can't call '" + words.getFirst() + "' in this cache");
        }
        try {
            Commands.check(words);
        } catch (CommandException e) {
            return Reply.error("ERR Wrong number of args calling Redis command from script");
        }
        for (String key : Commands.keys(words)) {
            if (!declared.contains(key)) {
                return Reply.error("ERR the script uses the key '" + key + "', so pass it in KEYS");
            }
        }
        return run(words, false);
    }

    /// The commands that replicate this transaction to another store. Each has one key, its second word. Scripts
    /// are replicated by their effects.
    public List<List<String>> changes() {
        return changes;
    }
}
