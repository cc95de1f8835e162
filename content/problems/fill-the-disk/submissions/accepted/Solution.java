class Solution {
    int fillDisk(int[] sizes, int capacity) {
        int[] best = new int[capacity + 1]; // best[room]: the largest total that fits
        for (int size : sizes) {
            for (int room = capacity; room >= size; room--) { // downward: each file once
                best[room] = Math.max(best[room], size + best[room - size]);
            }
        }
        return best[capacity];
    }
}
