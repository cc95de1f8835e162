package onsite.migrations.records;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import onsite.migrations.json.Json;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JudgementsTest {
    private static ObjectNode judged(String verdict) {
        return Json.object().put("verdict", verdict);
    }

    /// Also checks that a second conversion changes nothing.
    private static ObjectNode converted(String kind, ObjectNode judgement) {
        Judgements.convert(kind, judgement);
        ObjectNode again = judgement.deepCopy();
        Judgements.convert(kind, again);
        assertThat(again).isEqualTo(judgement);
        return judgement;
    }

    @Test
    void sqlTablesLeaveTheActualAnswer() {
        ObjectNode old = judged("WA");
        old.putArray("cases")
                .addObject()
                .put("actual", "[{\"kind\":\"TABLE\",\"title\":\"Yours\",\"rows\":[[\"1\"]]}]");

        ObjectNode now = converted("sql", old);

        assertThat(now.at("/evidence/exhibits/0/title").asText()).isEqualTo("Yours");
        assertThat(now.at("/evidence/exhibits/0/rows")).hasToString("[[\"1\"]]");
        assertThat(now.at("/cases/0/actual").isNull()).isTrue();
    }

    @Test
    void transcriptsLeaveTheInputs() {
        ObjectNode old = judged("WA");
        old.putArray("cases").addObject().put("input", "{\"exchanges\":9,\"rows\":[]}");
        old.putObject("failure").putObject("smallest").put("input", "{\"exchanges\":1,\"rows\":[]}");

        ObjectNode now = converted("integration", old);

        assertThat(now.at("/evidence/played/exchanges").asInt()).isEqualTo(9);
        assertThat(now.at("/evidence/shortest/exchanges").asInt()).isOne();
    }

    @Test
    void aKatasInterleavingLeavesTheInput() {
        ObjectNode old = judged("WA");
        old.putObject("failure").put("message", "An update was lost").put("input", """
            {"about": "Two hits", "threads": [{"name": "A", "calls": ["hit()"]}],
             "steps": [{"thread": "A", "line": 7, "code": "count++", "what": "reads", "variable": "count", "value": "0"}],
             "stuck": [{"thread": "B", "line": 9, "code": "lock.lock()", "lock": "lock", "holder": "A"}]}""");

        ObjectNode now = converted("kata", old);

        assertThat(now.get("evidence")).hasToString("""
            {"type":"Interleaving","about":"Two hits","threads":[{"name":"A","calls":["hit()"]}],\
            "steps":[{"thread":"A","code":"count++","what":"reads","variable":"count","value":"0","line":7}],\
            "stuck":[{"thread":"B","code":"lock.lock()","lock":"lock","holder":"A","line":9}]}""");
        assertThat(now.get("failure")).hasToString("{\"message\":\"An update was lost\",\"input\":null}");
    }

    @Test
    void aLabsCasesBecomeMeasurements() {
        ObjectNode old = judged("AC");
        old.putObject("tests").put("total", 40);
        var cases = old.putArray("cases");
        cases.addObject().put("name", "undecided").put("actual", "3");
        cases.addObject()
                .put("name", "Latency")
                .put("message", "ms")
                .put("actual", "2.5")
                .put("expected", "2.0");

        ObjectNode now = converted("lab", old);

        assertThat(now.get("evidence")).hasToString("""
                {"type":"Passed","stories":40,"undecided":3,\
                "grades":[{"label":"Latency","unit":"ms","value":2.5,"ours":2.0}]}""");
        assertThat(now.get("cases")).isEmpty();
    }

    @Test
    void warningsBecomeReviewCommentsButCompileErrorsStay() {
        ObjectNode old = judged("CE");
        var messages = old.putArray("diagnostics");
        messages.addObject().put("error", true).put("message", "No Lot");
        messages.addObject().put("file", "Lot.java").put("line", 3).put("message", "Encapsulation\nCopy it.\n 3 | a");
        messages.addObject().put("message", "Not reviewed\nIt's too long.");

        ObjectNode now = converted("object", old);

        assertThat(now.get("diagnostics").findValuesAsText("message")).containsExactly("No Lot");
        assertThat(now.get("evidence")).hasToString("""
                {"type":"DesignEvidence","comments":[{"file":"Lot.java","line":3,"principle":"Encapsulation",\
                "advice":"Copy it.","quote":" 3 | a"}],"skipped":"It's too long."}""");
    }

    @ParameterizedTest
    @CsvSource({"levels, 'level 2, random 7', 2", "integration, 'Part 3, scenario 1', 3", "levels, example 1, ''"})
    void testsGetTheirStageFromTheirName(String kind, String name, String stage) {
        ObjectNode old = judged("AC");
        old.putArray("cases").addObject().put("name", name);

        assertThat(converted(kind, old).at("/cases/0/stage").asText()).isEqualTo(stage);
    }
}
