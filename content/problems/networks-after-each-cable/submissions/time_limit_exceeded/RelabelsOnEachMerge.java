import java.util.Arrays;

// Too slow: goes through all computers each time that two networks merge.
class Solution {
    int[] countNetworks(int n, int[][] cables) {
        int[] label = new int[n];
        Arrays.setAll(label, x -> x);
        int networks = n;
        int[] counts = new int[cables.length];
        for (int i = 0; i < cables.length; i++) {
            int a = label[cables[i][0]];
            int b = label[cables[i][1]];
            if (a != b) {
                for (int x = 0; x < n; x++) {
                    if (label[x] == b) {
                        label[x] = a;
                    }
                }
                networks--;
            }
            counts[i] = networks;
        }
        return counts;
    }
}
