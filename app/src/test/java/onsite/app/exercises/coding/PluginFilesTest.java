package onsite.app.exercises.coding;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import java.util.stream.Stream;
import onsite.app.Ran;
import onsite.app.TestContent;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Files as editor plugins name and mark them, and languages that an exercise doesn't offer.
class PluginFilesTest {
    private static final Path ACCEPTED = TestContent.FEW.resolve("problems/two-sum/submissions/accepted");
    private static final Map<String, String> SOLUTIONS = Map.of("cpp", """
            class Solution {
            public:
                vector<int> twoSum(vector<int>& nums, int target) {
                    unordered_map<long long, int> seen;
                    for (int i = 0;; i++) {
                        auto other = seen.find((long long) target - nums[i]);
                        if (other != seen.end()) return {other->second, i};
                        seen[nums[i]] = i;
                    }
                }
            };
            """, "js", """
            export function twoSum(nums, target) {
                const seen = new Map();
                for (let i = 0; ; i++) {
                    if (seen.has(target - nums[i])) return [seen.get(target - nums[i]), i];
                    seen.set(nums[i], i);
                }
            }
            """);

    @TempDir
    private static Path home;

    @TempDir
    private Path directory;

    private static Ran run(String... words) {
        return Ran.of(Map.of("ONSITE_HOME", home.toString()), home, TestContent.FEW, Clock.systemUTC(), _ -> 0, words);
    }

    private Path write(String name, String text) throws IOException {
        Path file = directory.resolve(name);
        Files.createDirectories(file.resolveSibling(""));
        return Files.writeString(file, text);
    }

    @Test
    @Tag("slow")
    void theMarkedCodeOfAFoldersSolutionIsJudgedWithItsOwnLineNumbers() throws IOException {
        write("mine/README.md", "# Two Sum");
        write("mine/chart.js", "draw()");
        write("mine/draft.py", """
                # @lc app=leetcode id=1 lang=python3
                from my_own_tools import *
                # @lc code=start
                class Solution:
                    def twoSum(self, nums, target):
                        return nums[len(nums)]
                # @lc code=end
                check(Solution())
                """);

        Ran ran = run("judge", "--no-explain", directory.resolve("mine").toString());

        assertThat(ran.out()).contains("IndexError", "6 |         return nums[len(nums)]");
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource({
        "1.two-sum.py, solution.py",
        "1.two-sum.go, solution.go",
        "_1_TwoSum.go, solution.go",
        "1.two-sum.java, Solution.java",
        "[1]Two Sum.java, Solution.java",
        "0001-two-sum/0001-two-sum.java, Solution.java",
        "0001-two-sum/answer.cc, cpp",
        "1.two-sum.cxx, cpp",
        "1.two-sum.mjs, js",
        "1.two-sum.ts, js"
    })
    void theNameSaysWhichProblemAndLanguage(String name, String solution) throws IOException {
        String code = SOLUTIONS.containsKey(solution)
                ? SOLUTIONS.get(solution)
                : Files.readString(ACCEPTED.resolve(solution));
        write(name, code);
        write("0001-two-sum/NOTES.md", "Use a map.");

        Ran ran = run(
                "judge",
                "--no-explain",
                directory.resolve(name.split("/", -1)[0]).toString());

        assertThat(ran.out() + ran.err()).contains("Accepted");
    }

    @Test
    @Tag("long")
    void aSubmitRegionMayBeInsideAnotherClass() throws IOException {
        Path file = write("[1]Two Sum.java", """
                package leetcode.editor.en;
                import my.own.Tools;
                public class TwoSum {
                //leetcode submit region begin(Prohibit modification and deletion)
                %s
                //leetcode submit region end(Prohibit modification and deletion)
                }
                """.formatted(Files.readString(ACCEPTED.resolve("Solution.java"))));

        assertThat(run("judge", "--no-explain", file.toString()).out()).contains("Accepted");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            judge --problem lab:like-counter FILE            | You can use C++ for coding problems, but not for lab:
            submit --problem squash:bank-import FILE         | There's no source code in Java, Python or Go
            watch --problem lab:like-counter --lang js FILE  | You can use JavaScript for coding problems
            start lab:like-counter --lang ts                 | You can use TypeScript for coding problems
            start squash:bank-import --lang c++              | squash:bank-import is in Python.
            """)
    void otherExercisesRefuseTheLanguagesOfCodingProblems(String line, String sentence) throws IOException {
        String file = write("mine.cc", "int main() {}").toString();

        Ran ran = run(Stream.of(line.split(" "))
                .map(word -> word.replace("FILE", file))
                .toArray(String[]::new));

        assertThat(ran.exit()).isEqualTo(2);
        assertThat(ran.err()).startsWith(sentence).hasLineCount(1);
    }
}
