package onsite.systems.distributedcache;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import onsite.systems.blocks.redis.CommandException;
import onsite.systems.blocks.redis.Commands;
import onsite.systems.blocks.redis.Reply;
import onsite.systems.blocks.redis.RespConnection;

/// One client's transaction: the keys that it watches, and the commands since `MULTI`.
final class MultiTransaction {
    private final Router router;
    private final Map<String, String> watched = new HashMap<>();
    private final List<List<String>> queued = new ArrayList<>();
    private long queuedBytes;
    private boolean open;
    private boolean spoiled;

    MultiTransaction(Router router) {
        this.router = router;
    }

    boolean isOpen() {
        return open;
    }

    String begin() {
        if (open) {
            return Reply.error("ERR MULTI calls can not be nested");
        }
        open = true;
        return Reply.OK;
    }

    String watch(List<String> keys) {
        if (open) {
            return Reply.error("ERR WATCH inside MULTI is not allowed");
        }
        for (String key : keys) {
            String version = router.run(Request.of(List.of("WATCH", key), false));
            boolean failed = version.startsWith("-");
            watched.putIfAbsent(key, failed ? "unknown" : Reply.value(version));
            if (failed) {
                return version;
            }
        }
        return Reply.OK;
    }

    String unwatch() {
        watched.clear();
        return Reply.OK;
    }

    String add(List<String> words) {
        queuedBytes += words.stream().mapToLong(String::length).sum();
        if (queuedBytes > RespConnection.COMMAND_BYTES_MAX) {
            throw new CommandException("ERR this cache accepts at most 16 MB in one transaction");
        }
        queued.add(words);
        return "+QUEUED\r\n";
    }

    /// Marks an open transaction as aborted, because one of its commands was rejected.
    void spoil() {
        spoiled = open;
    }

    String discard() {
        if (!open) {
            return Reply.error("ERR DISCARD without MULTI");
        }
        reset();
        return Reply.OK;
    }

    void reset() {
        watched.clear();
        queued.clear();
        queuedBytes = 0;
        open = false;
        spoiled = false;
    }

    /// @param others runs the commands that have nothing to do with keys, such as `INFO`
    String execute(boolean resp3, Function<List<String>, String> others) {
        if (!open) {
            return Reply.error("ERR EXEC without MULTI");
        }
        List<List<String>> all = List.copyOf(queued);
        List<List<String>> onKeys =
                all.stream().filter(MultiTransaction::isOnKeys).toList();
        String reply = spoiled
                ? Reply.error("EXECABORT Transaction discarded because of previous errors.")
                : router.run(new Request(onKeys, watched, true, resp3));
        reset();
        if (reply.startsWith("-") || reply.equals(Reply.noArray(resp3))) {
            return reply;
        }
        Iterator<String> replies = Reply.elements(reply).iterator();
        return Reply.array(all.stream()
                .map(words -> isOnKeys(words) ? replies.next() : others.apply(words))
                .toList());
    }

    private static boolean isOnKeys(List<String> words) {
        return Commands.names().contains(Commands.name(words));
    }
}
