package onsite.systems.blocks.redis;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import onsite.systems.blocks.redis.SortedSetRanges.By;

/// The commands that work on keys, which transactions and scripts may use. To add one, add a line
/// here, and its name to `distributedcache/redis.md`.
public final class Commands {
    /// Which arguments are keys.
    private enum KeysAt {
        NONE,
        FIRST,
        FIRST_TWO,
        ALL,
        EVERY_OTHER,
        /// The third word is the number of keys that follow.
        COUNTED
    }

    /// @param words the arity, including the name; -3 means three or more
    private record Command(int words, KeysAt keys, boolean writes, Function<CommandCall, String> body) {}

    private static final Map<String, Command> ALL = new HashMap<>();

    static {
        read("PING", -1, KeysAt.NONE, Commands::ping);
        read("ECHO", 2, KeysAt.NONE, call -> Reply.bulk(call.word(1)));
        read("TIME", 1, KeysAt.NONE, Commands::time);
        read("WATCH", -2, call -> Reply.bulk(call.store().version(call.key(), call.now())));
        for (String name : List.of("EVAL", "EVALSHA")) { // Transaction runs the scripts we know
            write(name, -3, KeysAt.COUNTED, _ -> Scripts.UNKNOWN);
        }

        read("EXISTS", -2, KeysAt.ALL, KeyCommands::count);
        read("TOUCH", -2, KeysAt.ALL, KeyCommands::count);
        read("TYPE", 2, call -> "+" + KeyCommands.typeOf(call.value()) + "\r\n");
        read("TTL", 2, call -> KeyCommands.expiry(call, 1_000, call.now()));
        read("PTTL", 2, call -> KeyCommands.expiry(call, 1, call.now()));
        read("EXPIRETIME", 2, call -> KeyCommands.expiry(call, 1_000, 0));
        read("PEXPIRETIME", 2, call -> KeyCommands.expiry(call, 1, 0));
        write("DEL", -2, KeysAt.ALL, KeyCommands::delete);
        write("UNLINK", -2, KeysAt.ALL, KeyCommands::delete);
        write("EXPIRE", -3, call -> KeyCommands.expire(call, 1_000, call.now()));
        write("PEXPIRE", -3, call -> KeyCommands.expire(call, 1, call.now()));
        write("EXPIREAT", -3, call -> KeyCommands.expire(call, 1_000, 0));
        write("PEXPIREAT", -3, call -> KeyCommands.expire(call, 1, 0));
        write("PERSIST", 2, KeyCommands::persist);
        write("RENAME", 3, KeysAt.FIRST_TWO, call -> KeyCommands.rename(call, true));
        write("RENAMENX", 3, KeysAt.FIRST_TWO, call -> KeyCommands.rename(call, false));
        write("COPY", -3, KeysAt.FIRST_TWO, KeyCommands::copy);

        read("GET", 2, call -> call.bulk(call.text()));
        read("MGET", -2, KeysAt.ALL, StringCommands::getAll);
        read("STRLEN", 2, call -> Reply.number(StringCommands.textOrEmpty(call).length()));
        read("GETRANGE", 4, StringCommands::part);
        read("SUBSTR", 4, StringCommands::part);
        write("SET", -3, StringCommands::set);
        write("SETNX", 3, call -> StringCommands.setAll(call, true));
        write("SETEX", 4, call -> StringCommands.setFor(call, 1_000));
        write("PSETEX", 4, call -> StringCommands.setFor(call, 1));
        write("MSET", -3, KeysAt.EVERY_OTHER, call -> StringCommands.setAll(call, false));
        write("MSETNX", -3, KeysAt.EVERY_OTHER, call -> StringCommands.setAll(call, true));
        write("GETSET", 3, StringCommands::getAndSet);
        write("GETDEL", 2, StringCommands::getAndDelete);
        write("GETEX", -2, StringCommands::getAndExpire);
        write("APPEND", 3, StringCommands::append);
        write("SETRANGE", 4, StringCommands::overwrite);
        write("INCR", 2, call -> StringCommands.add(call, 1));
        write("DECR", 2, call -> StringCommands.add(call, -1));
        write("INCRBY", 3, call -> StringCommands.add(call, call.integer(2)));
        write("DECRBY", 3, StringCommands::subtract);
        write("INCRBYFLOAT", 3, StringCommands::addDecimal);

        read("HGET", 3, call -> call.bulk(HashCommands.fields(call).get(call.word(2))));
        read("HMGET", -3, HashCommands::getSome);
        read("HGETALL", 2, HashCommands::getAll);
        read("HEXISTS", 3, call -> CommandCall.yesOrNo(HashCommands.fields(call).containsKey(call.word(2))));
        read("HLEN", 2, call -> Reply.number(HashCommands.fields(call).size()));
        read("HKEYS", 2, call -> Reply.bulks(HashCommands.fields(call).keySet()));
        read("HVALS", 2, call -> Reply.bulks(HashCommands.fields(call).values()));
        read("HSCAN", -3, HashCommands::scan);
        write("HSET", -4, call -> Reply.number(HashCommands.set(call)));
        write("HMSET", -4, HashCommands::setAll);
        write("HSETNX", 4, HashCommands::setIfAbsent);
        write("HDEL", -3, HashCommands::remove);
        write("HINCRBY", 4, HashCommands::add);

        read("LLEN", 2, call -> Reply.number(ListCommands.items(call).size()));
        read("LRANGE", 4, ListCommands::range);
        read("LINDEX", 3, ListCommands::get);
        write("LPUSH", -3, call -> ListCommands.push(call, true));
        write("RPUSH", -3, call -> ListCommands.push(call, false));
        write("LPOP", -2, call -> ListCommands.pop(call, true));
        write("RPOP", -2, call -> ListCommands.pop(call, false));
        write("LTRIM", 4, ListCommands::trim);
        write("LREM", 4, ListCommands::remove);
        write("LMOVE", 5, KeysAt.FIRST_TWO, call -> ListCommands.move(call, call.option(3), call.option(4)));
        write("RPOPLPUSH", 3, KeysAt.FIRST_TWO, call -> ListCommands.move(call, "RIGHT", "LEFT"));

        read("SCARD", 2, call -> Reply.number(SetCommands.names(call).size()));
        read("SISMEMBER", 3, call -> CommandCall.yesOrNo(SetCommands.names(call).contains(call.word(2))));
        read("SMEMBERS", 2, call -> SetCommands.combine(call, Set::addAll));
        read("SUNION", -2, KeysAt.ALL, call -> SetCommands.combine(call, Set::addAll));
        read("SINTER", -2, KeysAt.ALL, call -> SetCommands.combine(call, Set::retainAll));
        read("SDIFF", -2, KeysAt.ALL, call -> SetCommands.combine(call, Set::removeAll));
        read("SSCAN", -3, SetCommands::scan);
        write("SADD", -3, SetCommands::add);
        write("SREM", -3, SetCommands::remove);

        read(
                "ZSCORE",
                3,
                call -> SortedSetCommands.score(
                        call, SortedSetCommands.set(call).find(call.word(2))));
        read("ZMSCORE", -3, SortedSetCommands::scores);
        read("ZCARD", 2, call -> Reply.number(SortedSetCommands.set(call).size()));
        read(
                "ZCOUNT",
                4,
                call -> Reply.number(SortedSetRanges.between(call, By.SCORE).count()));
        read(
                "ZLEXCOUNT",
                4,
                call -> Reply.number(SortedSetRanges.between(call, By.NAME).count()));
        read("ZRANK", 3, call -> SortedSetCommands.rank(call, false));
        read("ZREVRANK", 3, call -> SortedSetCommands.rank(call, true));
        read("ZRANGE", -4, call -> SortedSetRanges.range(call, By.RANK, false));
        read("ZREVRANGE", -4, call -> SortedSetRanges.range(call, By.RANK, true));
        read("ZRANGEBYSCORE", -4, call -> SortedSetRanges.range(call, By.SCORE, false));
        read("ZREVRANGEBYSCORE", -4, call -> SortedSetRanges.range(call, By.SCORE, true));
        read("ZRANGEBYLEX", -4, call -> SortedSetRanges.range(call, By.NAME, false));
        read("ZREVRANGEBYLEX", -4, call -> SortedSetRanges.range(call, By.NAME, true));
        read("ZSCAN", -3, SortedSetCommands::scan);
        write("ZADD", -4, call -> SortedSetCommands.add(call));
        write("ZINCRBY", 4, call -> SortedSetCommands.add(call, "INCR"));
        write("ZREM", -3, call -> SortedSetCommands.remove(call, call.from(2)));
        write("ZREMRANGEBYRANK", 4, call -> SortedSetCommands.removeRange(call, By.RANK));
        write("ZREMRANGEBYSCORE", 4, call -> SortedSetCommands.removeRange(call, By.SCORE));
        write("ZREMRANGEBYLEX", 4, call -> SortedSetCommands.removeRange(call, By.NAME));
        write("ZPOPMIN", -2, call -> SortedSetCommands.pop(call, false));
        write("ZPOPMAX", -2, call -> SortedSetCommands.pop(call, true));
    }

    private Commands() {}

    private static void read(String name, int words, Function<CommandCall, String> body) {
        read(name, words, KeysAt.FIRST, body);
    }

    private static void read(String name, int words, KeysAt keys, Function<CommandCall, String> body) {
        ALL.put(name, new Command(words, keys, false, body));
    }

    private static void write(String name, int words, Function<CommandCall, String> body) {
        write(name, words, KeysAt.FIRST, body);
    }

    private static void write(String name, int words, KeysAt keys, Function<CommandCall, String> body) {
        ALL.put(name, new Command(words, keys, true, body));
    }

    private static String ping(CommandCall call) {
        return switch (call.words().size()) {
            case 1 -> "+PONG\r\n";
            case 2 -> Reply.bulk(call.word(1));
            default -> throw CommandException.wrongNumber("ping");
        };
    }

    private static String time(CommandCall call) {
        return Reply.bulks(List.of("" + call.now() / 1_000, "" + call.now() % 1_000 * 1_000));
    }

    public static Set<String> names() {
        return Collections.unmodifiableSet(ALL.keySet());
    }

    /// Names aren't case-sensitive.
    public static String name(List<String> words) {
        return words.getFirst().toUpperCase(Locale.ROOT);
    }

    /// @throws CommandException if the command isn't one of these, or has the wrong number of words
    public static void check(List<String> words) {
        Command command = ALL.get(name(words));
        if (command == null) {
            var arguments = new StringBuilder();
            for (int i = 1; i < words.size() && arguments.length() < 128; i++) {
                arguments.append("'%s' ".formatted(start(words.get(i), 128 - arguments.length())));
            }
            throw new CommandException("ERR unknown command '%s', with args beginning with: %s"
                    .formatted(start(words.getFirst(), 128), arguments));
        }
        checkCount(words, command.words);
    }

    /// @param expected the arity, including the name; -3 means three or more
    public static void checkCount(List<String> words, int expected) {
        if (expected < 0 ? words.size() < -expected : words.size() != expected) {
            throw CommandException.wrongNumber(words.getFirst().toLowerCase(Locale.ROOT));
        }
    }

    private static String start(String text, int length) {
        return text.substring(0, Math.min(length, text.length()));
    }

    private static Command command(List<String> words) {
        return Objects.requireNonNull(ALL.get(name(words)));
    }

    /// Whether a command that passed the [#check] may change its keys.
    public static boolean writes(List<String> words) {
        return command(words).writes;
    }

    /// Which words of a command that passed the [#check] are keys.
    public static IntStream keyIndexes(List<String> words) {
        return switch (command(words).keys) {
            case NONE -> IntStream.empty();
            case FIRST -> IntStream.of(1);
            case FIRST_TWO -> IntStream.of(1, 2);
            case ALL -> IntStream.range(1, words.size());
            case EVERY_OTHER -> IntStream.iterate(1, i -> i < words.size(), i -> i + 2);
            case COUNTED -> {
                int count = Math.clamp(RedisNumbers.whole(words.get(2)).orElse(0), 0, words.size() - 3);
                yield IntStream.range(3, 3 + count);
            }
        };
    }

    public static List<String> keys(List<String> words) {
        return keyIndexes(words).mapToObj(words::get).toList();
    }

    static String run(CommandCall call) {
        try {
            return command(call.words()).body.apply(call);
        } catch (CommandException e) {
            return e.reply();
        }
    }
}
