package onsite.systems.blocks.redis;

import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/// Commands on sets.
final class SetCommands {
    static final class Members implements CollectionValue {
        /// The approximate JVM overhead per member.
        private static final int OVERHEAD_BYTES = 90;

        private final Set<String> names = new LinkedHashSet<>();
        private long bytes;

        private boolean add(String name) {
            boolean added = names.add(name);
            bytes += added ? OVERHEAD_BYTES + name.length() : 0;
            return added;
        }

        private boolean remove(String name) {
            boolean removed = names.remove(name);
            bytes -= removed ? OVERHEAD_BYTES + name.length() : 0;
            return removed;
        }

        @Override
        public String type() {
            return "set";
        }

        @Override
        public int size() {
            return names.size();
        }

        @Override
        public long bytes() {
            return bytes;
        }

        @Override
        public Stream<String> recreate(String key) {
            return Stream.concat(Stream.of("SADD", key), names.stream());
        }
    }

    private SetCommands() {}

    private static Members members(CommandCall call) {
        return call.container(Members.class, Members::new);
    }

    static Set<String> names(CommandCall call) {
        return members(call).names;
    }

    static String add(CommandCall call) {
        Members set = members(call);
        return call.keep(set, call.from(2).stream().filter(set::add).count());
    }

    static String remove(CommandCall call) {
        Members set = members(call);
        return call.keep(set, call.from(2).stream().filter(set::remove).count());
    }

    static String scan(CommandCall call) {
        return ScanOptions.whole(call, names(call).stream().map(List::of));
    }

    /// The first set, combined with each of the others.
    static String combine(CommandCall call, BiConsumer<Set<String>, Collection<String>> operation) {
        var result = new LinkedHashSet<>(names(call));
        call.each().stream().skip(1).forEach(other -> operation.accept(result, names(other)));
        String array = Reply.bulks(result);
        return call.resp3() ? "~" + array.substring(1) : array;
    }
}
