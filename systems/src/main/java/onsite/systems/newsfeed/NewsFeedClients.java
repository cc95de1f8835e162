package onsite.systems.newsfeed;

import java.io.IOException;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import onsite.systems.blocks.http.PooledHttpClient;
import onsite.systems.run.Traffic;
import onsite.systems.run.WarmUp;

/// The news feed's load generator: a star with 1,000 fans. Out of 100 requests, 90 are fans who read their timelines,
/// and 10 are posts by fans, whom nobody follows. In hot mode, the star writes all the posts.
public final class NewsFeedClients implements Traffic {
    public static final WarmUp WARM_UP = new WarmUp(ports -> new NewsFeedClients(ports, 20));

    private static final int FANS = 1_000;

    private final PooledHttpClient http;
    private final int fans;
    private final String run = UUID.randomUUID().toString().substring(0, 8);

    public NewsFeedClients(List<Integer> ports) throws IOException {
        this(ports, FANS);
    }

    private NewsFeedClients(List<Integer> ports, int fans) throws IOException {
        this.fans = fans;
        http = new PooledHttpClient(ports.getFirst());
        for (int i = 0; i < fans; i++) {
            http.send("PUT", "/users/" + fan(i) + "/following/star-" + run, "");
        }
    }

    private String fan(int number) {
        return "fan-" + number + "-" + run;
    }

    @Override
    public void request(boolean hot) throws IOException {
        var random = ThreadLocalRandom.current();
        String fan = fan(random.nextInt(fans));
        if (random.nextInt(10) > 0) {
            http.get("/users/" + fan + "/timeline");
        } else {
            String post = "{\"author\": \"%s\", \"text\": \"Hello!\"}".formatted(hot ? "star-" + run : fan);
            http.send("POST", "/posts", post);
        }
    }

    @Override
    public void close() {
        http.close();
    }
}
