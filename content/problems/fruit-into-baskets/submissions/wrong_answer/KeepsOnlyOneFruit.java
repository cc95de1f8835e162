import java.util.*;

// Wrong: keeps only one fruit of the previous type when a third type appears, instead of that
// type's whole run.
class Solution {
    int totalFruit(int[] fruits) {
        Set<Integer> types = new HashSet<>();
        int longest = 0;
        int left = 0;
        for (int right = 0; right < fruits.length; right++) {
            types.add(fruits[right]);
            if (types.size() > 2) {
                left = right - 1;
                types = new HashSet<>(List.of(fruits[left], fruits[right]));
            }
            longest = Math.max(longest, right - left + 1);
        }
        return longest;
    }
}
