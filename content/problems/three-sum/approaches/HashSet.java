import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

class Solution {
    List<List<Integer>> threeSum(int[] nums) {
        Set<List<Integer>> triples = new HashSet<>();
        for (int i = 0; i < nums.length; i++) {
            int first = nums[i];
            Set<Long> between = new HashSet<>(); // the numbers between the two of the pair
            for (int j = i + 1; j < nums.length; j++) {
                int second = nums[j];
                long missing = -((long) first + second); // may not fit into 32 bits
                if (between.contains(missing)) {
                    triples.add(Stream.of(first, second, (int) missing).sorted().toList());
                }
                between.add((long) second);
            }
        }
        return new ArrayList<>(triples);
    }
}
