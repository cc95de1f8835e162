package onsite.labs.rules.toolkit;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.UnaryOperator;
import onsite.labs.world.ClientRequest;
import onsite.labs.world.Fault;
import onsite.labs.world.Fault.Kind;
import onsite.labs.world.Story;
import onsite.labs.world.StoryRandom;

/// Collects the requests and faults of one story, in the order in which they're added.
///
/// A `link` is the names of a sender and a receiver. A fault lasts from `at` to just before `until`.
public final class WorkloadAndFaultBuilder {
    private final List<ClientRequest> requests = new ArrayList<>();
    private final List<Fault> faults = new ArrayList<>();

    public List<ClientRequest> requests() {
        return Collections.unmodifiableList(requests);
    }

    public List<Fault> faults() {
        return Collections.unmodifiableList(faults);
    }

    public void add(ClientRequest request) {
        requests.add(request);
    }

    public void add(Fault fault) {
        faults.add(fault);
    }

    public void addAll(List<Fault> more) {
        faults.addAll(more);
    }

    public void request(int at, int client, String server, String method, Object... arguments) {
        add(ClientRequest.of(at, client, server, method, arguments));
    }

    /// Adds a request from a client of its own, so that it never waits for another one.
    public void request(int at, String server, String method, Object... arguments) {
        request(at, requests.size() + 1, server, method, arguments);
    }

    public void fault(Kind kind, int at, int until, int amount, String... servers) {
        add(Fault.of(kind, at, until, amount, servers));
    }

    public void crash(int at, int until, String server) {
        add(Fault.crash(at, until, server));
    }

    public void cutOff(int at, int until, String server) {
        fault(Kind.CUT, at, until, 0, server);
    }

    public void lose(int at, int until, String... link) {
        fault(Kind.LOST, at, until, 0, link);
    }

    public void delay(int at, int until, int millis, String... link) {
        fault(Kind.LATE, at, until, millis, link);
    }

    /// Makes a link flaky for a few seconds, so that old messages arrive while new ones get lost.
    public void flaky(StoryRandom random, int start, String... link) {
        int at = start;
        for (int left = 1 + random.nextInt(4); left > 0; left--) {
            int until = at + (random.nextBoolean() ? random.logUniform(10, 600) : random.longDelay());
            switch (random.nextInt(5)) {
                case 0 -> {}
                case 1, 2 -> lose(at, until, link);
                default -> fault(random.lateOrTwice(), at, until, random.delay(), link);
            }
            at = until;
        }
    }

    /// Returns when the network has healed and all delayed messages have arrived, if that's after the last request.
    /// The story then needs one more request, because its faults end with the last one.
    public OptionalInt outlastingFaultsEnd() {
        int last = requests.stream().mapToInt(ClientRequest::at).max().orElse(0);
        return faults.stream()
                .filter(it -> it.kind().hitsLink())
                .mapToInt(it -> it.until() + it.amount())
                .filter(it -> it > last)
                .max();
    }

    public void sortRequests() {
        requests.sort(Comparator.comparingInt(ClientRequest::at));
    }

    public void replaceRequests(UnaryOperator<ClientRequest> change) {
        requests.replaceAll(change);
    }

    public Story build(int servers, long seed, List<ClientRequest> last) {
        return new Story(servers, seed, requests, faults, last);
    }

    public Story build(int servers, long seed) {
        return build(servers, seed, List.of());
    }

    /// Builds a story with a fixed seed, for measurements.
    public Story build(int servers) {
        return build(servers, 1);
    }
}
