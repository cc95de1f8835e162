package onsite.labs.rules;

import java.util.List;
import java.util.Optional;
import onsite.labs.rules.Vendor.Order;
import onsite.labs.world.Answer;
import onsite.labs.world.Fault;
import onsite.labs.world.Mistake;
import onsite.labs.world.Run;
import onsite.labs.world.Values;

/// Checks a customer's responses about one trip against the [Vendor]s' orders for it.
///
/// @param answers all requests to book it; at least one
/// @param settled the end of the recovery time
record Trip(Run run, String name, List<Answer> answers, int settled) {
    static final String BOOK = "book";

    Optional<Mistake> wrong() {
        return twice().or(this::chargedEarly)
                .or(() -> answers.stream().flatMap(it -> wrong(it).stream()).findFirst())
                .or(this::leftOver);
    }

    private Optional<Mistake> twice() {
        for (String vendor : Vendor.NAMES) {
            List<Order> orders = orders(vendor);
            for (Order each : orders) {
                if (each.accepted()
                        && orders.stream().filter(it -> it.holds(each.at())).count() > 1) {
                    return Optional.of(Mistake.at(each.at(), "%s twice.".formatted(capital(booked(vendor, "is")))));
                }
            }
        }
        return Optional.empty();
    }

    private Optional<Mistake> chargedEarly() {
        for (Order charge : orders(Vendor.CARD)) {
            for (String vendor : List.of(Vendor.FLIGHTS, Vendor.HOTEL)) {
                if (orders(vendor).stream().noneMatch(it -> it.accepted() && it.at() < charge.at())) {
                    return Optional.of(Mistake.at(
                            charge.at(), "n1 tries to charge the card before %s.".formatted(booked(vendor, "is"))));
                }
            }
        }
        return Optional.empty();
    }

    private Optional<Mistake> wrong(Answer answer) {
        if (!answer.isOk()) {
            boolean crashed = run.faults().stream()
                    .anyMatch(it ->
                            it.hits(Fault.Kind.CRASH, answer.server()) && it.overlaps(answer.start(), answer.end()));
            String sentence = answer.outcome() == Answer.Outcome.REFUSED
                    ? "n1 refuses the request for " + name + ", instead of replying true or false."
                    : "The customer gets no response about " + name + " within 2 seconds.";
            return crashed ? Optional.empty() : Optional.of(Mistake.in(answer, sentence));
        }
        if (!(answer.result() instanceof Boolean confirmed)) {
            return Optional.of(Mistake.in(
                    answer, "n1 replies %s, instead of true or false.".formatted(Values.text(answer.result()))));
        }
        Answer first = answers.stream().filter(Answer::isOk).findFirst().orElseThrow();
        if (!confirmed.equals(first.result())) {
            return Optional.of(Mistake.in(
                    List.of(first, answer),
                    "For %s, n1 first replies %s, and then %s.".formatted(name, first.result(), confirmed)));
        }
        return confirmed ? incomplete(answer) : givenUp(answer);
    }

    private Optional<Mistake> incomplete(Answer confirmed) {
        for (String vendor : Vendor.NAMES) {
            int replied = confirmed.end() - 1;
            Optional<Order> order =
                    orders(vendor).stream().filter(it -> it.holds(replied)).findFirst();
            if (order.isEmpty()) {
                return Optional.of(
                        Mistake.in(confirmed, "n1 confirms the trip, but %s.".formatted(booked(vendor, "isn't"))));
            }
            if (order.get().canceled() != Vendor.NEVER) {
                String sentence = "n1 confirms the trip to %s, and then %s.".formatted(name, canceled(vendor));
                return Optional.of(
                        new Mistake(sentence, List.of(confirmed), order.get().canceled(), 0));
            }
        }
        return Optional.empty();
    }

    private Optional<Mistake> givenUp(Answer failed) {
        boolean refused = Vendor.NAMES.stream()
                .flatMap(it -> orders(it).stream())
                .anyMatch(it -> !it.accepted() && it.at() < failed.end());
        boolean troubled = run.faults().stream().anyMatch(it -> it.at() <= failed.end())
                || run.answers().stream()
                        .anyMatch(it -> it.is(Vendor.FAIL_CANCELLATIONS) && it.start() <= failed.end());
        return refused || (troubled && !answers.stream().allMatch(Answer::last))
                ? Optional.empty()
                : Optional.of(Mistake.in(
                        failed,
                        "Everything works and nobody has refused, but n1 gives up on the trip to %s.".formatted(name)));
    }

    private Optional<Mistake> leftOver() {
        List<String> holding = Vendor.NAMES.stream()
                .filter(it -> orders(it).stream().anyMatch(order -> order.holds(settled)))
                .toList();
        if (holding.isEmpty()) {
            return Optional.empty();
        }
        String left = booked(holding.getLast(), "stays");
        Optional<Answer> failed =
                answers.stream().filter(it -> Boolean.FALSE.equals(it.result())).findFirst();
        if (failed.isPresent()) {
            String sentence = "The customer hears that the trip failed, but %s.".formatted(left);
            return Optional.of(new Mistake(
                    sentence,
                    List.of(failed.get()),
                    Math.max(settled, failed.get().end()),
                    0));
        }
        if (answers.stream().allMatch(it -> it.last() || it.outcome() == Answer.Outcome.REFUSED)) {
            return Optional.of(Mistake.at(settled, "n1 hasn't accepted the request, but %s.".formatted(left)));
        }
        return Vendor.NAMES.stream()
                .filter(it -> !holding.contains(it))
                .findFirst()
                .map(missing ->
                        Mistake.at(settled, "In the end, %s, but %s.".formatted(left, booked(missing, "isn't"))));
    }

    private List<Order> orders(String vendor) {
        return run.service(vendor, Vendor.class).orders(name);
    }

    /// Such as `the room in Rome stays booked`.
    private String booked(String vendor, String verb) {
        return switch (vendor) {
            case Vendor.FLIGHTS -> "the flight to %s %s booked".formatted(name, verb);
            case Vendor.HOTEL -> "the room in %s %s booked".formatted(name, verb);
            default -> "the card %s charged for %s".formatted(verb, name);
        };
    }

    private static String canceled(String vendor) {
        return switch (vendor) {
            case Vendor.FLIGHTS -> "the flight gets canceled";
            case Vendor.HOTEL -> "the room gets canceled";
            default -> "the charge gets refunded";
        };
    }

    private static String capital(String text) {
        return Character.toUpperCase(text.charAt(0)) + text.substring(1);
    }
}
