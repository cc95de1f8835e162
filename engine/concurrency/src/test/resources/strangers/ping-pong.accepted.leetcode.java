package org.x;
// package comment; class Foo
import java.util.concurrent.Semaphore;
public class FooBar {
    private int n;
    private Semaphore a = new Semaphore(1), b = new Semaphore(0);
    public FooBar(int n) { this.n = n; }
    public void foo(Runnable printFoo) throws InterruptedException {
        for (int i = 0; i < n; i++) { a.acquire(); printFoo.run(); b.release(); }
    }
    public void bar(Runnable printBar) throws InterruptedException {
        for (int i = 0; i < n; i++) { b.acquire(); printBar.run(); a.release(); }
    }
}
