package onsite.labs.rules.bookatrip;

import java.util.List;
import java.util.Optional;
import onsite.exercise.text.HumanFormat;
import onsite.labs.rules.bookatrip.TripVendor.Order;
import onsite.labs.world.CompletedRequest;
import onsite.labs.world.Fault;
import onsite.labs.world.RuleViolation;
import onsite.labs.world.SimulatedRun;

/// Checks a customer's responses about one trip against the [TripVendor]s' orders for it.
///
/// @param answers all requests to book it; at least one
/// @param settled the end of the recovery time
record TripChecker(SimulatedRun run, String name, List<CompletedRequest> answers, int settled) {
    static final String BOOK = "book";

    Optional<RuleViolation> wrong() {
        return twice().or(this::chargedEarly)
                .or(() -> RuleViolation.first(answers, this::wrong))
                .or(this::leftOver);
    }

    private Optional<RuleViolation> twice() {
        for (String vendor : TripVendor.NAMES) {
            List<Order> orders = orders(vendor);
            for (Order each : orders) {
                if (each.accepted()
                        && orders.stream().filter(it -> it.holds(each.at())).count() > 1) {
                    return RuleViolation.at(each.at())
                            .because("%s twice.", HumanFormat.capitalize(booked(vendor, "is")));
                }
            }
        }
        return Optional.empty();
    }

    private Optional<RuleViolation> chargedEarly() {
        for (Order charge : orders(TripVendor.CARD)) {
            for (String vendor : List.of(TripVendor.FLIGHTS, TripVendor.HOTEL)) {
                if (orders(vendor).stream().noneMatch(it -> it.accepted() && it.at() < charge.at())) {
                    return RuleViolation.at(charge.at())
                            .because("n1 tries to charge the card before %s.", booked(vendor, "is"));
                }
            }
        }
        return Optional.empty();
    }

    private Optional<RuleViolation> wrong(CompletedRequest answer) {
        if (!answer.isOk()) {
            boolean crashed = run.hasFault(
                    it -> it.hits(Fault.Kind.CRASH, answer.server()) && it.overlaps(answer.start(), answer.end()));
            String sentence = answer.isRefused()
                    ? "n1 refuses the request for " + name + ", instead of replying true or false."
                    : "The customer gets no response about " + name + " within 2 seconds.";
            return crashed ? Optional.empty() : RuleViolation.in(answer).because(sentence);
        }
        if (!(answer.result() instanceof Boolean confirmed)) {
            return RuleViolation.in(answer).because("n1 replies %s, instead of true or false.", answer.resultText());
        }
        CompletedRequest first =
                answers.stream().filter(CompletedRequest::isOk).findFirst().orElseThrow();
        if (!confirmed.equals(first.result())) {
            return RuleViolation.in(first, answer)
                    .because("For %s, n1 first replies %s, and then %s.", name, first.result(), confirmed);
        }
        return confirmed ? incomplete(answer) : givenUp(answer);
    }

    private Optional<RuleViolation> incomplete(CompletedRequest confirmed) {
        for (String vendor : TripVendor.NAMES) {
            int replied = confirmed.end() - 1;
            Optional<Order> order =
                    orders(vendor).stream().filter(it -> it.holds(replied)).findFirst();
            if (order.isEmpty()) {
                return RuleViolation.in(confirmed).because("n1 confirms the trip, but %s.", booked(vendor, "isn't"));
            }
            if (order.get().canceled() != TripVendor.NEVER) {
                return RuleViolation.in(confirmed)
                        .noticedAt(order.get().canceled())
                        .because("n1 confirms the trip to %s, and then %s.", name, canceled(vendor));
            }
        }
        return Optional.empty();
    }

    private Optional<RuleViolation> givenUp(CompletedRequest failed) {
        boolean refused = TripVendor.NAMES.stream()
                .flatMap(it -> orders(it).stream())
                .anyMatch(it -> !it.accepted() && it.at() < failed.end());
        boolean troubled = run.hasFault(it -> it.at() <= failed.end())
                || run.answers().stream()
                        .anyMatch(it -> it.is(TripVendor.FAIL_CANCELLATIONS) && it.start() <= failed.end());
        return refused || (troubled && !answers.stream().allMatch(CompletedRequest::last))
                ? Optional.empty()
                : RuleViolation.in(failed)
                        .because("Everything works and nobody has refused, but n1 gives up on the trip to %s.", name);
    }

    private Optional<RuleViolation> leftOver() {
        List<String> holding = TripVendor.NAMES.stream()
                .filter(it -> orders(it).stream().anyMatch(order -> order.holds(settled)))
                .toList();
        if (holding.isEmpty()) {
            return Optional.empty();
        }
        String left = booked(holding.getLast(), "stays");
        Optional<CompletedRequest> failed =
                answers.stream().filter(it -> it.returned(false)).findFirst();
        if (failed.isPresent()) {
            return RuleViolation.in(failed.get())
                    .noticedAt(Math.max(settled, failed.get().end()))
                    .because("The customer hears that the trip failed, but %s.", left);
        }
        if (answers.stream().allMatch(it -> it.last() || it.isRefused())) {
            return RuleViolation.at(settled).because("n1 hasn't accepted the request, but %s.", left);
        }
        return TripVendor.NAMES.stream()
                .filter(it -> !holding.contains(it))
                .findFirst()
                .flatMap(missing ->
                        RuleViolation.at(settled).because("In the end, %s, but %s.", left, booked(missing, "isn't")));
    }

    private List<Order> orders(String vendor) {
        return run.service(vendor, TripVendor.class).orders(name);
    }

    /// Such as `the room in Rome stays booked`.
    private String booked(String vendor, String verb) {
        return switch (vendor) {
            case TripVendor.FLIGHTS -> "the flight to %s %s booked".formatted(name, verb);
            case TripVendor.HOTEL -> "the room in %s %s booked".formatted(name, verb);
            default -> "the card %s charged for %s".formatted(verb, name);
        };
    }

    private static String canceled(String vendor) {
        return switch (vendor) {
            case TripVendor.FLIGHTS -> "the flight gets canceled";
            case TripVendor.HOTEL -> "the room gets canceled";
            default -> "the charge gets refunded";
        };
    }
}
