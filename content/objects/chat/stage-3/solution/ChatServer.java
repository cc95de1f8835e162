import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

final class ChatServer implements Messenger {
    private final Map<Mailbox, List<Message>> delivered = new HashMap<>();
    private final BlockList blocks = new BlockList();
    private final Directory directory = new Directory();

    @Override
    public void createGroup(String name, List<String> members) {
        directory.addGroup(name, members);
    }

    @Override
    public void send(String from, String to, String text) {
        var message = new Message(from, text);
        for (Mailbox mailbox : directory.mailboxes(from, to)) {
            deliver(message, mailbox);
        }
    }

    @Override
    public List<Message> read(String reader, String chat) {
        return List.copyOf(delivered.getOrDefault(new Mailbox(reader, chat), List.of()));
    }

    @Override
    public void block(String person, String other) {
        blocks.add(person, other);
    }

    @Override
    public void unblock(String person, String other) {
        blocks.remove(person, other);
    }

    private void deliver(Message message, Mailbox mailbox) {
        if (blocks.allows(message, mailbox)) {
            delivered.computeIfAbsent(mailbox, _ -> new ArrayList<>()).add(message);
        }
    }
}
