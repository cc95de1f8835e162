import java.util.HashSet;
import java.util.Set;

/// Who has blocked whom.
final class BlockList {
    private final Set<Block> blocks = new HashSet<>();

    void add(String person, String other) {
        blocks.add(new Block(person, other));
    }

    void remove(String person, String other) {
        blocks.remove(new Block(person, other));
    }

    boolean allows(Message message, Mailbox mailbox) {
        return !blocks.contains(new Block(mailbox.owner(), message.from()));
    }
}
