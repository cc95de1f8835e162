package onsite.app.exercises.coding;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.OptionalDouble;
import onsite.app.platform.text.JudgementJson;
import onsite.kattis.KattisJudgement;
import onsite.kattis.TestGroupResult;

/// Serializes a Kattis judgement: the usual judgement JSON, plus `score`, `groups` and `notes`.
public final class KattisJson {
    private KattisJson() {}

    /// @param remarks about the package, appended to the judgement's own notes
    public static ObjectNode write(KattisJudgement judgement, List<String> remarks) {
        ObjectNode json = JudgementJson.write(judgement);
        number(json, "score", judgement.score());
        groups(json.putArray("groups"), judgement.groups());
        ArrayNode notes = json.putArray("notes");
        judgement.notes().forEach(notes::add);
        remarks.forEach(notes::add);
        return json;
    }

    private static void groups(ArrayNode array, List<TestGroupResult> groups) {
        for (TestGroupResult group : groups) {
            ObjectNode json = array.addObject();
            json.put("name", group.name());
            json.put("verdict", group.verdict().code());
            json.put("run", group.run());
            number(json, "score", group.score());
            number(json, "scoreMax", group.scoreMax());
            groups(json.putArray("groups"), group.groups());
        }
    }

    /// Writes null for an absent or infinite number, which JSON can't represent.
    private static void number(ObjectNode json, String key, OptionalDouble number) {
        if (number.isPresent() && Double.isFinite(number.getAsDouble())) {
            json.put(key, number.getAsDouble());
        } else {
            json.putNull(key);
        }
    }
}
