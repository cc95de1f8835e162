package onsite.migrations.rounds;

import com.fasterxml.jackson.databind.JsonNode;

/// The fields of a stored reply that only earlier versions wrote.
///
/// @param unknown whether a model found a question that has no prepared answer
/// @param hint whether a model found a request for help
/// @param topic of `question`
/// @param question the interviewer's next one; empty if there's none
record OldDecision(boolean unknown, boolean hint, String topic, String question) {

    static OldDecision at(OldRound round, int seq) {
        JsonNode reply = round.stored(seq).path("reply");
        return new OldDecision(
                reply.path("unknown").asBoolean(),
                reply.path("hint").asBoolean(),
                reply.path("topic").asText(),
                reply.path("question").asText());
    }
}
