import java.util.Arrays;

// Wrong: keeps the squares in input order, although negative numbers can have the largest squares.
class Solution {
    long[] sortedSquares(int[] nums) {
        return Arrays.stream(nums).mapToLong(num -> (long) num * num).toArray();
    }
}
