// Nothing keeps the threads in order.
final class Steps {
    void first(Runnable print) {
        print.run();
    }

    void second(Runnable print) {
        print.run();
    }

    void third(Runnable print) {
        print.run();
    }
}
