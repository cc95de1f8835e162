// Each thread spins until its next number comes up. Don't ship it: it burns CPU while it waits.
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;

final class FizzBuzz {
    private final int first;
    private final int last;
    private final AtomicInteger next;

    FizzBuzz(int first, int last) {
        this.first = first;
        this.last = last;
        this.next = new AtomicInteger(first);
    }

    void fizz(Runnable print) {
        count(true, false, _ -> print.run());
    }

    void buzz(Runnable print) {
        count(false, true, _ -> print.run());
    }

    void fizzBuzz(Runnable print) {
        count(true, true, _ -> print.run());
    }

    void number(IntConsumer print) {
        count(false, false, print);
    }

    private void count(boolean fizz, boolean buzz, IntConsumer print) {
        for (int i = first; i <= last; i++) {
            if (i % 3 == 0 == fizz && i % 5 == 0 == buzz) {
                while (next.get() < i) {
                    Thread.yield();
                }
                print.accept(i);
                next.incrementAndGet();
            }
        }
    }
}
