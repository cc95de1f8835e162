package onsite.rubrics;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Set;

/// A question, and the candidate's reply. Either may be empty.
public record Exchange(String interviewer, String candidate) {

    /// For a request.
    ///
    /// @param transcribed the candidate's words that came from speech recognition
    static ArrayNode toJson(List<Exchange> conversation, Set<String> transcribed) {
        ArrayNode json = Resources.JSON.createArrayNode();
        for (Exchange each : conversation) {
            ObjectNode exchange =
                    json.addObject().put("interviewer", each.interviewer).put("candidate", each.candidate);
            if (transcribed.stream().anyMatch(each.candidate::endsWith)) {
                exchange.put("transcribed", true);
            }
        }
        return json;
    }
}
