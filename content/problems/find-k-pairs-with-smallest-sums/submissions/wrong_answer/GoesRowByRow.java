import java.util.ArrayList;
import java.util.List;

// Wrong: uses up all pairs with one value of `nums1` before moving to the next, regardless of their
// sums.
class Solution {
    List<List<Integer>> kSmallestPairs(int[] nums1, int[] nums2, int k) {
        List<List<Integer>> pairs = new ArrayList<>();
        for (int i = 0; i < k; i++) {
            pairs.add(List.of(nums1[i / nums2.length], nums2[i % nums2.length]));
        }
        return pairs;
    }
}
