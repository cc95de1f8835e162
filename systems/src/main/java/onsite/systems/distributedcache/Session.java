package onsite.systems.distributedcache;

import java.io.IOException;
import java.net.Socket;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import onsite.systems.blocks.redis.CommandException;
import onsite.systems.blocks.redis.Commands;
import onsite.systems.blocks.redis.Reply;
import onsite.systems.blocks.redis.RespConnection;

/// Serves one connection, from a client or another node: reads a command, runs it, and replies, until the other side
/// disconnects.
final class Session implements Runnable {
    /// The arity of the commands that we accept besides [Commands]; -2 means two or more words.
    static final Map<String, Integer> OTHER_COMMANDS = otherCommands();

    private static final Set<String> NEVER_QUEUED = Set.of("MULTI", "EXEC", "DISCARD", "WATCH", "RESET", "QUIT");

    private static final Set<String> HTTP_METHODS = Set.of("GET", "HEAD", "POST", "OPTIONS");

    /// Larger batches could fill the buffers between two nodes in both directions. Then each would
    /// wait for the other one to read.
    private static final int BATCH_LENGTH_MAX = 32 << 10;

    /// The approximate overhead per command in a batch.
    private static final int COMMAND_LENGTH = 100;

    private final Socket socket;
    private final Node node;
    private final ScheduledExecutorService timer;
    private final Router router;
    private final Connection connection;
    private final MultiTransaction multi;
    private final List<Supplier<String>> started = new ArrayList<>();
    private long startedLength;
    private boolean leaving;

    /// The node at the other end, if this is its replication connection.
    private Optional<Integer> member = Optional.empty();

    Session(Socket socket, Node node, ScheduledExecutorService timer) {
        this.timer = timer;
        this.socket = socket;
        this.node = node;
        router = new Router(node);
        connection = new Connection(node);
        multi = new MultiTransaction(router);
    }

    private static Map<String, Integer> otherCommands() {
        var all = new HashMap<>(Connection.COMMANDS);
        all.putAll(ClusterWideCommands.COMMANDS);
        all.putAll(Map.of("MULTI", 1, "EXEC", 1, "DISCARD", 1, "WATCH", -2, "UNWATCH", 1));
        all.putAll(Map.of("RESET", 1, "QUIT", -1));
        return Map.copyOf(all);
    }

    @Override
    public void run() {
        try (router;
                var wire = new RespConnection(socket)) {
            var relief = timer.scheduleWithFixedDelay(wire::relieve, 100, 100, TimeUnit.MILLISECONDS);
            try {
                serve(wire);
            } finally {
                relief.cancel(false);
            }
        } catch (IOException | InterruptedException e) {
            // The other side has disconnected.
        } finally {
            member.ifPresent(node::left);
        }
    }

    private void serve(RespConnection wire) throws IOException, InterruptedException {
        while (!leaving) {
            readAndStart(wire);
            if (leaving || !wire.hasMore()) {
                finish(wire);
                wire.flush();
            }
        }
    }

    private void readAndStart(RespConnection wire) throws IOException, InterruptedException {
        try {
            List<String> words = wire.readCommand("NODE"::equals);
            if (isHttp(words)) {
                leaving = true; // or a web page could send commands in the body of a request
                started.add(this::greetBrowser);
            } else if (!words.isEmpty()) {
                started.add(start(words, wire));
                if (started.getLast() instanceof Node.Ready(String reply)) {
                    startedLength += reply.length(); // or a batch of large values fills the memory
                }
            }
        } catch (RespConnection.BadRequest e) {
            leaving = e.fatal();
            refuse(Reply.error(String.valueOf(e.getMessage())));
        } catch (CommandException e) {
            refuse(e.reply());
        }
    }

    private static boolean isHttp(List<String> words) {
        return words.size() == 3 && words.get(2).startsWith("HTTP/1.") && HTTP_METHODS.contains(words.getFirst());
    }

    private String greetBrowser() {
        return "HTTP/1.1 200 OK\r\nContent-Type: text/plain\r\nConnection: close\r\n\r\n"
                + "This is a cache node that speaks the Redis protocol.\n"
                + "Try: redis-cli -p %s incr visits\n".formatted(socket.getLocalPort());
    }

    private void refuse(String reply) {
        multi.spoil();
        started.add(() -> reply);
    }

    /// Replies to everything that has been started.
    private void finish(RespConnection wire) throws IOException {
        router.flush();
        for (Supplier<String> reply : started) {
            wire.write(reply.get());
        }
        started.clear();
        startedLength = 0;
        router.next();
    }

    private Supplier<String> start(List<String> given, RespConnection wire) throws IOException, InterruptedException {
        boolean fromNode = given.getFirst().equals("NODE");
        List<String> words = fromNode ? given : checked(given);
        long length = length(words);
        if (startedLength + length > BATCH_LENGTH_MAX) {
            finish(wire);
        }
        startedLength += length;
        if (fromNode) {
            return startForNode(words);
        }
        String name = Commands.name(words);
        if (multi.isOpen() && !NEVER_QUEUED.contains(name)) {
            if (ClusterWideCommands.COMMANDS.containsKey(name)) {
                throw new CommandException("ERR " + name + " needs every node, so it can't be in a transaction");
            }
            String queued = multi.add(words);
            return () -> queued;
        }
        if (!OTHER_COMMANDS.containsKey(name)) {
            Optional<Supplier<String>> early = router.start(Request.of(words, connection.resp3()));
            if (early.isPresent()) {
                return early.get();
            }
        }
        finish(wire); // the rest has to wait for the commands before it
        String reply = answer(words);
        return new Node.Ready(reply);
    }

    private static long length(List<String> words) {
        return COMMAND_LENGTH + words.stream().mapToLong(String::length).sum();
    }

    /// @throws CommandException if no node could run it
    private List<String> checked(List<String> words) {
        Integer count = OTHER_COMMANDS.get(Commands.name(words));
        if (count != null) {
            Commands.checkCount(words, count);
            return words;
        }
        Commands.check(words);
        if (Commands.writes(words) && length(words) + COMMAND_LENGTH > node.bytesMax()) {
            // It would evict every other key, and then its own.
            throw new CommandException("OOM this command is larger than a node's 'maxmemory'");
        }
        return node.scripts().withSource(words);
    }

    private String answer(List<String> words) {
        String name = Commands.name(words);
        boolean resp3 = connection.resp3();
        try {
            return switch (name) {
                case "MULTI" -> multi.begin();
                case "EXEC" -> multi.execute(resp3, this::answer);
                case "DISCARD" -> multi.discard();
                case "WATCH" -> multi.watch(words.subList(1, words.size()));
                case "UNWATCH" -> multi.unwatch();
                case "RESET" -> {
                    multi.reset();
                    connection.reset();
                    yield "+RESET\r\n";
                }
                case "QUIT" -> {
                    leaving = true;
                    yield Reply.OK;
                }
                case String _ when Connection.COMMANDS.containsKey(name) -> connection.run(words);
                case String _
                when ClusterWideCommands.COMMANDS.containsKey(name) ->
                    new ClusterWideCommands(node, router).run(words, resp3);
                default -> router.run(Request.of(words, resp3));
            };
        } catch (CommandException e) {
            return e.reply();
        }
    }

    private Supplier<String> startForNode(List<String> message) throws IOException, InterruptedException {
        Commands.checkCount(message, -3);
        String name = message.get(1);
        if (!name.equals("JOIN") && !name.equals("MEMBER")) {
            return router.receive(message);
        }
        member = Optional.of(Integer.valueOf(message.get(2)));
        String reply = name.equals("JOIN") ? node.admit(member.get()) : Reply.OK;
        return new Node.Ready(reply);
    }
}
