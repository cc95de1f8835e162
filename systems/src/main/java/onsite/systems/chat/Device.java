package onsite.systems.chat;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import onsite.systems.blocks.http.ReconnectingWebSocket;
import onsite.systems.chat.Protocol.Accepted;
import onsite.systems.chat.Protocol.Message;
import onsite.systems.chat.Protocol.Reply;
import onsite.systems.chat.Protocol.Resume;
import onsite.systems.chat.Protocol.Send;

/// A simulated phone with the chat open. When its server dies, it connects to another one, reports its position, and
/// resends every unacknowledged message.
///
/// This is the other half of "exactly once". The device retries, so every message arrives at least once. The server
/// deduplicates, so it arrives at most once.
final class Device extends ReconnectingWebSocket {
    private final Consumer<Reply> inbox;
    private final Map<String, Long> lastSeqs = new HashMap<>();
    private final Map<String, Send> unaccepted = new LinkedHashMap<>();

    /// @param inbox gets everything that servers send, exactly as they send it
    Device(int port, String user, Consumer<Reply> inbox) {
        String name = URLEncoder.encode(user, StandardCharsets.UTF_8);
        super(port, "/chat?user=" + name);
        this.inbox = inbox;
        connect();
    }

    /// Returns at once. The message arrives sooner or later, even if the server dies.
    synchronized void send(Send message) {
        unaccepted.put(message.clientId(), message);
        send(Protocol.write(message));
    }

    @Override
    protected List<String> greeting() {
        var frames = new ArrayList<String>();
        lastSeqs.forEach((id, seq) -> frames.add(Protocol.write(new Resume(id, seq))));
        unaccepted.values().forEach(message -> frames.add(Protocol.write(message)));
        return frames;
    }

    @Override
    protected void receive(String text) {
        Reply reply = Protocol.parse(text, Reply.class);
        switch (reply) {
            case Message message -> lastSeqs.put(message.conversation(), message.seq());
            case Accepted accepted -> unaccepted.remove(accepted.clientId());
            default -> {}
        }
        inbox.accept(reply);
    }
}
