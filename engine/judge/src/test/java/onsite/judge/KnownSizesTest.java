package onsite.judge;

import static org.assertj.core.api.Assertions.assertThat;

import onsite.exercise.Judgement;
import onsite.exercise.Judgement.FollowUp;
import onsite.exercise.JudgingListener;
import onsite.exercise.Language;
import onsite.exercise.Problem;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;
import onsite.exercise.Verdict;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Only the ranges and sizes of the known task decide a verdict.
@Tag("long")
class KnownSizesTest {
    @Test
    void sixteenBitsAreEnoughForTheKnownRange() throws InterruptedException {
        FollowUp followUp = followUp("sum-of-two-integers", """
                class Solution:
                    def getSum(self, a, b):
                        a, b = a & 0xFFFF, b & 0xFFFF
                        while b:
                            a, b = a ^ b, (a & b) << 1 & 0xFFFF
                        return a if a < 0x8000 else ~(a ^ 0xFFFF)
                """);

        assertThat(followUp.question()).isEqualTo("What if the numbers go up to a billion?");
        assertThat(followUp.bruteForce()).isFalse();
    }

    @Test
    void quadraticSortOfThreeHundredColorsIsAcceptedAsBruteForce() throws InterruptedException {
        FollowUp followUp = followUp("sort-colors", """
                class Solution:
                    def sortColors(self, nums):
                        for i in range(len(nums)):
                            for j in range(i):
                                if nums[i] < nums[j]:
                                    nums[i], nums[j] = nums[j], nums[i]
                """);

        assertThat(followUp.question()).isEqualTo("What if there are 200,000 values?");
        assertThat(followUp.bruteForce()).isTrue();
    }

    @Test
    void aScanIsAcceptedAsBruteForceAndAskedForLogarithmicTime() throws InterruptedException {
        FollowUp followUp = followUp("binary-search", """
                class Solution:
                    def search(self, nums, target):
                        return nums.index(target) if target in nums else -1
                """);

        assertThat(followUp.question()).contains("Linear time", "O(log n)");
        assertThat(followUp.bruteForce()).isTrue();
    }

    @Test
    void aBinarySearchThatPrintsIsNotCalledLinear() throws InterruptedException {
        FollowUp followUp = followUp("search-insert-position", """
                class Solution:
                    def searchInsert(self, nums, target):
                        print("searching" * (len(nums) // 1000))
                        return bisect.bisect_left(nums, target)
                """);

        assertThat(followUp.question()).startsWith("Can you print less");
        assertThat(followUp.slow()).isFalse();
    }

    @Test
    void forgettingTheEmptyListDoesNotHideBruteForce() throws InterruptedException {
        FollowUp followUp = followUp("middle-of-list", """
                class Solution:
                    def middleNode(self, head):
                        before = 0
                        while True:
                            after, node = 0, head.next
                            while node:
                                after, node = after + 1, node.next
                            if after <= before:
                                return head
                            before, head = before + 1, head.next
                """);

        assertThat(followUp.bruteForce()).isTrue();
    }

    @Test
    void copyBreaksTheBanEvenIfTheKnownSizesAreTiny() throws InterruptedException {
        Judgement judgement = judge("rotate-image", """
                class Solution:
                    def rotate(self, matrix):
                        copy = [list(row) for row in matrix]
                        for i in range(len(copy)):
                            for j in range(len(copy)):
                                matrix[j][~i] = copy[i][j]
                """);

        assertThat(judgement.verdict()).isEqualTo(Verdict.MEMORY_LIMIT_EXCEEDED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"while len(matrix) == 400: pass", "assert len(matrix) < 400"})
    void copyBreaksTheBanEvenIfItFailsTheLargestFollowUp(String failure) throws InterruptedException {
        Judgement judgement = judge("rotate-image", """
                class Solution:
                    def rotate(self, matrix):
                        %s
                        copy = [list(row) for row in matrix]
                        for i in range(len(copy)):
                            for j in range(len(copy)):
                                matrix[j][~i] = copy[i][j]
                """.formatted(failure));

        assertThat(judgement.verdict()).isEqualTo(Verdict.MEMORY_LIMIT_EXCEEDED);
        assertThat(judgement.followUp()).isEmpty();
    }

    private static FollowUp followUp(String slug, String python) throws InterruptedException {
        Judgement judgement = judge(slug, python);
        assertThat(judgement.verdict()).as("%s", judgement.failure()).isEqualTo(Verdict.ACCEPTED);
        return judgement.followUp().orElseThrow();
    }

    private static Judgement judge(String slug, String python) throws InterruptedException {
        Fixture.assumeInstalled(Language.PYTHON);
        Problem problem = Fixture.problem(slug);
        Submission submission = Submission.of(problem.slug(), Language.PYTHON, python);
        return Fixture.judge().judge(problem, submission, new TestScope.All(), JudgingListener.NONE);
    }

    @Test
    void aSlowWorstCaseBeyondTheKnownSizesIsBruteForceThoughOtherInputsGrowLinearly() {
        Judgement judgement = Fixture.judged("majority-element", Language.CPP, """
        int majorityElement(vector<int>& nums) {
            // Stands for an algorithm that only the largest input of two blocks makes quadratic.
            if (nums.size() == 131'073) for (volatile bool forever = true; forever;) {}
            int leader = 0, lead = 0;
            for (int each : nums) {
                if (lead == 0) leader = each;
                lead += each == leader ? 1 : -1;
            }
            return leader;
        }
        """);

        assertThat(judgement.followUp().orElseThrow().bruteForce()).isTrue();
    }
}
