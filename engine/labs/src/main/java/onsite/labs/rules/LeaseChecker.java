package onsite.labs.rules;

import static onsite.labs.rules.OnlyOneWriterRules.ACQUIRE;
import static onsite.labs.rules.OnlyOneWriterRules.LOCK;
import static onsite.labs.rules.OnlyOneWriterRules.RELEASE;
import static onsite.labs.rules.OnlyOneWriterRules.RENEW;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.labs.world.CompletedRequest;
import onsite.labs.world.Fault;
import onsite.labs.world.RuleViolation;
import onsite.labs.world.SimulatedRun;

/// Checks the lock's leases in a run of [OnlyOneWriterRules], from the workers' point of view.
final class LeaseChecker {
    /// The minimum lease length, in milliseconds from the request.
    static final int LEASE = 1_000;

    /// The maximum lease length, in milliseconds from the response.
    static final int FREE = 1_500;

    private final SimulatedRun run;
    private final boolean crashes;
    private final List<CompletedRequest> grants;
    private final Map<Integer, List<CompletedRequest>> byWorker;

    /// @param crashes whether the lock's server has to allow for a crash before each start
    LeaseChecker(SimulatedRun run, boolean crashes) {
        this.run = run;
        this.crashes = crashes;
        this.grants = run.answers().stream().filter(LeaseChecker::isGrant).toList();
        this.byWorker = run.answers().stream().collect(Collectors.groupingBy(LeaseChecker::worker));
    }

    static boolean isGrant(CompletedRequest answer) {
        return answer.is(ACQUIRE) && answer.result() instanceof Long token && token > 0;
    }

    static int worker(CompletedRequest answer) {
        return answer.request().client();
    }

    private static boolean startsLease(CompletedRequest answer) {
        return isGrant(answer) || (answer.is(RENEW) && Objects.equals(answer.result(), true));
    }

    /// The requests of the same worker.
    private Stream<CompletedRequest> own(CompletedRequest answer) {
        return byWorker.getOrDefault(worker(answer), List.of()).stream();
    }

    /// Returns the request that granted this worker its token.
    CompletedRequest grant(CompletedRequest answer) {
        return own(answer).filter(LeaseChecker::isGrant).findFirst().orElseThrow();
    }

    /// Returns the request that started a worker's lease, if the lease still holds when `moment` ends.
    ///
    /// @param worker any of its requests
    Optional<CompletedRequest> lasting(CompletedRequest worker, CompletedRequest moment) {
        List<CompletedRequest> begun = own(worker)
                .filter(it -> it.startPosition() < moment.endPosition())
                .toList();
        if (begun.stream().anyMatch(it -> it.is(RELEASE) && it.outcome() != CompletedRequest.Outcome.REFUSED)) {
            return Optional.empty();
        }
        return begun.reversed().stream()
                .filter(LeaseChecker::startsLease)
                .findFirst()
                .filter(it -> moment.end() < it.start() + LEASE);
    }

    Optional<RuleViolation> wrong() {
        return repeatedToken().or(() -> first(this::wrong));
    }

    /// Returns the mistake in the earliest response that has one.
    Optional<RuleViolation> first(Function<CompletedRequest, Optional<RuleViolation>> check) {
        return run.answers().stream()
                .filter(CompletedRequest::isOk)
                .flatMap(it -> check.apply(it).stream())
                .findFirst();
    }

    private Optional<RuleViolation> repeatedToken() {
        Map<String, CompletedRequest> seen = new HashMap<>();
        for (CompletedRequest grant : grants) {
            CompletedRequest first = seen.putIfAbsent(String.valueOf(grant.result()), grant);
            if (first != null) {
                return Optional.of(RuleViolation.in(
                        List.of(first, grant),
                        "Clients %d and %d both get the token %s."
                                .formatted(worker(first), worker(grant), grant.result())));
            }
        }
        return Optional.empty();
    }

    private Optional<RuleViolation> wrong(CompletedRequest answer) {
        if (answer.is(ACQUIRE)) {
            return isGrant(answer) ? secondHolder(answer) : stuck(answer);
        }
        if (answer.is(RENEW)) {
            return startsLease(answer) ? lateRenewal(answer) : deniedRenewal(answer);
        }
        return Optional.empty();
    }

    /// Checks mutual exclusion. Only the previous holder matters: the one before it was checked at the previous
    /// grant.
    private Optional<RuleViolation> secondHolder(CompletedRequest grant) {
        int place = grants.indexOf(grant);
        return place == 0
                ? Optional.empty()
                : lasting(grants.get(place - 1), grant)
                        .map(lease -> RuleViolation.in(
                                List.of(lease, grant),
                                "Client %d gets the lock, but client %d's lease lasts for another %d ms."
                                        .formatted(worker(grant), worker(lease), lease.start() + LEASE - grant.end())));
    }

    /// Finds a renewal after the lock went to another worker. [#secondHolder] catches one that overlaps the next
    /// grant.
    private Optional<RuleViolation> lateRenewal(CompletedRequest renewal) {
        int next = grants.indexOf(grant(renewal)) + 1;
        if (next == grants.size() || !grants.get(next).before(renewal)) {
            return Optional.empty();
        }
        return Optional.of(RuleViolation.in(
                List.of(grants.get(next), renewal),
                "Client %d renews its lease, although the lock has gone to client %d."
                        .formatted(worker(renewal), worker(grants.get(next)))));
    }

    private Optional<RuleViolation> deniedRenewal(CompletedRequest renewal) {
        return lasting(renewal, renewal)
                .filter(lease -> !wasDown(lease.start(), renewal.end()))
                .map(lease -> RuleViolation.in(
                        List.of(lease, renewal),
                        "Client %d can't renew its lease, although it lasts for another %d ms."
                                .formatted(worker(renewal), lease.start() + LEASE - renewal.end())));
    }

    private Optional<RuleViolation> stuck(CompletedRequest denied) {
        int since = denied.start() - FREE;
        if ((crashes && since < 0) || wasDown(since + 1, denied.end())) {
            return Optional.empty();
        }
        List<CompletedRequest> leases = run.answers().stream()
                .filter(it -> !denied.before(it))
                .filter(it -> startsLease(it)
                        || (it.outcome() == CompletedRequest.Outcome.UNKNOWN && (it.is(ACQUIRE) || it.is(RENEW))))
                .toList();
        if (leases.stream().anyMatch(it -> it.end() > since && mayHold(it, denied))) {
            return Optional.empty();
        }
        String cant = "Client %d can't get the lock, although ".formatted(worker(denied));
        Optional<CompletedRequest> last =
                leases.reversed().stream().filter(CompletedRequest::isOk).findFirst();
        if (last.isEmpty()) {
            return Optional.of(RuleViolation.in(denied, cant + "nobody has it."));
        }
        CompletedRequest lease = last.get();
        return release(lease, denied)
                .map(it -> RuleViolation.in(
                        List.of(it, denied), cant + "client %d has released it.".formatted(worker(it))))
                .or(() -> Optional.of(RuleViolation.in(
                        List.of(lease, denied),
                        cant
                                + String.format(
                                        Locale.US,
                                        "client %d's lease began %,d ms ago.",
                                        worker(lease),
                                        denied.start() - lease.end()))));
    }

    /// Whether a lease may still be held: its worker didn't release the lock, and nobody else got it afterward.
    private boolean mayHold(CompletedRequest lease, CompletedRequest denied) {
        return !lease.isOk()
                || (release(lease, denied).isEmpty()
                        && grants.stream().noneMatch(it -> lease.before(it) && it.before(denied)));
    }

    private Optional<CompletedRequest> release(CompletedRequest lease, CompletedRequest denied) {
        return own(lease)
                .filter(it -> it.is(RELEASE) && it.isOk() && it.before(denied))
                .findFirst();
    }

    private boolean wasDown(int from, int to) {
        return run.faults().stream().anyMatch(it -> it.hits(Fault.Kind.CRASH, LOCK) && it.overlaps(from, to));
    }
}
