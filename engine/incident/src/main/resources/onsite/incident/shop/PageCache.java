package shop;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;

/// Keeps the teas of each category for as many seconds as the setting `cache` says.
final class PageCache {
    private record Page(List<Map<String, String>> teas, long expires) {}

    private final Settings settings;
    private final Telemetry telemetry;
    private final Map<Integer, Page> pages = new ConcurrentHashMap<>();
    private final Set<Integer> refreshing = ConcurrentHashMap.newKeySet();
    private final ExecutorService refresher = Executors.newSingleThreadExecutor();

    PageCache(Settings settings, Telemetry telemetry) {
        this.settings = settings;
        this.telemetry = telemetry;
    }

    List<Map<String, String>> get(int category, Callable<List<Map<String, String>>> query)
            throws Exception {
        if (settings.number("cache") == 0) {
            return query.call();
        }
        Page page = pages.get(category);
        if (page != null && System.currentTimeMillis() < page.expires()) {
            return page.teas();
        }
        if (page != null && settings.isOn("stale-pages")) {
            if (refreshing.add(category)) {
                refresher.submit(() -> load(category, query));
            }
            return page.teas();
        }
        try (var _ = telemetry.begin("cache miss")) {
            telemetry.info("Cache miss for category " + category);
            return load(category, query);
        }
    }

    private List<Map<String, String>> load(int category, Callable<List<Map<String, String>>> query)
            throws Exception {
        try {
            var teas = query.call();
            pages.put(category, new Page(teas, expiry(settings.number("cache") * 1_000L)));
            return teas;
        } finally {
            refreshing.remove(category);
        }
    }

    private static long expiry(long lifetime) {
        long now = System.currentTimeMillis();
        return now + ThreadLocalRandom.current().nextLong(lifetime / 2, lifetime * 2);
    }
}
