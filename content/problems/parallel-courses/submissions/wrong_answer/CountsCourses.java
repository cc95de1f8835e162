import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

// Wrong: takes only one course per semester.
class Solution {
    int minimumSemesters(int n, int[][] relations) {
        Map<Integer, List<Integer>> unlocks = new HashMap<>();
        int[] missing = new int[n + 1];
        for (int[] relation : relations) {
            unlocks.computeIfAbsent(relation[0], course -> new ArrayList<>()).add(relation[1]);
            missing[relation[1]]++;
        }
        List<Integer> ready = new ArrayList<>();
        for (int course = 1; course <= n; course++) {
            if (missing[course] == 0) {
                ready.add(course);
            }
        }
        int semesters = 0;
        int taken = 0;
        while (!ready.isEmpty()) {
            semesters += ready.size();
            taken += ready.size();
            List<Integer> upcoming = new ArrayList<>();
            for (int course : ready) {
                for (int after : unlocks.getOrDefault(course, List.of())) {
                    missing[after]--;
                    if (missing[after] == 0) {
                        upcoming.add(after);
                    }
                }
            }
            ready = upcoming;
        }
        return taken == n ? semesters : -1;
    }
}
