import java.util.concurrent.CountDownLatch;

final class Steps {
    private final CountDownLatch first = new CountDownLatch(1);
    private final CountDownLatch second = new CountDownLatch(1);

    void first(Runnable print) {
        print.run();
        first.countDown();
    }

    void second(Runnable print) throws InterruptedException {
        first.await();
        print.run();
        second.countDown();
    }

    void third(Runnable print) throws InterruptedException {
        second.await();
        print.run();
    }
}
