// Compares Integer objects with !=, which only works up to 127.
import java.util.function.IntConsumer;

final class ZeroEvenOdd {
    private final int last;
    private Integer step = 0;

    ZeroEvenOdd(int last) {
        this.last = last;
    }

    void zero(IntConsumer print) throws InterruptedException {
        for (int i = 0; i < last; i++) {
            printAt(2 * i, print, 0);
        }
    }

    void even(IntConsumer print) throws InterruptedException {
        for (int i = 2; i <= last; i += 2) {
            printAt(2 * i - 1, print, i);
        }
    }

    void odd(IntConsumer print) throws InterruptedException {
        for (int i = 1; i <= last; i += 2) {
            printAt(2 * i - 1, print, i);
        }
    }

    private synchronized void printAt(Integer mine, IntConsumer print, int number)
            throws InterruptedException {
        while (step != mine) {
            wait();
        }
        print.accept(number);
        step++;
        notifyAll();
    }
}
