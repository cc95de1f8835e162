import java.util.HashSet;
import java.util.Set;

class Solution {
    boolean containsDuplicate(int[] nums) {
        Set<Integer> seen = new HashSet<>();
        for (int number : nums) {
            if (!seen.add(number)) { // add returns false if it's already there
                return true;
            }
        }
        return false;
    }
}
