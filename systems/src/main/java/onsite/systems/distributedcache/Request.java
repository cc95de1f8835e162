package onsite.systems.distributedcache;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import onsite.systems.blocks.redis.Commands;
import onsite.systems.blocks.redis.Reply;
import onsite.systems.blocks.redis.Transaction;

/// Commands that run atomically: other clients see all the changes or none.
///
/// @param watched the version of each key at `WATCH`. If one has changed since, nothing runs
/// @param multi whether they came between `MULTI` and `EXEC`. Then the reply is an array
/// @param resp3 whether the client sent `HELLO 3`
record Request(List<List<String>> commands, Map<String, String> watched, boolean multi, boolean resp3) {
    static Request of(List<String> command, boolean resp3) {
        return new Request(List.of(command), Map.of(), false, resp3);
    }

    List<String> keys() {
        if (!multi) {
            return Commands.keys(commands.getFirst());
        }
        Stream<String> used = commands.stream().flatMap(words -> Commands.keys(words).stream());
        return Stream.concat(used, watched.keySet().stream()).distinct().toList();
    }

    boolean writes() {
        return commands.stream().anyMatch(Commands::writes);
    }

    /// @param version returns a key's current version
    String run(Transaction transaction, UnaryOperator<String> version) {
        if (!multi) {
            return transaction.run(commands.getFirst(), resp3);
        }
        if (!watched.keySet().stream().allMatch(key -> version.apply(key).equals(watched.get(key)))) {
            return Reply.noArray(resp3);
        }
        return Reply.array(
                commands.stream().map(words -> transaction.run(words, resp3)).toList());
    }

    /// Serializes the request for another node.
    List<String> pack() {
        var header = new ArrayList<>(List.of(String.valueOf(multi), String.valueOf(resp3)));
        watched.forEach((key, version) -> header.addAll(List.of(key, version)));
        var lists = new ArrayList<>(commands);
        lists.addFirst(header);
        return NodeMessages.pack(lists);
    }

    static Request unpack(List<String> words) {
        List<List<String>> lists = NodeMessages.unpack(words);
        List<String> header = lists.getFirst();
        var watched = new HashMap<String, String>();
        for (int i = 2; i < header.size(); i += 2) {
            watched.put(header.get(i), header.get(i + 1));
        }
        return new Request(
                lists.subList(1, lists.size()),
                watched,
                Boolean.parseBoolean(header.get(0)),
                Boolean.parseBoolean(header.get(1)));
    }
}
