import java.util.HashMap;
import java.util.Map;

/// How many messages from others each mailbox got since its owner last read it.
final class UnreadCounts {
    private final Map<Mailbox, Integer> counts = new HashMap<>();

    void count(Message message, Mailbox mailbox) {
        if (!message.from().equals(mailbox.owner())) {
            counts.merge(mailbox, 1, Integer::sum);
        }
    }

    void reset(Mailbox mailbox) {
        counts.remove(mailbox);
    }

    int of(Mailbox mailbox) {
        return counts.getOrDefault(mailbox, 0);
    }
}
