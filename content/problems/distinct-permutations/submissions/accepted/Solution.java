import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

class Solution {
    private final List<List<Integer>> permutations = new ArrayList<>();

    List<List<Integer>> permute(int[] nums) {
        List<Integer> order = new ArrayList<>();
        for (int num : nums) {
            order.add(num);
        }
        fill(order, 0);
        return permutations;
    }

    /// The numbers before `position` are chosen, and the others are still available.
    private void fill(List<Integer> order, int position) {
        if (position == order.size()) {
            permutations.add(List.copyOf(order)); // copy it, because order keeps changing
        }
        for (int i = position; i < order.size(); i++) {
            Collections.swap(order, position, i);
            fill(order, position + 1);
            Collections.swap(order, position, i);
        }
    }
}
