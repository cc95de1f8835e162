package onsite.systemdesign.compat;

import java.util.List;
import java.util.Optional;
import onsite.exercise.KebabCaseEnum;

/// A message as versions before format 229 stored it, with what it matched instead of a reply. The components are part
/// of the data format.
///
/// @param facts the ids of the facts that it asks for
/// @param maybe the ids of the facts that it might ask for
/// @param reply a scripted reply, or empty
/// @param intent empty in the oldest interviews, whose messages got no follow-up questions
/// @param model that decided about it; empty if the built-in interviewer did
/// @param topic of the model's follow-up question; empty if it has none
/// @param probe that question in the model's own words; may be empty
public record MatchedMessage(
        String text,
        List<String> facts,
        List<String> maybe,
        String reply,
        Optional<Purpose> intent,
        String model,
        boolean unknown,
        boolean hint,
        List<String> covered,
        String topic,
        String probe) {
    public enum Purpose implements KebabCaseEnum {
        ASK,
        EXPLAIN
    }

    public boolean asks() {
        return intent.map(it -> it == Purpose.ASK).orElse(!facts.isEmpty() || text.contains("?"));
    }
}
