// Spins on a volatile field. Don't ship it: it burns CPU while it waits.
final class Steps {
    private volatile int printed;

    void first(Runnable print) {
        print.run();
        printed = 1;
    }

    void second(Runnable print) {
        while (printed < 1) {
            Thread.onSpinWait();
        }
        print.run();
        printed = 2;
    }

    void third(Runnable print) {
        while (printed < 2) {}
        print.run();
    }
}
