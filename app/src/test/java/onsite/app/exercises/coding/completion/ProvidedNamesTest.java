package onsite.app.exercises.coding.completion;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import onsite.app.ApiClient;
import onsite.app.Server;
import onsite.app.TestContext;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The judge knows every name that the editor suggests as needing no import.
@Tag("long")
class ProvidedNamesTest {
    @TempDir
    private static Path home;

    private static Server server;
    private static ApiClient api;

    @BeforeAll
    static void start() {
        server = Server.start(TestContext.of(home, System.err), 0);
        api = new ApiClient(server);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static List<String> names(String language) throws Exception {
        JsonNode table = ApiClient.json(api.get("/api/v1/library/" + language));
        return table.path("(provided)").propertyStream().map(Map.Entry::getKey).toList();
    }

    @Test
    void javaScriptHasTheRuntimesTypesAndWhatTheirMethodsReturn() throws Exception {
        JsonNode table = ApiClient.json(api.get("/api/v1/library/javascript"));

        assertThat(names("javascript")).contains("Iterator", "Int32Array", "Temporal");
        assertThat(table.at("/Map#/values/returns").asText()).isEqualTo("Iterator<V>");
        assertThat(table.at("/Iterator#/take/returns").asText()).isEqualTo("Iterator<E>");
        assertThat(table.at("/Iterator#/toArray/returns").asText()).isEqualTo("E[]");
        assertThat(table.path("Map#").has("getOrInsert")).isTrue();
        assertThat(table.path("Int32Array#").has("toSorted")).isTrue();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "python | heappush_max | NAME; | class Solution:~ def twoSum(self, nums, target): USES return [0, 0]",
                "java | Gatherers | NAME.class.getName(); | class Solution { int[] twoSum(int[] a, int t) { USES return new int[2]; } }",
                "javascript | MinHeap | NAME.toString(); | function twoSum(a, t) { USES return [0, 0]; }"
            })
    void codeThatUsesEveryNameRunsToItsEnd(String language, String example, String use, String solution)
            throws Exception {
        List<String> names = names(language);
        String uses = names.stream().map(name -> use.replace("NAME", name)).collect(Collectors.joining());
        String source = solution.replace("USES", uses).replace('~', '\n');

        JsonNode result = ApiClient.json(api.post("/api/v1/submissions", ApiClient.body("two-sum", language, source)));

        assertThat(names).contains(example);
        assertThat(result.path("verdict").asText()).as("%s", result).isEqualTo("WA");
    }

    @Test
    void cppHasTheNamesAndMethodsOfItsHeaders() throws Exception {
        JsonNode table = ApiClient.json(api.get("/api/v1/library/cpp"));

        assertThat(names("cpp")).contains("vector", "flat_map", "abs", "sort", "println", "INT_MAX");
        assertThat(table.path("vector#").has("append_range")).isTrue();
        assertThat(table.path("string#").has("contains")).isTrue();
        assertThat(table.path("flat_map#").has("lower_bound")).isTrue();
    }

    /// A sample, because each header that the prelude lacks costs a compilation.
    @Test
    void cppCodeCanUseTheSuggestedNames() throws Exception {
        var names = new ArrayList<>(names("cpp"));
        Collections.shuffle(names, new Random(1));
        String uses = names.stream()
                .limit(40)
                .map("#ifndef %1$s\nusing std::%1$s;\n#endif\n"::formatted)
                .collect(Collectors.joining());
        String source = "vector<int> twoSum(vector<int>& a, int t) {\n" + uses + "return {0, 0}; }";

        JsonNode result = ApiClient.json(api.post("/api/v1/submissions", ApiClient.body("two-sum", "cpp", source)));

        assertThat(result.path("verdict").asText()).as("%.900s", result).isEqualTo("WA");
    }

    @Test
    void goHasTheMembersInItsSources() throws Exception {
        JsonNode table = ApiClient.json(api.get("/api/v1/library/go"));

        assertThat(table.at("/strconv/Itoa/detail").asText()).isEqualTo("(i int)");
        assertThat(table.at("/list/New/returns").asText()).isEqualTo("list.List");
        assertThat(table.at("/list.Element#").has("Value")).isTrue();
        assertThat(table.at("/sync.WaitGroup#").has("Go")).isTrue();
        assertThat(table.at("/heap.Interface#").has("Push")).isTrue();
        assertThat(table.at("/math").has("MaxInt")).isTrue();
        assertThat(table.at("/slices").has("SortedFunc")).isTrue();
        assertThat(table.at("/rand").has("IntN")).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"python, frozendict#, items", "python, Queue#, shutdown", "java, IO, println", "java, Gatherers, scan"})
    void recentTypesHaveTheirMembers(String language, String owner, String member) throws Exception {
        JsonNode table = ApiClient.json(api.get("/api/v1/library/" + language));

        assertThat(table.path(owner).has(member)).isTrue();
    }

    /// Go can't mention a package without a member. If the judge hadn't imported it, the error would name the package.
    @Test
    void goHasThePackagesThatTheJudgeImports() throws Exception {
        List<String> sample = List.of("heap", "iter", "maps", "strconv", "unique");
        assertThat(names("go")).containsAll(sample).doesNotContain("exec", "http");
        for (String name : sample) {
            String source = "func twoSum(a []int, t int) []int { return " + name + ".Missing }";

            assertThat(api.post("/api/v1/runs", ApiClient.body("two-sum", "go", source))
                            .body())
                    .contains("undefined: " + name + ".Missing");
        }
    }
}
