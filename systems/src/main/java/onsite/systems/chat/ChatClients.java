package onsite.systems.chat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import onsite.systems.blocks.http.PooledHttpClient;
import onsite.systems.chat.Protocol.Message;
import onsite.systems.chat.Protocol.Reply;
import onsite.systems.chat.Protocol.Send;
import onsite.systems.run.Traffic;
import onsite.systems.run.WarmUp;

/// The chat's load generator: twenty couples, and one group with all forty people. A request is one message, from
/// sending to delivery.
public final class ChatClients implements Traffic {
    public static final WarmUp WARM_UP = new WarmUp(ports -> new ChatClients(ports, 2));

    private static final int COUPLES = 20;
    private static final int SECONDS_MAX = 10;

    private final ObjectMapper json = new ObjectMapper();
    private final List<Device> devices = new ArrayList<>();
    private final List<String> conversations = new ArrayList<>();
    private final String group;
    private final Map<String, CompletableFuture<Reply>> onTheirWay = new ConcurrentHashMap<>();

    public ChatClients(List<Integer> ports) throws IOException {
        this(ports, COUPLES);
    }

    private ChatClients(List<Integer> ports, int couples) throws IOException {
        String run = UUID.randomUUID().toString().substring(0, 8);
        var names = new ArrayList<String>();
        for (int i = 0; i < couples; i++) {
            List<String> couple = List.of("ann-" + i + "-" + run, "bob-" + i + "-" + run);
            names.addAll(couple);
            conversations.add(create(ports.getFirst(), couple));
        }
        group = create(ports.getFirst(), names);
        for (String name : names) {
            devices.add(new Device(ports.getFirst(), name, reply -> received(name, reply)));
        }
    }

    private String create(int port, List<String> members) throws IOException {
        try (var http = new PooledHttpClient(port)) {
            byte[] created = http.send("POST", "/conversations", Protocol.write(Map.of("members", members)));
            return json.readTree(created).get("id").asText();
        }
    }

    /// A request completes when the first recipient other than the author gets the message.
    private void received(String name, Reply reply) {
        if (reply instanceof Message message && !message.from().equals(name)) {
            var request = onTheirWay.remove(message.text());
            if (request != null) {
                request.complete(message);
            }
        }
    }

    @Override
    public void request(boolean hot) throws Exception {
        String text = UUID.randomUUID().toString();
        int sender = ThreadLocalRandom.current().nextInt(devices.size());
        String conversation = hot ? group : conversations.get(sender / 2);
        var arrived = new CompletableFuture<Reply>();
        onTheirWay.put(text, arrived);
        devices.get(sender).send(new Send(conversation, text, text));
        arrived.get(SECONDS_MAX, TimeUnit.SECONDS);
    }

    @Override
    public void close() {
        devices.forEach(Device::close);
    }
}
