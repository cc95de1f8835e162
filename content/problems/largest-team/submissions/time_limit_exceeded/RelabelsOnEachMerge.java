import java.util.Arrays;

// Too slow: goes through all people each time that two teams merge.
class Solution {
    int[] largestTeams(int n, int[][] merges) {
        int[] label = new int[n];
        Arrays.setAll(label, x -> x);
        int largest = 1;
        int[] answers = new int[merges.length];
        for (int i = 0; i < merges.length; i++) {
            int a = label[merges[i][0]];
            int b = label[merges[i][1]];
            if (a != b) {
                int members = 0;
                for (int x = 0; x < n; x++) {
                    if (label[x] == a || label[x] == b) {
                        label[x] = a;
                        members++;
                    }
                }
                largest = Math.max(largest, members);
            }
            answers[i] = largest;
        }
        return answers;
    }
}
