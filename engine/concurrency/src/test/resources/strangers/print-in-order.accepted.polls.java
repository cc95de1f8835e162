final class Steps {
    private volatile int step;
    void first(Runnable p) throws InterruptedException { p.run(); step = 1; }
    void second(Runnable p) throws InterruptedException { while (step != 1) Thread.sleep(1); p.run(); step = 2; }
    void third(Runnable p) throws InterruptedException { while (step != 2) Thread.sleep(1); p.run(); }
}
