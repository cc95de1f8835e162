import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// Labels each town with its group, and relabels a whole group on each merge.
class Solution {
    private static final int CHECK = 1;

    List<Boolean> answerChecks(int n, int[][] events) {
        int[] label = new int[n];
        Arrays.setAll(label, x -> x);
        List<Boolean> answers = new ArrayList<>();
        for (int[] event : events) {
            int a = label[event[1]];
            int b = label[event[2]];
            if (event[0] == CHECK) {
                answers.add(a == b);
            } else if (a != b) {
                for (int x = 0; x < n; x++) {
                    if (label[x] == b) {
                        label[x] = a;
                    }
                }
            }
        }
        return answers;
    }
}
