package onsite.labs.world;

import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Everything that makes a run what it is: the same story always ends the same way.
///
/// Times are in milliseconds. Without faults, every message takes as long as every other one. So
/// whatever is unusual about a run is in these lists, and can be left out, drawn and told.
///
/// @param servers how many run the candidate's code
/// @param seed for the random numbers of the servers
/// @param last what clients ask once all faults are over and the servers had time to recover; their
///   times count from then
public record Story(int servers, long seed, List<Request> requests, List<Fault> faults, List<Request> last) {
    private static final int SERVERS_MAX = 64;

    public Story {
        requests = List.copyOf(requests);
        faults = List.copyOf(faults);
        last = List.copyOf(last);
        if (servers < 1 || servers > SERVERS_MAX) {
            throw new IllegalArgumentException("a story has 1 to %d servers, not %d".formatted(SERVERS_MAX, servers));
        }
    }

    /// @throws IllegalArgumentException if it isn't what [#json] writes
    public static Story read(String json) {
        return Values.read(json, Story.class);
    }

    /// With a line for each request and fault.
    public String json() {
        return "{\"servers\":%d,\"seed\":%d,\n\"requests\":%s,\n\"faults\":%s,\n\"last\":%s}\n"
                .formatted(servers, seed, lines(requests), lines(faults), lines(last));
    }

    private static String lines(List<?> values) {
        return values.stream().map(each -> "\n  " + Values.json(each)).collect(Collectors.joining(",", "[", "]"));
    }

    /// `n1`, `n2` and so on.
    public static List<String> names(int servers) {
        return IntStream.rangeClosed(1, servers).mapToObj(i -> "n" + i).toList();
    }

    /// How many things happen in it.
    public int size() {
        return requests.size() + faults.size() + last.size();
    }

    public Story with(long otherSeed) {
        return new Story(servers, otherSeed, requests, faults, last);
    }

    public Story with(List<Request> otherRequests, List<Fault> otherFaults) {
        return new Story(servers, seed, otherRequests, otherFaults, last);
    }

    /// The same with other servers.
    ///
    /// @param name the new name for each
    public Story among(UnaryOperator<String> name) {
        return new Story(
                servers,
                seed,
                requests.stream().map(it -> it.to(name.apply(it.server()))).toList(),
                faults.stream().map(it -> it.among(name)).toList(),
                last.stream().map(it -> it.to(name.apply(it.server()))).toList());
    }
}
