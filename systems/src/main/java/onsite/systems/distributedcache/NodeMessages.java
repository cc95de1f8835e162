package onsite.systems.distributedcache;

import java.util.ArrayList;
import java.util.List;

/// The messages between nodes. They use RESP, too: each is a command named `NODE`, with the message's name, a detail
/// and more words.
final class NodeMessages {
    /// The reply shows that everything sent before it has arrived.
    static final List<String> BARRIER = of("BARRIER", "", List.of());

    private NodeMessages() {}

    static List<String> of(String name, String detail, List<String> words) {
        var message = new ArrayList<String>(words.size() + 3);
        message.addAll(List.of("NODE", name, detail));
        message.addAll(words);
        return message;
    }

    /// @param now when they happened, in milliseconds since 1970
    static List<String> changes(String name, long now, List<List<String>> commands) {
        return of(name, String.valueOf(now), pack(commands));
    }

    /// Flattens several lists into one, each prefixed by its length.
    static List<String> pack(List<List<String>> lists) {
        var packed = new ArrayList<String>();
        for (List<String> words : lists) {
            packed.add(String.valueOf(words.size()));
            packed.addAll(words);
        }
        return packed;
    }

    static List<List<String>> unpack(List<String> packed) {
        var lists = new ArrayList<List<String>>();
        for (int i = 0; i < packed.size(); i += lists.getLast().size() + 1) {
            lists.add(packed.subList(i + 1, i + 1 + Integer.parseInt(packed.get(i))));
        }
        return lists;
    }
}
