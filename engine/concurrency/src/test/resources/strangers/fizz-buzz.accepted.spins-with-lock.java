final class FizzBuzz {
    private int n; private final int last;
    FizzBuzz(int first, int last) { n = first; this.last = last; }
    private void run(boolean a, boolean b, IntConsumer p) {
        while (true) synchronized (this) { if (n > last) return; if ((n % 3 == 0) == a && (n % 5 == 0) == b) p.accept(n++); }
    }
    void fizz(Runnable p) { run(true, false, i -> p.run()); }
    void buzz(Runnable p) { run(false, true, i -> p.run()); }
    void fizzBuzz(Runnable p) { run(true, true, i -> p.run()); }
    void number(IntConsumer p) { run(false, false, p); }
}
