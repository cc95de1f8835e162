package onsite.systems.distributedcache.patterns;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import onsite.systems.blocks.redis.CommandException;
import onsite.systems.blocks.redis.Commands;
import onsite.systems.blocks.redis.PipelinedConnection;
import onsite.systems.blocks.redis.Reply;
import onsite.systems.blocks.redis.RespConnection;

/// One check's keys in the running cache. They get a prefix, so a check neither sees nor changes anything else.
///
/// Throws [UncheckedIOException] if the cache fails.
final class NamespacedKeys implements AutoCloseable {
    private static final Set<String> TRANSACTIONS = Set.of("MULTI", "EXEC", "DISCARD", "UNWATCH");

    private final int port;
    private final String prefix = "exercise:" + UUID.randomUUID() + ":";
    private final Set<String> used = new LinkedHashSet<>();

    /// Each client has a connection of its own, because `MULTI` and `WATCH` belong to one.
    private final Map<Object, RespConnection> connections = new HashMap<>();

    private final Deque<RespConnection> idle = new ArrayDeque<>();

    NamespacedKeys(int port) {
        this.port = port;
    }

    /// Sends a client's command, and returns the reply.
    String send(Object client, List<String> command) {
        var words = new ArrayList<>(command);
        try {
            for (int index : keyIndexes(command).toArray()) {
                used.add(command.get(index));
                words.set(index, prefix + command.get(index));
            }
        } catch (CommandException e) {
            return e.reply();
        }
        try {
            RespConnection wire = connections.get(client);
            if (wire == null) {
                wire = idle.isEmpty() ? connect() : idle.pop();
                connections.put(client, wire);
            }
            String reply = wire.ask(words);
            if (reply.equals(PipelinedConnection.BROKEN) || reply.startsWith("-TRYAGAIN")) {
                throw new IOException(reply);
            }
            return reply;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private RespConnection connect() throws IOException {
        return new RespConnection(new Socket(InetAddress.getLoopbackAddress(), port));
    }

    private static IntStream keyIndexes(List<String> words) {
        if (words.isEmpty()) {
            throw new CommandException("ERR cache() needs a command");
        }
        String name = Commands.name(words);
        if (TRANSACTIONS.contains(name)) {
            return IntStream.empty();
        }
        if (name.equals("TIME") || !Commands.names().contains(name)) {
            throw new CommandException("ERR these exercises have no command '" + words.getFirst() + "'");
        }
        Commands.check(words);
        return name.equals("WATCH") ? IntStream.range(1, words.size()) : Commands.keyIndexes(words);
    }

    /// Resets a finished client's connection, and returns it to the pool.
    void hangUp(Object client) {
        if (connections.containsKey(client)) {
            RespConnection wire = connections.remove(client);
            idle.push(wire);
            try {
                wire.ask(List.of("RESET"));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /// Shortens each key's TTL by this much.
    void age(long millis) {
        for (String key : List.copyOf(used)) {
            long left = Reply.number(send(this, List.of("PTTL", key)));
            if (left >= 0) {
                send(this, List.of("PEXPIRE", key, String.valueOf(left - millis)));
            }
        }
    }

    List<String> existing() {
        return List.copyOf(used).stream()
                .filter(key -> Reply.number(send(this, List.of("EXISTS", key))) == 1)
                .toList();
    }

    void delete(String key) {
        send(this, List.of("DEL", key));
    }

    void deleteAll() {
        List.copyOf(used).forEach(this::delete);
        used.clear();
    }

    @Override
    public void close() {
        try {
            deleteAll();
        } finally {
            idle.addAll(connections.values());
            for (RespConnection wire : idle) {
                try {
                    wire.close();
                } catch (IOException e) {
                    // The connection is being discarded anyway.
                }
            }
        }
    }
}
