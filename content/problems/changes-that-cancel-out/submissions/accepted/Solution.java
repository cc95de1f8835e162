import java.util.HashSet;
import java.util.Set;

class Solution {
    boolean cancelsOut(int[] changes) {
        int balance = 0;
        Set<Integer> seen = new HashSet<>();
        seen.add(0); // the empty prefix
        for (int change : changes) {
            balance += change;
            if (seen.contains(balance)) {
                return true;
            }
            seen.add(balance);
        }
        return false;
    }
}
