package onsite.migrations.designs;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import onsite.exercise.KebabCaseEnum;
import onsite.migrations.json.Fields;

/// A message as versions before format 229 stored it, with what it matched instead of a reply.
///
/// @param facts the ids of the facts that it asks for
/// @param maybe the ids of the facts that it might ask for
/// @param reply a scripted reply, or empty
/// @param intent empty in the oldest interviews, whose messages got no follow-up questions
/// @param model that decided about it; empty if the built-in interviewer did
/// @param topic of the model's follow-up question; empty if it has none
/// @param probe that question in the model's own words; may be empty
record MatchedMessage(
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
    static MatchedMessage of(Map<String, String> fields) {
        UnaryOperator<String> text = name -> fields.getOrDefault(name, "");
        return new MatchedMessage(
                text.apply("text"),
                Fields.split(text.apply("facts")),
                Fields.split(text.apply("maybe")),
                text.apply("reply"),
                KebabCaseEnum.of(Purpose.class, text.apply("intent")),
                text.apply("model"),
                !text.apply("unknown").isEmpty(),
                !text.apply("hint").isEmpty(),
                Fields.split(text.apply("covered")),
                text.apply("topic"),
                text.apply("probe"));
    }

    enum Purpose implements KebabCaseEnum {
        ASK,
        EXPLAIN
    }

    boolean asks() {
        return intent.map(it -> it == Purpose.ASK).orElse(!facts.isEmpty() || text.contains("?"));
    }
}
