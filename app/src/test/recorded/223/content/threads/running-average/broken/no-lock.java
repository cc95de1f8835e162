// Unsynchronized: two threads can add at the same time, and one response time gets lost.
final class Average {
    private long sum;
    private int count;

    void add(int millis) {
        sum += millis;
        count++;
    }

    double get() {
        return count == 0 ? 0 : (double) sum / count;
    }
}
