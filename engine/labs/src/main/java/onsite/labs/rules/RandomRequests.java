package onsite.labs.rules;

import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import onsite.labs.world.ClientRequest;

/// Random times, servers and requests for story generators.
final class RandomRequests {
    private RandomRequests() {}

    /// Picks the gap between two requests: log-uniform from 1 to 300 ms, with a median of 17, so that most requests
    /// overlap others.
    static int pause(Random random) {
        return (int) StrictMath.pow(300, random.nextDouble());
    }

    /// Log-uniform between `min` and `max`.
    static int logUniform(Random random, int min, int max) {
        return (int) (min * StrictMath.pow((double) max / min, random.nextDouble()));
    }

    static String anyServer(Random random, int servers) {
        return "n" + (1 + random.nextInt(servers));
    }

    static long seed(Random random) {
        return random.nextInt(1_000_000);
    }

    /// Returns the same request for every server, each from a different client.
    static List<ClientRequest> toEach(int servers, int firstClient, String method, Object... arguments) {
        return IntStream.range(0, servers)
                .mapToObj(i -> ClientRequest.of(0, firstClient + i, "n" + (i + 1), method, arguments))
                .toList();
    }
}
