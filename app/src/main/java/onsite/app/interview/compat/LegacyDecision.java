package onsite.app.interview.compat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.List;
import onsite.app.platform.rounds.MockEventLog;

/// The fields of a stored reply that only earlier versions wrote.
///
/// @param unknown whether a model found a question that has no prepared answer
/// @param hint whether a model found a request for help
/// @param topic of `question`
/// @param question the interviewer's next one; empty if there's none
record LegacyDecision(boolean unknown, boolean hint, String topic, String question) {
    /// @param events of the whole round
    static LegacyDecision at(List<MockEventLog.Event> events, int seq) {
        JsonNode reply = seq < events.size() ? events.get(seq).body().path("reply") : MissingNode.getInstance();
        return new LegacyDecision(
                reply.path("unknown").asBoolean(),
                reply.path("hint").asBoolean(),
                reply.path("topic").asText(),
                reply.path("question").asText());
    }
}
