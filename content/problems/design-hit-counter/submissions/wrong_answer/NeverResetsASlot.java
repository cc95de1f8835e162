// Wrong: counts expired hits again when a new hit arrives a multiple of 300 seconds later.
class HitCounter {
    private final int[] times = new int[300];
    private final int[] counts = new int[300];

    void hit(int timestamp) {
        times[timestamp % 300] = timestamp;
        counts[timestamp % 300]++;
    }

    int getHits(int timestamp) {
        int total = 0;
        for (int i = 0; i < 300; i++) {
            if (timestamp - times[i] < 300) {
                total += counts[i];
            }
        }
        return total;
    }
}
