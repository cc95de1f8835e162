final class Average {
    private long sum;
    private int count;

    synchronized void add(int millis) {
        sum += millis;
        count++;
    }

    synchronized double get() {
        return count == 0 ? 0 : (double) sum / count;
    }
}
