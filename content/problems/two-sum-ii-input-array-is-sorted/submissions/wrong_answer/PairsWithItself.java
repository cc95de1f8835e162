import java.util.Arrays;

// Wrong: can pair an element with itself when it's half of the target.
class Solution {
    int[] twoSum(int[] numbers, int target) {
        for (int i = 0; i < numbers.length; i++) {
            int j = Arrays.binarySearch(numbers, target - numbers[i]);
            if (j >= 0) {
                return new int[] {Math.min(i, j) + 1, Math.max(i, j) + 1};
            }
        }
        return new int[0];
    }
}
