package onsite.labs.rules;

import java.util.List;
import java.util.Optional;
import onsite.labs.rules.TripVendor.Order;
import onsite.labs.world.CompletedRequest;
import onsite.labs.world.Fault;
import onsite.labs.world.JsonValues;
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
                .or(() -> answers.stream().flatMap(it -> wrong(it).stream()).findFirst())
                .or(this::leftOver);
    }

    private Optional<RuleViolation> twice() {
        for (String vendor : TripVendor.NAMES) {
            List<Order> orders = orders(vendor);
            for (Order each : orders) {
                if (each.accepted()
                        && orders.stream().filter(it -> it.holds(each.at())).count() > 1) {
                    return Optional.of(
                            RuleViolation.at(each.at(), "%s twice.".formatted(capital(booked(vendor, "is")))));
                }
            }
        }
        return Optional.empty();
    }

    private Optional<RuleViolation> chargedEarly() {
        for (Order charge : orders(TripVendor.CARD)) {
            for (String vendor : List.of(TripVendor.FLIGHTS, TripVendor.HOTEL)) {
                if (orders(vendor).stream().noneMatch(it -> it.accepted() && it.at() < charge.at())) {
                    return Optional.of(RuleViolation.at(
                            charge.at(), "n1 tries to charge the card before %s.".formatted(booked(vendor, "is"))));
                }
            }
        }
        return Optional.empty();
    }

    private Optional<RuleViolation> wrong(CompletedRequest answer) {
        if (!answer.isOk()) {
            boolean crashed = run.faults().stream()
                    .anyMatch(it ->
                            it.hits(Fault.Kind.CRASH, answer.server()) && it.overlaps(answer.start(), answer.end()));
            String sentence = answer.outcome() == CompletedRequest.Outcome.REFUSED
                    ? "n1 refuses the request for " + name + ", instead of replying true or false."
                    : "The customer gets no response about " + name + " within 2 seconds.";
            return crashed ? Optional.empty() : Optional.of(RuleViolation.in(answer, sentence));
        }
        if (!(answer.result() instanceof Boolean confirmed)) {
            return Optional.of(RuleViolation.in(
                    answer, "n1 replies %s, instead of true or false.".formatted(JsonValues.text(answer.result()))));
        }
        CompletedRequest first =
                answers.stream().filter(CompletedRequest::isOk).findFirst().orElseThrow();
        if (!confirmed.equals(first.result())) {
            return Optional.of(RuleViolation.in(
                    List.of(first, answer),
                    "For %s, n1 first replies %s, and then %s.".formatted(name, first.result(), confirmed)));
        }
        return confirmed ? incomplete(answer) : givenUp(answer);
    }

    private Optional<RuleViolation> incomplete(CompletedRequest confirmed) {
        for (String vendor : TripVendor.NAMES) {
            int replied = confirmed.end() - 1;
            Optional<Order> order =
                    orders(vendor).stream().filter(it -> it.holds(replied)).findFirst();
            if (order.isEmpty()) {
                return Optional.of(RuleViolation.in(
                        confirmed, "n1 confirms the trip, but %s.".formatted(booked(vendor, "isn't"))));
            }
            if (order.get().canceled() != TripVendor.NEVER) {
                String sentence = "n1 confirms the trip to %s, and then %s.".formatted(name, canceled(vendor));
                return Optional.of(new RuleViolation(
                        sentence, List.of(confirmed), order.get().canceled(), 0));
            }
        }
        return Optional.empty();
    }

    private Optional<RuleViolation> givenUp(CompletedRequest failed) {
        boolean refused = TripVendor.NAMES.stream()
                .flatMap(it -> orders(it).stream())
                .anyMatch(it -> !it.accepted() && it.at() < failed.end());
        boolean troubled = run.faults().stream().anyMatch(it -> it.at() <= failed.end())
                || run.answers().stream()
                        .anyMatch(it -> it.is(TripVendor.FAIL_CANCELLATIONS) && it.start() <= failed.end());
        return refused || (troubled && !answers.stream().allMatch(CompletedRequest::last))
                ? Optional.empty()
                : Optional.of(RuleViolation.in(
                        failed,
                        "Everything works and nobody has refused, but n1 gives up on the trip to %s.".formatted(name)));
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
                answers.stream().filter(it -> Boolean.FALSE.equals(it.result())).findFirst();
        if (failed.isPresent()) {
            String sentence = "The customer hears that the trip failed, but %s.".formatted(left);
            return Optional.of(new RuleViolation(
                    sentence,
                    List.of(failed.get()),
                    Math.max(settled, failed.get().end()),
                    0));
        }
        if (answers.stream().allMatch(it -> it.last() || it.outcome() == CompletedRequest.Outcome.REFUSED)) {
            return Optional.of(RuleViolation.at(settled, "n1 hasn't accepted the request, but %s.".formatted(left)));
        }
        return TripVendor.NAMES.stream()
                .filter(it -> !holding.contains(it))
                .findFirst()
                .map(missing ->
                        RuleViolation.at(settled, "In the end, %s, but %s.".formatted(left, booked(missing, "isn't"))));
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

    private static String capital(String text) {
        return Character.toUpperCase(text.charAt(0)) + text.substring(1);
    }
}
