package onsite.judge;

import static onsite.exercise.Language.JAVASCRIPT;
import static onsite.exercise.Language.TYPESCRIPT;
import static onsite.judge.NodeTest.said;
import static onsite.judge.NodeTest.samples;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import onsite.exercise.Judgement;
import onsite.exercise.Language;
import onsite.exercise.Problem;
import onsite.exercise.Submission;
import onsite.exercise.Verdict;
import onsite.runner.language.Compilation;
import onsite.runner.language.Program;
import onsite.runner.language.StarterCode;
import onsite.runner.run.FunctionSubmissionRunner;
import onsite.runner.run.RunLog;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What people write in JavaScript and TypeScript, and what Onsite says about their mistakes.
@Tag("long")
class NodeHabitsTest {
    private static final String PAIR = "(a, t) { for (const i of a.keys()) for (let j = 0; j < i; j++)"
            + " if (a[i] + a[j] === t) return [j, i]; }";

    @ParameterizedTest
    @CsvSource(delimiterString = " ~ ", quoteCharacter = '§', textBlock = """
            two-sum ~ class Solution { twoSum PAIR }
            two-sum ~ class Solution { twoSum = function PAIR }
            two-sum ~ function Solution() {} Solution.prototype.two_sum = function PAIR
            two-sum ~ var twoSum = () => []; var twoSum = function PAIR
            two-sum ~ const pair = function PAIR, twoSum = (a, t) => pair(a, t).map(String);
            two-sum ~ const queue = [0]; structuredClone(queue); queue.shift(); function twoSum PAIR
            two-sum ~ const q = [1, 2]; q.shift(); if (q.push !== [].push) throw q; function twoSum PAIR
            median-of-two-sorted-arrays ~ function findMedianSortedArrays(a, b) { a = _.sortBy([...a, ...b]); return ((a[a.length >> 1] + a[(a.length - 1) >> 1]) / 2).toFixed(5); }
            two-sum ~ export default function PAIR
            two-sum ~ module.exports = { twoSum PAIR };
            two-sum ~ import { range } from "lodash"; range(2); _.range(2); export const twoSum = function PAIR
            merge-k-lists ~ const mergeLists = (values) => values.reduceRight((next, val) => new ListNode(val, next), null); function mergeKLists(lists) { const all = []; for (let n of lists) for (; n; n = n.next) all.push(n.val); return mergeLists(all.sort((a, b) => a - b)); }
            tree-depth ~ class TreeNode { deep() { return 1 + Math.max(this.left?.deep() ?? 0, this.right?.deep() ?? 0); } } const maxDepth = (root) => root?.deep() ?? 0;
            clone-graph ~ function cloneGraph(n, m = new Map()) { if (n && !m.has(n)) m.set(n, new _Node(n.val)).get(n).neighbors = n.neighbors.map((x) => cloneGraph(x, m)); return m.get(n) ?? null; }
            grid-islands ~ function numIslands(g) { const sink = (r, c) => g[r]?.[c] === "1" && (g[r][c] = "0", sink(r + 1, c), sink(r - 1, c), sink(r, c + 1), sink(r, c - 1), true); return g.flatMap((row, r) => row.filter((x, c) => sink(r, c))).length; }
            task-scheduler ~ function leastInterval(tasks, n) { const c = Object.values(tasks.reduce((m, t) => ({ ...m, [t]: (m[t] ?? 0) + 1 }), {})), most = Math.max(...c); return Math.max(tasks.length, (most - 1) * (n + 1) + c.filter((x) => x === most).length); }
            first-bad-version ~ var solution = (isBad) => (n) => { let low = 1; while (low < n) { const m = Math.floor((low + n) / 2); if (isBad(m)) n = m; else low = m + 1; } return low; };
            queue-by-two-stacks ~ function MyQueue() { this.q = new Queue(); } Object.assign(MyQueue.prototype, { push(x) { this.q.enqueue(x); }, pop() { return this.q.dequeue(); }, peek() { return this.q.front(); }, empty() { return this.q.isEmpty(); } });
            remove-duplicates-sorted ~ function removeDuplicates(a) { const kept = [...new Set(a)]; a.fill(NaN); kept.forEach((x, i) => a[i] = x); return kept.length; }
            product-except-self ~ const productExceptSelf = (a) => a.map((x, i) => a.reduce((p, y, j) => i === j ? p : p * y, 1) || -0);
            """)
    void habitsFromOtherSitesAreAccepted(String slug, String source) {
        assertThat(said(samples(slug, JAVASCRIPT, source.replace("PAIR", PAIR))))
                .isEqualTo("ACCEPTED");
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " ~ ", quoteCharacter = '§', textBlock = """
            q = new MinPriorityQueue(); q.enqueue("b", 2); q.enqueue("a", 1); print(q.dequeue().element) ~ a
            q = new MaxPriorityQueue({ priority: (x) => x[0] }); q.push([1]); q.push([3]); print(q.front().priority) ~ 3
            q = new MinPriorityQueue(); [3, 1, 2].forEach((x) => q.enqueue(x)); print(q.pop(), q.back(), q.size()) ~ 1 3 2
            q = MaxPriorityQueue.fromArray([[1], [3], [2]], (x) => x[0]); print(q.toArray().join()) ~ 3,2,1
            q = new PriorityQueue({ compare: (a, b) => b - a }); q.push(1).push(2); print(q.pop(), q.pop(), q.pop()) ~ 2 1 null
            q = new MaxHeap(); [1, 3, 2].forEach((x) => q.insert(x)); print(q.extractRoot(), q.root(), q.size()) ~ 3 2 2
            q = MinHeap.heapify([[2], [1], [3]], (x) => x[0]); print(q.pop()[0], q.top()[0]) ~ 1 2
            q = new Deque([1, 2, 3]); q.pushFront(0); print(q.popBack(), q.popFront(), q.popFront(), q.back()) ~ 3 0 1 2
            const depth = (n) => n && 1 + depth(n - 1); print(depth(1e6)) ~ 1000000
            """)
    void librariesAndDeepRecursionWork(String code, String printed) {
        String source = "const print = console.log; function twoSum(a, t) { " + code + "; return [0, 1]; }";

        assertThat(samples("two-sum", JAVASCRIPT, source).cases().getFirst().printed())
                .isEqualTo(printed + "\n");
    }

    @Test
    void shiftMakesAQueueHoweverLongItGets() {
        String source = """
                function maxDepth(root: TreeNode | null): number {
                  const level: TreeNode[] = [];
                  let depth = 0;
                  for (root && level.push(root); level.length > 0; depth++)
                    for (let left = level.length; left > 0; left--) {
                      const node = level.shift()!;
                      level.push(...[node.left, node.right].filter((child) => child));
                    }
                  return depth;
                }
                """;

        assertThat(said(Fixture.judged("tree-depth", Language.TYPESCRIPT, source)))
                .isEqualTo("ACCEPTED");
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " ~ ", quoteCharacter = '§', textBlock = """
            a.map((x, i) => i).filter((i) => i >= 0) ~ true
            [...a.keys()].filter((i) => i >= 0).sort() ~ true
            Array(2).fill(0) ~ true
            Object.keys(a) ~ true
            sources() ~ true
            next ~ true
            target ? [target] : [] ~ true
            nums === null ? [] : a.slice() ~ true
            lists.get(1) ~ false
            a.sort() ~ false
            """)
    void shiftIsFastHoweverTheQueueWasMade(String array, String fast) {
        String source = """
                function twoSum(nums, target) {
                  const a = [1, 2], next = [3], sources = () => [4], lists = new Map([[1, [5]]]);
                  const queue = ARRAY;
                  queue.shift();
                  console.log(require("util").types.isProxy(queue));
                  return (function PAIR)(nums, target);
                }
                """.replace("ARRAY", array).replace("PAIR", PAIR);

        assertThat(samples("two-sum", JAVASCRIPT, source).cases().getFirst().printed())
                .isEqualTo(fast + "\n");
    }

    @Test
    void aLongQueueFromFilterIsAccepted() {
        String source = """
                function twoSum(nums, target) {
                  const queue = Array.from({ length: 500000 }, (_, i) => i)
                    .filter((i) => i >= 0)
                  while (queue.length > 0) queue.shift()
                  return (function PAIR)(nums, target)
                }
                """.replace("PAIR", PAIR);

        assertThat(said(samples("two-sum", JAVASCRIPT, source))).isEqualTo("ACCEPTED");
    }

    @Test
    void aTypeMayHaveTheNameOfAQueue() {
        String source = "type queue = [number][]; const queue: queue = [[1]]; queue.shift(); function twoSum" + PAIR;

        assertThat(said(samples("two-sum", Language.TYPESCRIPT, source))).isEqualTo("ACCEPTED");
    }

    @Test
    void anErrorQuotesTheCodeAsItWasWritten() {
        assertThat(said(samples("two-sum", JAVASCRIPT, "function twoSum(a, t) { const q = [a].first(); q.shift(); }")))
                .contains("[a].first is not a function");
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " ~ ", quoteCharacter = '§', textBlock = """
            print(Iterator.concat([1, 2], [3]).drop(1).map((x) => 2 * x).toArray().join()) ~ 4,6
            print([...new Set([1, 2]).symmetricDifference(new Set([2, 3]))].join()) ~ 1,3
            const m = new Map(); m.getOrInsert(1, []).push(2); print(m.getOrInsertComputed(1, () => []).length) ~ 1
            print(Temporal.PlainDate.from("2024-02-28").add({ days: 1 }).toString()) ~ 2024-02-29
            print(Temporal.Instant.from("2024-07-01T00:00Z").toZonedDateTimeISO("Asia/Tokyo").hour) ~ 9
            { using x = { [Symbol.dispose]: () => print("closed") }; } ~ closed
            print(RegExp.escape("."), /(?i:a)[\\p{L}--[a-z]]/v.test("AB"), Error.isError(1)) ~ \\. true false
            print(new Float16Array([1.5])[0], Uint8Array.fromHex("ff").toBase64()) ~ 1.5 /w==
            """)
    void recentFeaturesWorkInBothLanguages(String code, String printed) {
        assertThat(List.of(printedBy(JAVASCRIPT, code), printedBy(TYPESCRIPT, code)))
                .containsOnly(printed);
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " ~ ", quoteCharacter = '§', textBlock = """
            namespace A { export let n = 1 << 2; export function up() { n += n >> 1; } } A.n++; A.up(); print(A.n) ~ 7
            namespace A.B { const hidden = 2; export class C { d = hidden; } } print(new A.B.C().d, A.B.hidden) ~ 2 undefined
            namespace A { export const x = 1; export namespace A { export const y = x + 1; } } print(A.A.y) ~ 2
            module A { export enum E { a, b } export const { c, d = "exports.d" } = { c: E.b }; } print(A.c, A.d) ~ 1 exports.d
            class A { n = 1; } namespace A { export const of = () => new A(); } print(A.of().n) ~ 1
            function f() { return f.n; } namespace f { export const n = 3; } print(f()) ~ 3
            namespace E { export const b = 7; } enum E { a } print(E.a, E.b) ~ 0 7
            enum E { a } namespace E { export const first = () => E.a; } print(E.first()) ~ 0
            namespace A { function B() {} } namespace B { export const n = 1; } import n = B.n; print(n) ~ 1
            export namespace A { export const n = 1; } print(A.n) ~ 1
            namespace A { print("runs"); } ~ runs
            namespace A { export const q = [1, 2]; q.shift(); } print(A.q[0]) ~ 2
            namespace A { export type B = 1; } namespace A { export interface C {} } const A: A.B = 1; print(A) ~ 1
            declare namespace A { namespace B { const n: number; } } declare global { var g: 1; } print(typeof A) ~ undefined
            const module = 1, accessor = { namespace: "namespace A { accessor b; }" }; print(accessor.namespace) ~ namespace A { accessor b; }
            class A { accessor n = 1; private static accessor n: number = 5; } const a = new A(); a.n++; print(a.n, A.n, Object.keys(a).length) ~ 2 5 0
            class A { accessor #n!: number; accessor = 2; up() { return (this.#n = this.accessor); } } print(new A().up()) ~ 2
            abstract class A { abstract accessor n: number; } class B extends A { override accessor n = 4; } print(new B().n) ~ 4
            declare const enum E { a = 2 } const enum F { b = E.a << 1 } print(F.b) ~ 4
            class A<in out T> { constructor(private readonly n: T, public m = 2) {} } print(Object.values(new A(1)).join()) ~ 1,2
            const first = <const T extends unknown[]>(a: T, b?: NoInfer<T>) => a[0]; print(first([1]) satisfies 1) ~ 1
            """)
    void typeScriptThatIsMoreThanTypesRuns(String code, String printed) {
        assertThat(printedBy(TYPESCRIPT, code)).isEqualTo(printed);
    }

    /// The code is at the top level, and its lines are printed by the first test.
    private static String printedBy(Language language, String code) {
        String source = "const lines = [], print = (...all) => lines.push(all.map(String).join(' '));\n" + code
                + "\nfunction twoSum(a, t) { console.log(lines.join()); return [0, 1]; }";
        Judgement judgement = samples("two-sum", language, source);

        assertThat(judgement.cases()).as(said(judgement)).isNotEmpty();
        return judgement.cases().getFirst().printed().strip();
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " ~ ", quoteCharacter = '§', textBlock = """
            class A { @memoize f() {} } ~ decorators
            class A { constructor(@inject a: number) {} } ~ decorators
            namespace A { @sealed export class B {} } ~ decorators
            class A { accessor ["b"] = 1; } ~ accessor field
            class A { accessor "b" = 1; } ~ accessor field
            namespace A { export const b = 1; } namespace A { export const c = b; } ~ declarations of namespace A
            import defer * as lodash from "lodash"; ~ import defer
            namespace A { export const b = 1 +* 2; } ~ Unexpected token
            """)
    void typeScriptThatCannotRunIsNamedWithItsLine(String code, String name) {
        Judgement judgement = samples("two-sum", TYPESCRIPT, "function twoSum" + PAIR + "\n" + code);

        assertThat(said(judgement)).startsWith("COMPILE_ERROR").contains(name);
        assertThat(judgement.diagnostics().getFirst().line()).isEqualTo(2);
    }

    @Test
    void aQueueBehavesLikeAnyArray() {
        String source = """
                function twoSum(nums, target) {
                  const queue = [], plain = new Array();
                  let seed = 1;
                  const random = (n) => (seed = seed * 48271 % 2147483647) % n;
                  const rare = [(a) => a.unshift(7), (a) => a.reverse().length, (a) => a.splice(3, 2), (a) => [...a], (a) => a.at(-5),
                    (a) => Object.keys(a), (a) => a.indexOf(a[9]), (a) => a[5] = 1, (a) => a.length -= a.length > 0, (a) => a];
                  const usual = [(a) => a.shift(), (a) => a.shift(), (a) => a.pop(), (a) => a.push(seed, 1), (a) => a.push(2),
                    (a) => [a[0], a[a.length - 1], a[a.length], a[-1], a.at(0), a.at(-1), a.length]];
                  for (let i = 0; i < 60000; i++) {
                    const work = i % 30000 < 1500 ? usual[3] : random(200) ? usual[random(i < 45000 ? 6 : 3)] : rare[random(10)];
                    if (JSON.stringify(work(queue)) !== JSON.stringify(work(plain))) throw new Error(`${i}: ${work}`);
                  }
                  queue.shift();
                  console.log(require("util").types.isProxy(queue));
                  return (function PAIR)(nums, target);
                }
                """.replace("PAIR", PAIR);

        assertThat(samples("two-sum", JAVASCRIPT, source).cases().getFirst().printed())
                .isEqualTo("true\n");
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " ~ ", quoteCharacter = '§', textBlock = """
            two-sum ~ function twoSum(a, t) {} ~ WRONG_ANSWER: the answer has undefined where an array is expected: look for a missing return
            two-sum ~ const twoSum = (a, t) => [0, a[-1] + 1]; ~ WRONG_ANSWER: the answer has NaN where an integer is expected
            two-sum ~ const twoSum = (a, t) => [0, 3 / 2]; ~ WRONG_ANSWER: the answer has 1.5 where an integer is expected: / doesn't round
            two-sum ~ const twoSum = (a, t) => ["0" + 1, 1]; ~ WRONG_ANSWER: the answer has the string "01" where an integer
            two-sum ~ async function twoSum PAIR ~ WRONG_ANSWER: the answer has a Promise where an array
            two-sum ~ const twoSum = (a, t) => a.keys().take(2); ~ WRONG_ANSWER: the answer has an Iterator where an array is expected: call its toArray()
            two-sum ~ const twoSum = (a, t) => [new Int32Array(1), 1]; ~ WRONG_ANSWER: the answer has an Int32Array where an integer
            two-sum ~ function* twoSum(a, t) {} ~ WRONG_ANSWER: the answer has a Generator where an array
            two-sum ~ const twoSum = (a, t) => twoSum(a, t); ~ RUN_TIME_ERROR: the recursion is too deep: stack overflow @1
            two-sum ~ const twoSum = (a, t) => { throw "up"; }; ~ RUN_TIME_ERROR: Error: your code threw up
            two-sum ~ function findPair PAIR ~ COMPILE_ERROR: Your code compiles, but it doesn't fit this problem: rename findPair to twoSum
            two-sum ~ const twoSum = (n, a, t) => a.map(Number); ~ COMPILE_ERROR: Your code compiles, but it doesn't fit this problem: change the parameters of twoSum to (nums, target)
            two-sum ~ require("left-pad"); ~ COMPILE_ERROR: the library left-pad is missing
            range-sums ~ class NumArray {} ~ COMPILE_ERROR: Your code compiles, but it doesn't fit this problem: add sumRange(left, right) to class NumArray
            clone-graph ~ const cloneGraph = (node) => node; ~ WRONG_ANSWER: the answer is no copy
            encode-and-decode-strings ~ const encode = (s) => s, decode = (s) => s; ~ WRONG_ANSWER: the answer has an array where a string
            encode-and-decode-strings ~ let kept = []; const encode = (s) => (kept = s, ""), decode = (s) => kept; ~ WRONG_ANSWER
            encode-and-decode-strings ~ kept = []; const encode = (s) => (kept = s, ""), decode = (s) => kept; ~ WRONG_ANSWER
            """)
    void mistakesAreNamed(String slug, String source, String message) {
        assertThat(said(samples(slug, JAVASCRIPT, source.replace("PAIR", PAIR))))
                .startsWith(message);
    }

    @Test
    void aSyntaxErrorHasItsLineAndColumn() {
        for (Language language : List.of(JAVASCRIPT, TYPESCRIPT)) {
            var message = samples("two-sum", language, "function twoSum(a, t) {\n  return a +* t;\n}")
                    .diagnostics()
                    .getFirst();

            assertThat(List.of(message.line(), message.column())).containsExactly(2, 13);
        }
    }

    @Test
    void codeThatCallsAFunctionOfBigIntGetsBigints() {
        String code = "var isPowerOfTwo = (n) => /^10*$/.test(BigInt.asIntN(64, n).toString(2));";

        assertThat(said(Fixture.judged("power-of-two", JAVASCRIPT, code))).isEqualTo("ACCEPTED");
    }

    @Test
    void numbersPassTheKnownTaskAndBigintsTheFollowUp() {
        Judgement numbers = Fixture.judged(
                "power-of-two", JAVASCRIPT, "var isPowerOfTwo = (n) => n > 0 && /^10*$/.test(n.toString(2));");
        Judgement bigints = Fixture.judged(
                "power-of-two", TYPESCRIPT, "function isPowerOfTwo(n: bigint) { return n > 0n && !(n & (n - 1n)); }");

        assertThat(List.of(said(numbers), said(bigints))).containsOnly("ACCEPTED");
        assertThat(numbers.followUp().orElseThrow().toString()).contains("declare the parameter as bigint");
        assertThat(bigints.followUp().flatMap(Judgement.FollowUp::failure)).isEmpty();
    }

    @Test
    void productsBeyondTheRangeOfADoubleAreAFollowUp() {
        Judgement judgement = Fixture.judged("product-except-self", JAVASCRIPT, """
                function productExceptSelf(a) {
                    let left = 1, right = 1;
                    const products = a.map((x) => [left, (left *= x)][0]);
                    for (let i = a.length - 1; i >= 0; right *= a[i--]) products[i] *= right;
                    return products;
                }
                """);

        assertThat(said(judgement)).isEqualTo("ACCEPTED");
        assertThat(judgement.followUp().orElseThrow().question()).contains("range of a double");
    }

    @Test
    void garbageIsNoExtraMemoryButACopyIs() {
        String swaps = """
                function moveZeroes(a) {
                    const unused = [];
                    let kept = 0;
                    for (const i of a.keys()) if (a[i] !== 0) [a[i], a[kept++]] = [a[kept], a[i]];
                }
                """;
        String copy =
                "function moveZeroes(a) { const b = a.filter(Boolean); a.fill(0); b.forEach((x, i) => a[i] = x); }";

        assertThat(said(Fixture.judged("compact-slots", JAVASCRIPT, swaps))).isEqualTo("ACCEPTED");
        assertThat(Fixture.judged("compact-slots", JAVASCRIPT, copy).verdict())
                .isEqualTo(Verdict.MEMORY_LIMIT_EXCEEDED);
    }

    @Test
    void aWrongAnswerIsShrunkAndQuadraticTimeIsRefused() {
        Judgement wrong = Fixture.judged("two-sum", JAVASCRIPT, NodeTest.TWO_SUM.replace("seen.set", "n && seen.set"));

        assertThat(wrong.failure()
                        .flatMap(Judgement.Failure::smallest)
                        .orElseThrow()
                        .input())
                .contains("0");
        assertThat(Fixture.judged("two-sum", JAVASCRIPT, "function twoSum" + PAIR)
                        .verdict())
                .isEqualTo(Verdict.TIME_LIMIT_EXCEEDED);
    }

    @Test
    void oneCopyDoesNotExcuseQuadraticTime() {
        String source = """
                function maxProfit(prices) {
                  const copy = prices.slice();
                  let best = 0;
                  for (let i = 0; i < copy.length; i++) {
                    for (let j = i % 16; j < i; j += 16) if (copy[i] - copy[j] > best) best = copy[i] - copy[j];
                  }
                  let low = Infinity;
                  for (const price of copy) best = Math.max(best, price - (low = Math.min(low, price)));
                  return best;
                }
                """;

        assertThat(said(Fixture.judged("best-time-to-buy-and-sell-stock", JAVASCRIPT, source)))
                .startsWith("TIME_LIMIT_EXCEEDED");
    }

    /// An empty starter has no right answers, so this only loads it, and runs no test.
    @Test
    void everyStarterLoads() throws Exception {
        var runner = new FunctionSubmissionRunner(true);
        for (Language language : List.of(JAVASCRIPT, TYPESCRIPT)) {
            Fixture.assumeInstalled(language);
            for (Problem problem : Fixture.problems()) {
                var starter = CompilationCache.adapted(
                        problem, Submission.of(problem.slug(), language, StarterCode.of(problem, language)));
                var done = (Compilation.Done<Program>) Fixture.support(language).compile(starter, problem.signature());
                var limits = problem.limits();
                var log = runner.run(done.program(), limits, limits.cpuMax(), List.of(), (_, _) -> true);

                assertThat(log.unloadable()).as("%s", problem.slug()).isEmpty();
                assertThat(log.ending()).as("%s", problem.slug()).isEqualTo(RunLog.Ending.COMPLETE);
            }
        }
    }

    @Test
    void onlyProblemsAbout64BitValuesUseBigint() {
        assertThat(Fixture.problems().stream()
                        .filter(problem ->
                                StarterCode.of(problem.signature(), TYPESCRIPT).contains("bigint"))
                        .map(problem -> problem.slug().toString()))
                .containsExactlyInAnyOrder(
                        "bit-count",
                        "digit-sum-count",
                        "fast-power",
                        "hamming-distance",
                        "integer-square-root",
                        "permission-bits",
                        "power-of-two",
                        "simple-bank-system");
    }
}
