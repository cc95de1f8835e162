import java.lang.invoke.*;
final class HitCounter {
    private static final VarHandle HITS;
    static {
        try { HITS = MethodHandles.lookup().findVarHandle(HitCounter.class, "hits", int.class); }
        catch (ReflectiveOperationException e) { throw new ExceptionInInitializerError(e); }
    }
    private volatile int hits;
    void hit() { int old = hits; HITS.setVolatile(this, old + 1); }
    int total() { return hits; }
}
