package onsite.systems.blocks.redis;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Commands on hashes: small maps under one key, such as the fields of a user.
final class HashCommands {
    static final class Hash implements CollectionValue {
        /// The approximate JVM overhead per field.
        private static final int OVERHEAD_BYTES = 130;

        private final Map<String, String> fields = new LinkedHashMap<>();
        private long bytes;

        /// Returns whether the field is new.
        private boolean put(String name, String value) {
            String before = fields.put(name, value);
            bytes += value.length();
            bytes += before == null ? OVERHEAD_BYTES + name.length() : -before.length();
            return before == null;
        }

        private boolean remove(String name) {
            String before = fields.remove(name);
            bytes -= before == null ? 0 : OVERHEAD_BYTES + name.length() + before.length();
            return before != null;
        }

        private Stream<List<String>> pairs() {
            return fields.entrySet().stream().map(each -> List.of(each.getKey(), each.getValue()));
        }

        @Override
        public String type() {
            return "hash";
        }

        @Override
        public int size() {
            return fields.size();
        }

        @Override
        public long bytes() {
            return bytes;
        }

        @Override
        public Stream<String> recreate(String key) {
            return Stream.concat(Stream.of("HSET", key), pairs().flatMap(List::stream));
        }
    }

    private HashCommands() {}

    private static Hash hash(CommandCall call) {
        return call.container(Hash.class, Hash::new);
    }

    static Map<String, String> fields(CommandCall call) {
        return hash(call).fields;
    }

    /// Returns how many fields are new.
    static long set(CommandCall call) {
        if (call.words().size() % 2 != 0) {
            throw CommandException.wrongNumber(call.name());
        }
        Hash hash = hash(call);
        int added = 0;
        for (int i = 2; i < call.words().size(); i += 2) {
            added += hash.put(call.word(i), call.word(i + 1)) ? 1 : 0;
        }
        call.keep(hash);
        return added;
    }

    static String setAll(CommandCall call) {
        set(call);
        return Reply.OK;
    }

    static String setIfAbsent(CommandCall call) {
        return Reply.number(fields(call).containsKey(call.word(2)) ? 0 : set(call));
    }

    static String getSome(CommandCall call) {
        Map<String, String> fields = fields(call);
        return Reply.array(
                call.from(2).stream().map(name -> call.bulk(fields.get(name))).toList());
    }

    static String getAll(CommandCall call) {
        Stream<String> words = hash(call).pairs().flatMap(List::stream);
        return Reply.map(call.resp3(), words.map(Reply::bulk).toArray(String[]::new));
    }

    static String scan(CommandCall call) {
        return ScanOptions.whole(call, hash(call).pairs());
    }

    static String remove(CommandCall call) {
        Hash hash = hash(call);
        return call.keep(hash, call.from(2).stream().filter(hash::remove).count());
    }

    static String add(CommandCall call) {
        long amount = call.integer(3);
        Hash hash = hash(call);
        long before = RedisNumbers.whole(hash.fields.getOrDefault(call.word(2), "0"))
                .orElseThrow(() -> new CommandException("ERR hash value is not an integer"));
        long sum = RedisNumbers.sum(before, amount);
        hash.put(call.word(2), String.valueOf(sum));
        call.keep(hash);
        return Reply.number(sum);
    }
}
