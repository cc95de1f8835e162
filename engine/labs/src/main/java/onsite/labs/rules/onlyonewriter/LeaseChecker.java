package onsite.labs.rules.onlyonewriter;

import static onsite.labs.rules.onlyonewriter.LeaseRules.ACQUIRE;
import static onsite.labs.rules.onlyonewriter.LeaseRules.LOCK;
import static onsite.labs.rules.onlyonewriter.LeaseRules.RELEASE;
import static onsite.labs.rules.onlyonewriter.LeaseRules.RENEW;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.labs.world.CompletedRequest;
import onsite.labs.world.Fault;
import onsite.labs.world.RuleViolation;
import onsite.labs.world.SimulatedRun;

/// Checks the lock's leases in a run of [LeaseRules], from the workers' point of view.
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
        this.grants = run.answers(LeaseChecker::isGrant);
        this.byWorker = run.answers().stream().collect(Collectors.groupingBy(CompletedRequest::client));
    }

    static boolean isGrant(CompletedRequest answer) {
        return answer.is(ACQUIRE) && answer.result() instanceof Long token && token > 0;
    }

    private static boolean startsLease(CompletedRequest answer) {
        return isGrant(answer) || (answer.is(RENEW) && answer.returned(true));
    }

    /// The requests of the same worker.
    private Stream<CompletedRequest> own(CompletedRequest answer) {
        return byWorker.getOrDefault(answer.client(), List.of()).stream();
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
        if (begun.stream().anyMatch(it -> it.is(RELEASE) && !it.isRefused())) {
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
        return RuleViolation.first(run.answers(CompletedRequest::isOk), check);
    }

    private Optional<RuleViolation> repeatedToken() {
        Map<String, CompletedRequest> seen = new HashMap<>();
        for (CompletedRequest grant : grants) {
            CompletedRequest first = seen.putIfAbsent(String.valueOf(grant.result()), grant);
            if (first != null) {
                return RuleViolation.in(first, grant)
                        .because(
                                "Clients %d and %d both get the token %s.",
                                first.client(), grant.client(), grant.result());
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
        if (place == 0) {
            return Optional.empty();
        }
        return lasting(grants.get(place - 1), grant)
                .flatMap(lease -> RuleViolation.in(lease, grant)
                        .because(
                                "Client %d gets the lock, but client %d's lease lasts for another %d ms.",
                                grant.client(), lease.client(), lease.start() + LEASE - grant.end()));
    }

    /// Finds a renewal after the lock went to another worker. [#secondHolder] catches one that overlaps the next
    /// grant.
    private Optional<RuleViolation> lateRenewal(CompletedRequest renewal) {
        int next = grants.indexOf(grant(renewal)) + 1;
        if (next == grants.size() || !grants.get(next).before(renewal)) {
            return Optional.empty();
        }
        return RuleViolation.in(grants.get(next), renewal)
                .because(
                        "Client %d renews its lease, although the lock has gone to client %d.",
                        renewal.client(), grants.get(next).client());
    }

    private Optional<RuleViolation> deniedRenewal(CompletedRequest renewal) {
        return lasting(renewal, renewal)
                .filter(lease -> !wasDown(lease.start(), renewal.end()))
                .flatMap(lease -> RuleViolation.in(lease, renewal)
                        .because(
                                "Client %d can't renew its lease, although it lasts for another %d ms.",
                                renewal.client(), lease.start() + LEASE - renewal.end()));
    }

    private Optional<RuleViolation> stuck(CompletedRequest denied) {
        int since = denied.start() - FREE;
        if ((crashes && since < 0) || wasDown(since + 1, denied.end())) {
            return Optional.empty();
        }
        List<CompletedRequest> leases = run.answers(
                it -> !denied.before(it) && (startsLease(it) || (it.isUnknown() && (it.is(ACQUIRE) || it.is(RENEW)))));
        if (leases.stream().anyMatch(it -> it.end() > since && mayHold(it, denied))) {
            return Optional.empty();
        }
        String cant = "Client %d can't get the lock, although ".formatted(denied.client());
        Optional<CompletedRequest> last =
                leases.reversed().stream().filter(CompletedRequest::isOk).findFirst();
        if (last.isEmpty()) {
            return RuleViolation.in(denied).because(cant + "nobody has it.");
        }
        CompletedRequest lease = last.get();
        Optional<CompletedRequest> release = release(lease, denied);
        if (release.isPresent()) {
            return RuleViolation.in(release.get(), denied).because(cant + "client %d has released it.", lease.client());
        }
        int age = denied.start() - lease.end();
        return RuleViolation.in(lease, denied)
                .because(cant + "client %d's lease began %,d ms ago.", lease.client(), age);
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
        return run.hasFault(it -> it.hits(Fault.Kind.CRASH, LOCK) && it.overlaps(from, to));
    }
}
