package onsite.systems.chat;

import io.javalin.http.BadRequestResponse;
import java.util.HashSet;
import java.util.List;
import java.util.UUID;
import onsite.systems.blocks.http.JsonServer;
import onsite.systems.blocks.http.Response;
import onsite.systems.blocks.resilience.Unavailable;
import onsite.systems.chat.MessageStore.Member;
import onsite.systems.chat.Protocol.Accepted;
import onsite.systems.chat.Protocol.Delivered;
import onsite.systems.chat.Protocol.DeliveredTo;
import onsite.systems.chat.Protocol.Message;
import onsite.systems.chat.Protocol.Problem;
import onsite.systems.chat.Protocol.Read;
import onsite.systems.chat.Protocol.ReadBy;
import onsite.systems.chat.Protocol.Request;
import onsite.systems.chat.Protocol.Resume;
import onsite.systems.chat.Protocol.Send;
import org.jspecify.annotations.Nullable;

/// Creates conversations, and handles their members' requests.
record Conversations(MessageStore store, MessageRouter switchboard) {
    record NewConversation(@Nullable List<String> members) {}

    record Created(String id) {}

    record Description(List<Member> members) {}

    private static final int MEMBERS_MAX = 1_000;
    private static final int TEXT_LENGTH_MAX = 4_000;

    Response create(NewConversation request) {
        var members = request.members;
        if (members == null || members.isEmpty() || members.size() > MEMBERS_MAX) {
            return Response.error(400, "members must list 1 to 1,000 names.");
        }
        if (!members.stream().allMatch(Conversations::isName)) {
            return Response.error(400, "Each of the members needs a name of 1 to 64 characters.");
        }
        if (new HashSet<>(members).size() < members.size()) {
            return Response.error(400, "members can't list the same name twice.");
        }
        String id = UUID.randomUUID().toString(); // 122 random bits: no need to ask other servers
        store.create(id, members);
        return Response.json(201, new Created(id));
    }

    static boolean isName(@Nullable String name) {
        return name != null && !name.isBlank() && name.length() <= 64 && name.indexOf('\0') < 0;
    }

    /// Lists the members, with their delivery and read positions.
    Response describe(String id) {
        List<Member> members = store.members(id);
        return members.isEmpty()
                ? Response.error(404, "There is no such conversation.")
                : Response.json(200, new Description(members));
    }

    void handle(String frame, Connection client) {
        if (client.isTurnedAway()) {
            return; // or this message could overtake the one that failed
        }
        try {
            Request request = Protocol.parse(JsonServer.storable(frame), Request.class);
            if (!switchboard.members(request.conversation()).contains(client.user())) {
                throw new IllegalArgumentException("You aren't in this conversation.");
            }
            handle(request, client);
        } catch (IllegalArgumentException | BadRequestResponse e) {
            client.send(new Problem(String.valueOf(e.getMessage())));
        } catch (RuntimeException e) {
            client.turnAway(new Problem(
                    String.valueOf(Unavailable.in(e).orElseThrow(() -> e).getMessage())));
        }
    }

    private void handle(Request request, Connection client) {
        String user = client.user();
        switch (request) {
            case Send send -> {
                if (send.text().isBlank() || send.text().length() > TEXT_LENGTH_MAX) {
                    throw new IllegalArgumentException("text must be 1 to 4,000 characters.");
                }
                // Store, then acknowledge, then broadcast. If we die in between, the client resends the message, and
                // the store deduplicates it.
                Message message = store.append(user, send);
                client.send(new Accepted(send.clientId(), message.seq()));
                switchboard.announce(message);
            }
            case Resume(String conversation, long seq) -> client.resume(conversation, seq);
            case Delivered(String conversation, long seq) -> {
                if (store.delivered(conversation, user, seq)) {
                    switchboard.announce(new DeliveredTo(conversation, seq, user));
                }
            }
            case Read(String conversation, long seq) -> {
                if (store.read(conversation, user, seq)) {
                    switchboard.announce(new ReadBy(conversation, seq, user));
                }
            }
        }
    }
}
