package onsite.systems.distributedcache;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;
import onsite.systems.blocks.redis.CommandException;
import onsite.systems.blocks.redis.Commands;
import onsite.systems.blocks.redis.Glob;
import onsite.systems.blocks.redis.Reply;
import onsite.systems.blocks.redis.ScanOptions;
import onsite.systems.blocks.redis.Scripts;
import onsite.systems.blocks.redis.Store;

/// Commands that need every node, such as `KEYS`. Each node replies at its own moment.
record ClusterWideCommands(Node node, Router router) {
    /// Each command's arity; -2 means two or more words.
    static final Map<String, Integer> COMMANDS = Map.of(
            "DBSIZE", 1,
            "KEYS", 2,
            "SCAN", -2,
            "RANDOMKEY", 1,
            "FLUSHALL", -1,
            "FLUSHDB", -1,
            "SCRIPT", -2);

    String run(List<String> words, boolean resp3) {
        List<String> arguments = words.subList(1, words.size());
        return switch (Commands.name(words)) {
            case "DBSIZE" ->
                router.askAll(
                        "SIZE",
                        List.of(),
                        sizes -> Reply.number(
                                sizes.stream().mapToLong(Reply::number).sum()));
            case "KEYS" -> keys(List.of("0", "" + Store.SLOTS, words.get(1)), Reply::bulks);
            case "SCAN" -> scan(ScanOptions.of(arguments));
            case "RANDOMKEY" -> keys(List.of("0", "" + Store.SLOTS, "*"), all -> any(all, resp3));
            case "SCRIPT" -> script(arguments);
            default -> flush("CLEAR", arguments);
        };
    }

    /// Computes one node's part of the reply.
    ///
    /// @param dropExpired removes the expired keys in a range of slots
    static String answer(
            String question,
            List<String> details,
            Store own,
            Scripts scripts,
            BiConsumer<Integer, Integer> dropExpired) {
        switch (question) {
            case "SIZE" -> {
                dropExpired.accept(0, Store.SLOTS);
                return Reply.number(own.size());
            }
            case "KEYS" -> {
                int from = Integer.parseInt(details.get(0));
                int to = Integer.parseInt(details.get(1));
                dropExpired.accept(from, to);
                Stream<String> keys = details.size() > 3 ? own.keys(from, to, details.get(3)) : own.keys(from, to);
                return Reply.bulks(
                        keys.filter(key -> Glob.matches(details.get(2), key)).toList());
            }
            case "LOAD" -> scripts.remember(details.getFirst());
            case "FORGET" -> scripts.forgetAll();
            default -> throw new CommandException("ERR nodes have no message '" + question + "'");
        }
        return Reply.OK;
    }

    /// @param details the first slot, the one after the last, a pattern, and perhaps a type
    private String keys(List<String> details, Function<List<String>, String> reply) {
        return router.askAll(
                "KEYS",
                details,
                all -> reply.apply(
                        all.stream().flatMap(one -> Reply.values(one).stream()).toList()));
    }

    private static String any(List<String> keys, boolean resp3) {
        return keys.isEmpty()
                ? Reply.none(resp3)
                : Reply.bulk(keys.get(ThreadLocalRandom.current().nextInt(keys.size())));
    }

    /// The cursor is the next slot.
    private String scan(ScanOptions scan) {
        int from = Long.compareUnsigned(scan.cursor(), Store.SLOTS) < 0 ? (int) scan.cursor() : Store.SLOTS;
        int wanted = Math.clamp(scan.count(), 1, Integer.MAX_VALUE);
        int to = Math.min(Store.SLOTS, from + node.slotsWith(wanted));
        var details = new ArrayList<>(List.of("" + from, "" + to, scan.pattern()));
        scan.type().ifPresent(details::add);
        return keys(details, found -> ScanOptions.reply(to % Store.SLOTS, found));
    }

    /// `ASYNC` allows a server to free the memory later. We always do it at once.
    private String flush(String question, List<String> options) {
        if (options.size() > 1 || !options.stream().allMatch(word -> word.matches("(?i)a?sync"))) {
            throw CommandException.syntax();
        }
        return router.askAll(question, List.of(), _ -> Reply.OK);
    }

    private String script(List<String> words) {
        List<String> arguments = words.subList(1, words.size());
        String name = words.getFirst().toLowerCase(Locale.ROOT);
        if (name.equals("load") ? arguments.size() != 1 : name.equals("exists") && arguments.isEmpty()) {
            throw CommandException.wrongNumber("script|" + name);
        }
        return switch (name) {
            case "load" -> {
                String compiled = node.scripts().compile(arguments.getFirst());
                String sha1 = Reply.bulk(Scripts.sha1(arguments.getFirst()));
                yield compiled.equals(Reply.OK) ? router.askAll("LOAD", arguments, _ -> sha1) : compiled;
            }
            case "exists" ->
                Reply.array(arguments.stream()
                        .map(sha1 -> Reply.number(node.scripts().knows(sha1) ? 1 : 0))
                        .toList());
            case "flush" -> flush("FORGET", arguments);
            default -> throw Connection.unknown(words.getFirst(), "SCRIPT", "LOAD, EXISTS and FLUSH");
        };
    }
}
