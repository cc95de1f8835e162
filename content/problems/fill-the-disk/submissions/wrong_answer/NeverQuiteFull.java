// Wrong: never fills the disk completely.
class Solution {
    int fillDisk(int[] sizes, int capacity) {
        int[] best = new int[capacity + 1];
        for (int size : sizes) {
            for (int room = capacity; room > size; room--) {
                best[room] = Math.max(best[room], size + best[room - size]);
            }
        }
        return best[capacity];
    }
}
