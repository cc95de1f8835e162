import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Knows the groups, and so where a message goes.
final class Directory {
    private final Map<String, List<String>> groups = new HashMap<>();

    void addGroup(String name, List<String> members) {
        groups.put(name, List.copyOf(members));
    }

    List<Mailbox> mailboxes(String from, String to) {
        if (groups.containsKey(to)) {
            return groups.get(to).stream().map(member -> new Mailbox(member, to)).toList();
        }
        return List.of(new Mailbox(from, to), new Mailbox(to, from));
    }
}
