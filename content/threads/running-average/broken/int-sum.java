// The sum is an int, so it overflows.
final class Average {
    private int sum;
    private int count;

    synchronized void add(int millis) {
        sum += millis;
        count++;
    }

    synchronized double get() {
        return count == 0 ? 0 : (double) sum / count;
    }
}
