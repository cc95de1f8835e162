import java.util.function.LongSupplier;
class ExpiringCache<K, V> {
    record E<V>(V v, long end) {}
    private final Map<K, E<V>> map = new ConcurrentHashMap<>();
    private final long life; private final LongSupplier clock;
    private final ScheduledExecutorService cleaner = Executors.newScheduledThreadPool(1);
    ExpiringCache(long life, LongSupplier clock) { this.life = life; this.clock = clock;
        cleaner.scheduleAtFixedRate(() -> map.values().removeIf(e -> e.end() <= clock.getAsLong()), life, life, TimeUnit.MILLISECONDS); }
    V get(K k) { E<V> e = map.get(k); if (e == null) return null; if (clock.getAsLong() >= e.end()) { map.remove(k, e); return null; } return e.v(); }
    void put(K k, V v) { map.put(k, new E<>(v, clock.getAsLong() + life)); }
}
