package onsite.systems.urlshortener;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ThreadLocalRandom;
import onsite.systems.blocks.http.PooledHttpClient;
import onsite.systems.run.Traffic;
import onsite.systems.run.WarmUp;

/// The URL shortener's load generator. Out of 100 requests, 98 click one of 100 popular links, 1 creates a link, and 1
/// is the first click on a new link.
public final class UrlShortenerClients implements Traffic {
    public static final WarmUp WARM_UP = new WarmUp(ports -> new UrlShortenerClients(ports, 5));

    private static final int POPULAR = 100;

    private final PooledHttpClient http;
    private final ObjectMapper json = new ObjectMapper();
    private final List<String> popular = new ArrayList<>();
    private final Queue<String> unseen = new ConcurrentLinkedQueue<>();

    public UrlShortenerClients(List<Integer> ports) throws IOException {
        this(ports, POPULAR);
    }

    private UrlShortenerClients(List<Integer> ports, int links) throws IOException {
        http = new PooledHttpClient(ports.getFirst());
        while (popular.size() < links) {
            popular.add(create());
        }
    }

    @Override
    public void request(boolean hot) throws IOException {
        int dice = ThreadLocalRandom.current().nextInt(100);
        if (hot) {
            click(popular.getFirst());
        } else if (dice == 0) {
            unseen.add(create());
        } else if (dice == 1) {
            click(Optional.ofNullable(unseen.poll()).orElse(popular.getLast()));
        } else {
            click(popular.get(dice % popular.size()));
        }
    }

    private void click(String code) throws IOException {
        http.get("/" + code);
    }

    private String create() throws IOException {
        byte[] created = http.send("POST", "/links", "{\"url\": \"https://example.com\"}");
        return json.readTree(created).get("code").asText();
    }

    @Override
    public void close() {
        http.close();
    }
}
