package onsite.systems.blocks.redis;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.SequencedMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The Lua script cache, and the interpreter that runs scripts one at a time. Thread-safe.
public final class Scripts {
    static final String UNKNOWN = Reply.error("NOSCRIPT No matching script. Please use EVAL.");

    /// Evicting is safe: clients resend a script after `NOSCRIPT`.
    private static final int BYTES_MAX = 16 << 20;

    private static final int OVERHEAD_BYTES = 200;
    private static final int SECONDS_MAX = 5;

    private final SequencedMap<String, String> known = new LinkedHashMap<>(16, 0.75f, true);
    private long bytes;

    /// Loaded by the first script, so that other clients don't pay for it.
    private @Nullable Lua lua;

    /// A script's id.
    public static String sha1(String source) {
        try {
            byte[] text = source.getBytes(StandardCharsets.ISO_8859_1);
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-1").digest(text));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    public synchronized void remember(String source) {
        if (known.put(sha1(source), source) == null) {
            bytes += OVERHEAD_BYTES + source.length();
        }
        while (bytes > BYTES_MAX) {
            bytes -= OVERHEAD_BYTES + known.pollFirstEntry().getValue().length();
        }
    }

    public synchronized boolean knows(String sha1) {
        return known.containsKey(sha1.toLowerCase(Locale.ROOT));
    }

    public synchronized void forgetAll() {
        known.clear();
        bytes = 0;
    }

    /// Turns `EVALSHA` into `EVAL` if we know the script, so that it can run on any node. Remembers
    /// the script of an `EVAL`.
    public List<String> withSource(List<String> words) {
        return switch (Commands.name(words)) {
            case "EVAL" -> {
                remember(words.get(1));
                yield words;
            }
            case "EVALSHA" -> lookUp(words);
            default -> words;
        };
    }

    private synchronized List<String> lookUp(List<String> words) {
        String source = known.get(words.get(1).toLowerCase(Locale.ROOT));
        if (source == null) {
            return words;
        }
        var eval = new ArrayList<>(words);
        eval.set(0, "EVAL");
        eval.set(1, source);
        return eval;
    }

    /// Replies with `OK`, or with the script's syntax error.
    public synchronized String compile(String source) {
        return lua().call("compile", List.of(source), _ -> "");
    }

    /// @param words `EVAL script count key … argument …`
    /// @param redis runs the script's commands
    synchronized String run(List<String> words, boolean resp3, Function<List<String>, String> redis) {
        try {
            long keys = RedisNumbers.integer(words.get(2));
            if (keys > words.size() - 3) {
                throw new CommandException("ERR Number of keys can't be greater than number of args");
            }
            if (keys < 0) {
                throw new CommandException("ERR Number of keys can't be negative");
            }
        } catch (CommandException e) {
            return e.reply();
        }
        var arguments = new ArrayList<>(List.of("" + SECONDS_MAX, Reply.none(resp3), sha1(words.get(1))));
        arguments.addAll(words.subList(1, words.size()));
        return lua().call(
                        "eval",
                        arguments,
                        request -> request.getFirst().equals("sha1")
                                ? Reply.bulk(sha1(request.get(1)))
                                : redis.apply(request.subList(1, request.size())));
    }

    private Lua lua() {
        if (lua == null) {
            lua = new Lua();
        }
        return lua;
    }
}
