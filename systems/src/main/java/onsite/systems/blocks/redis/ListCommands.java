package onsite.systems.blocks.redis;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;

/// Commands on lists, for queues and timelines. Both ends cost O(1), and position n costs O(n).
final class ListCommands {
    static final class Items implements CollectionValue {
        /// The approximate JVM overhead per item.
        private static final int OVERHEAD_BYTES = 50;

        private final Deque<String> all = new ArrayDeque<>();
        private long bytes;

        private Deque<String> from(boolean left) {
            return left ? all : all.reversed();
        }

        private void push(boolean left, String item) {
            from(left).addFirst(item);
            bytes += OVERHEAD_BYTES + item.length();
        }

        private String pop(boolean left) {
            String item = from(left).removeFirst();
            bytes -= OVERHEAD_BYTES + item.length();
            return item;
        }

        @Override
        public String type() {
            return "list";
        }

        @Override
        public int size() {
            return all.size();
        }

        @Override
        public long bytes() {
            return bytes;
        }

        @Override
        public Stream<String> recreate(String key) {
            return Stream.concat(Stream.of("RPUSH", key), all.stream());
        }
    }

    private ListCommands() {}

    static Items items(CommandCall call) {
        return call.container(Items.class, Items::new);
    }

    static String push(CommandCall call, boolean left) {
        Items items = items(call);
        call.from(2).forEach(item -> items.push(left, item));
        return call.keep(items, items.size());
    }

    /// `LPOP key [count]`.
    static String pop(CommandCall call, boolean left) {
        if (call.words().size() > 3) {
            throw CommandException.wrongNumber(call.name());
        }
        boolean several = call.words().size() == 3;
        long count = several ? call.count(2) : 1;
        Items items = items(call);
        if (items.size() == 0) {
            return several ? Reply.noArray(call.resp3()) : call.bulk(null);
        }
        var popped = new ArrayList<String>();
        while (popped.size() < count && items.size() > 0) {
            popped.add(items.pop(left));
        }
        call.keep(items, popped.size());
        return several ? Reply.bulks(popped) : Reply.bulk(popped.getFirst());
    }

    /// `LMOVE source target LEFT|RIGHT LEFT|RIGHT`. A worker moves a job to a list of its own, so
    /// the job isn't lost if the worker dies.
    static String move(CommandCall call, String from, String to) {
        if (!List.of("LEFT", "RIGHT").containsAll(List.of(from, to))) {
            throw CommandException.syntax();
        }
        Items source = items(call);
        if (source.size() == 0) {
            return call.bulk(null);
        }
        CommandCall other = call.about(call.word(2));
        Items target = items(other);
        String item = source.pop(from.equals("LEFT"));
        target.push(to.equals("LEFT"), item);
        call.keep(source);
        other.keep(target);
        return Reply.bulk(item);
    }

    private static IndexRange span(CommandCall call) {
        return IndexRange.of(call.integer(2), call.integer(3), items(call).size());
    }

    static String range(CommandCall call) {
        IndexRange span = span(call);
        return Reply.bulks(
                items(call).all.stream().limit(span.to()).skip(span.from()).toList());
    }

    static String get(CommandCall call) {
        Items items = items(call);
        long index = items.size() == 0 ? 0 : call.integer(2);
        Stream<String> all = items.from(index >= 0).stream();
        return call.bulk(all.skip(index >= 0 ? index : -(index + 1)).findFirst().orElse(null));
    }

    static String trim(CommandCall call) {
        IndexRange span = span(call);
        Items items = items(call);
        while (items.size() > span.to()) {
            items.pop(false);
        }
        for (int i = 0; i < span.from(); i++) {
            items.pop(true);
        }
        call.keep(items);
        return Reply.OK;
    }

    /// `LREM key count item`. A negative count starts on the right, and 0 removes them all.
    static String remove(CommandCall call) {
        long count = call.integer(2);
        Items items = items(call);
        long removed = 0;
        for (int left = items.size(); left > 0; left--) {
            String item = items.pop(count >= 0);
            if (item.equals(call.word(3)) && (count == 0 || removed != Math.abs(count))) {
                removed++;
            } else {
                items.push(count < 0, item);
            }
        }
        return call.keep(items, removed);
    }
}
