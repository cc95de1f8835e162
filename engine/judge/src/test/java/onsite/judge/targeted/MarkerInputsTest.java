package onsite.judge.targeted;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.util.List;
import onsite.exercise.Signature;
import org.junit.jupiter.api.Test;

class MarkerInputsTest {
    private static final JsonMapper JSON = new JsonMapper();

    private static List<String> marked(String method, String seen, String source) throws JsonProcessingException {
        var markers = new MarkerInputs(
                new Signature.Function(Signature.Method.parse(method), new Signature.Answer.Returned()));
        markers.see(JSON.readTree(seen));
        return markers.from(List.of(JSON.readTree(source)), 200).stream()
                .map(JsonNode::toString)
                .toList();
    }

    @Test
    void equalValuesGetTheSameMarkerAndATreeKeepsItsShape() throws JsonProcessingException {
        List<String> inputs = marked("f(root: TreeNode) -> int", "[[-1,101]]", "[[5,null,7,5]]");

        assertThat(inputs).contains("[[101,null,7,101]]", "[[5,null,-1,5]]", "[[-1,null,100,-1]]");
        assertThat(inputs).allMatch(input -> input.matches("\\[\\[(-1|0|5|99|100|101),null,(-1|0|7|99|100|101),\\1]]"));
    }

    @Test
    void onlyCharactersFromOtherTestsAreUsed() throws JsonProcessingException {
        assertThat(marked("f(s: string) -> int", "[\"a#\"]", "[\"aba\"]"))
                .containsExactlyInAnyOrder("[\"#b#\"]", "[\"a#a\"]");
        assertThat(marked("f(s: string) -> int", "[\"az\"]", "[\"aba\"]")).isEmpty();
    }

    @Test
    void theNodesOfAGraphKeepTheirNumbers() throws JsonProcessingException {
        assertThat(marked("f(node: GraphNode) -> int", "[[[100],[0]]]", "[[[1],[0]]]"))
                .isEmpty();
    }
}
