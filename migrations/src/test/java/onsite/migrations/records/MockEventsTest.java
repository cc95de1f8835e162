package onsite.migrations.records;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import onsite.migrations.json.Json;
import org.junit.jupiter.api.Test;

class MockEventsTest {
    private static JsonNode converted(String kind, String body) {
        return MockEvents.body(kind, Json.parse(body.replace('\'', '"')));
    }

    @Test
    void unusableFieldsGetDefaults() {
        assertThat(converted("hint", "{'hint':'1','given':[],'new':1}")).hasToString("{\"item\":-1,\"given\":false}");
        assertThat(converted("scored", "{'item':'2','vote':'maybe'}"))
                .hasToString("{\"item\":2,\"points\":0,\"headline\":\"\"}");
        assertThat(converted("graded", "{'grades':{'a':'no','b':7}}"))
                .hasToString("{\"grades\":{\"a\":\"no\"},\"by\":\"\"}");
    }

    @Test
    void aRoundLosesOnlyItsUnreadableExercises() {
        JsonNode plan = converted("round", """
                {'type':'behavioural','name':'Behavioural','minutes':10,'loop':7,'foreseen':2,'items':\
                [null,{'type':'dance'},{'type':'behavioural','exercise':'led-a-project','minutes':10}]}""");

        assertThat(plan.get("name").asText()).isEqualTo("Behavioral");
        assertThat(plan.get("items").findValuesAsText("exercise")).containsExactly("question:led-a-project");
        assertThat(plan.has("loop")).isFalse();
    }
}
