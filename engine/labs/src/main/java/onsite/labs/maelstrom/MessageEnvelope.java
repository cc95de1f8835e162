package onsite.labs.maelstrom;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;

/// A message with its addresses. `src` needn't be the node that printed it: a node may pass on a
/// client's request, so that another node answers the client directly.
record MessageEnvelope(String src, String dest, ObjectNode body) {

    /// @throws RunAbortedException if the line isn't a message
    static MessageEnvelope parse(String node, String line) {
        JsonNode json = MessageJson.parse(line);
        if (!json.isObject()) {
            throw misprint(node, line, "a line that isn't a JSON object (logs belong on standard error)");
        }
        for (String address : List.of("src", "dest")) {
            if (!json.path(address).isTextual()) {
                throw misprint(node, line, "a message without a string in \"" + address + "\"");
            }
        }
        if (json.path("body") instanceof ObjectNode body) {
            return new MessageEnvelope(
                    json.path("src").asText(), json.path("dest").asText(), body);
        }
        throw misprint(node, line, "a message without an object in \"body\"");
    }

    static RunAbortedException misprint(String node, String line, String what) {
        return new RunAbortedException(
                RunVerdict.invalid(node + " printed " + what + ".", MessageJson.shown(line)), node);
    }

    MessageEnvelope reply(ObjectNode response) {
        if (body.hasNonNull("msg_id")) {
            response.set("in_reply_to", body.path("msg_id"));
        }
        return new MessageEnvelope(/* src= */ dest, /* dest= */ src, response);
    }

    String line(long id) {
        return MessageJson.object()
                .put("id", id)
                .put("src", src)
                .put("dest", dest)
                .set("body", body)
                .toString();
    }
}
