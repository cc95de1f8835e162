// Spins on a volatile counter. Don't ship it: it burns CPU while it waits.
import java.util.function.IntConsumer;

final class ZeroEvenOdd {
    private final int last;
    private volatile int printed;

    ZeroEvenOdd(int last) {
        this.last = last;
    }

    void zero(IntConsumer print) {
        for (int i = 1; i <= last; i++) {
            print(2 * i - 2, 0, print);
        }
    }

    void even(IntConsumer print) {
        for (int i = 2; i <= last; i += 2) {
            print(2 * i - 1, i, print);
        }
    }

    void odd(IntConsumer print) {
        for (int i = 1; i <= last; i += 2) {
            print(2 * i - 1, i, print);
        }
    }

    private void print(int position, int number, IntConsumer print) {
        while (printed != position) {
            Thread.onSpinWait();
        }
        print.accept(number);
        printed = position + 1;
    }
}
