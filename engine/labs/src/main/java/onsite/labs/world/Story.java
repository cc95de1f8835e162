package onsite.labs.world;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A test scenario: all the inputs that determine a run. The same story always ends the same way.
///
/// Times are in milliseconds. Without faults, all messages have the same latency, so everything unusual about a run is
/// in these lists, where it can be shrunk, drawn and explained.
///
/// @param servers how many run the candidate's code
/// @param seed for the servers' random numbers
/// @param last the requests sent once all faults are over and the servers had time to recover; their times count from
///     then
public record Story(
        int servers, long seed, List<ClientRequest> requests, List<Fault> faults, List<ClientRequest> last) {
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
        return JsonValues.read(json, Story.class);
    }

    /// Serializes it with one line for each request and fault.
    public String json() {
        return "{\"servers\":%d,\"seed\":%d,\n\"requests\":%s,\n\"faults\":%s,\n\"last\":%s}\n"
                .formatted(servers, seed, lines(requests), lines(faults), lines(last));
    }

    private static String lines(List<?> values) {
        return values.stream().map(each -> "\n  " + JsonValues.json(each)).collect(Collectors.joining(",", "[", "]"));
    }

    /// `n1`, `n2` and so on.
    public static List<String> names(int servers) {
        return IntStream.rangeClosed(1, servers).mapToObj(i -> "n" + i).toList();
    }

    /// The total number of requests and faults.
    public int size() {
        return requests.size() + faults.size() + last.size();
    }

    /// Whether no message is delayed by more than [Fault#DELAY_MAX], even where delays add up.
    public boolean hasBoundedDelays() {
        List<Fault> delays = faults.stream().filter(it -> it.kind().hitsLink()).toList();
        for (Fault each : delays) {
            Stream<Fault> together =
                    delays.stream().filter(it -> it.servers().equals(each.servers()) && it.lasts(each.at()));
            if (together.mapToInt(Fault::amount).sum() > Fault.DELAY_MAX) {
                return false;
            }
        }
        return true;
    }

    /// Makes room for a burst of requests. Everything after `at` moves by `millis`. Faults that are active last that
    /// much longer, and delayed messages arrive after the burst if [Fault#DELAY_MAX] allows it.
    ///
    /// @param burst with times from `at` to `at + millis`
    public Story withBurst(int at, int millis, List<ClientRequest> burst) {
        IntUnaryOperator when = time -> time <= at || time == Fault.FOREVER ? time : time + millis;
        Story moved = map(it -> it.at(when.applyAsInt(it.at())), it -> {
            boolean underWay =
                    it.kind().hitsLink() && it.amount() > 0 && it.until() <= at && at < it.until() + it.amount();
            return it.during(when.applyAsInt(it.at()), when.applyAsInt(it.until()))
                    .with(underWay ? Math.min(Fault.DELAY_MAX, it.amount() + millis) : it.amount(), it.kept());
        });
        var all = new ArrayList<>(moved.requests);
        all.addAll((int) requests.stream().takeWhile(it -> it.at() <= at).count(), burst);
        return with(all, moved.faults);
    }

    /// Drops the requests and faults that begin after this time.
    public Story until(int time) {
        return with(
                requests.stream().filter(it -> it.at() <= time).toList(),
                faults.stream().filter(it -> it.at() <= time).toList());
    }

    public Story with(long otherSeed) {
        return new Story(servers, otherSeed, requests, faults, last);
    }

    public Story with(List<ClientRequest> otherRequests, List<Fault> otherFaults) {
        return new Story(servers, seed, otherRequests, otherFaults, last);
    }

    /// Changes each request, and then each fault. The last requests stay the same.
    public Story map(UnaryOperator<ClientRequest> request, UnaryOperator<Fault> fault) {
        return with(
                requests.stream().map(request).toList(),
                faults.stream().map(fault).toList());
    }

    /// Returns the same story with the servers renamed.
    ///
    /// @param name maps each old name to the new one
    public Story among(UnaryOperator<String> name) {
        return new Story(
                servers,
                seed,
                requests.stream().map(it -> it.to(name.apply(it.server()))).toList(),
                faults.stream().map(it -> it.among(name)).toList(),
                last.stream().map(it -> it.to(name.apply(it.server()))).toList());
    }
}
