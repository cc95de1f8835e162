import java.util.Arrays;

class Solution {
    int fewestDeletions(int[] sizes, int needed) {
        Arrays.sort(sizes);
        int freed = 0;
        for (int deleted = 1; deleted <= sizes.length; deleted++) {
            freed += sizes[sizes.length - deleted];
            if (freed >= needed) {
                return deleted;
            }
        }
        return -1;
    }
}
