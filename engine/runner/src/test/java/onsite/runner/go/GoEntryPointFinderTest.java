package onsite.runner.go;

import static org.assertj.core.api.Assertions.assertThat;

import onsite.exercise.Signature;
import onsite.runner.go.GoDeclarationParser.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GoEntryPointFinderTest {
    private static GoEntryPointFinder finder(String... declarations) {
        return new GoEntryPointFinder(
                new GoDeclarationParser("package p\n" + String.join(" {}\n", declarations) + " {}"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            func newCache() Cache          | func Constructor(n int) Cache | Constructor
            func newCache(n int) *Cache    | func Constructor(n int) Cache | Constructor
            func NewCache(a, b int) *Cache | func Constructor(n int) Cache | Constructor
            func Constructor(n int) Deque  | func newCache(n int) *Cache   | newCache
            func newCache(n int) *Cache    | func NewCache(n int) *Cache   | NewCache
            """)
    void aHelperIsNeverTakenForTheConstructor(String helper, String wanted, String name) {
        assertThat(finder(helper, wanted).constructor("Cache", 1).map(Function::name))
                .contains(name);
        assertThat(finder(wanted, helper).constructor("Cache", 1).map(Function::name))
                .contains(name);
    }

    @Test
    void anExportedMethodComesBeforeItsHelper() {
        var finder = finder("func (c *Cache) get(key int) *node", "func (c *Cache) Get(key int) int");

        assertThat(finder.method("Cache", Signature.Method.parse("get(key: int) -> int"))
                        .map(Function::name))
                .contains("Get");
    }
}
