package onsite.labs.rules.shiponce;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import onsite.labs.rules.toolkit.ServerCrashes;
import onsite.labs.world.CompletedRequest;
import onsite.labs.world.JsonValues;
import onsite.labs.world.RuleViolation;
import onsite.labs.world.SimulatedNetwork;
import onsite.labs.world.SimulatedRun;

/// Checks the confirmed orders against the warehouse's shipments.
final class ShipmentChecker {
    private static final Pattern LINE = Pattern.compile("\\d+ \\w+");

    private record Key(String customer, String key) {
        static Key of(CompletedRequest order) {
            return new Key(order.argument(0), order.argument(1));
        }
    }

    private final SimulatedRun run;
    private final boolean exactlyOnce;
    private final List<CompletedRequest> orders;
    private final List<String> lines;

    /// The first reply for each key.
    private final Map<Key, CompletedRequest> confirmed = new LinkedHashMap<>();

    /// @param run one in which every reply to an order is a number
    ShipmentChecker(SimulatedRun run, boolean exactlyOnce) {
        this.run = run;
        this.exactlyOnce = exactlyOnce;
        this.orders = run.answers(ExactlyOnceShippingRules.ORDER);
        this.lines = lines(run);
        orders.stream().filter(CompletedRequest::isOk).forEach(it -> confirmed.putIfAbsent(Key.of(it), it));
    }

    static List<String> lines(SimulatedRun run) {
        return run.files(OrderBroker.WAREHOUSE)
                .getOrDefault("shipments", "")
                .lines()
                .toList();
    }

    private static String item(CompletedRequest order) {
        return order.argument(2);
    }

    private static String line(CompletedRequest order) {
        return order.result() + " " + item(order);
    }

    Optional<RuleViolation> wrong() {
        return ServerCrashes.of(run)
                .unresponsive(run, this::reusesKey)
                .or(this::wrongNumber)
                .or(this::malformedLine)
                .or(this::missing)
                .or(this::surplus)
                .or(this::restless);
    }

    /// Whether n1 may have seen this idempotency key with another item.
    private boolean reusesKey(CompletedRequest refused) {
        CompletedRequest first = confirmed.get(Key.of(refused));
        if (first != null && first.before(refused)) {
            return !item(first).equals(item(refused));
        }
        return orders.stream()
                .anyMatch(it -> Key.of(it).equals(Key.of(refused))
                        && !item(it).equals(item(refused))
                        && !it.isRefused()
                        && it.start() <= refused.end());
    }

    private Optional<RuleViolation> wrongNumber() {
        var byNumber = new HashMap<String, CompletedRequest>();
        for (CompletedRequest each :
                orders.stream().filter(CompletedRequest::isOk).toList()) {
            Key key = Key.of(each);
            CompletedRequest first = confirmed.getOrDefault(key, each);
            CompletedRequest other = byNumber.computeIfAbsent(String.valueOf(each.result()), _ -> each);
            if (!item(first).equals(item(each))) {
                return RuleViolation.in(first, each)
                        .because(
                                "n1 accepts %s's key %s for %s, although it was for %s.",
                                key.customer, key.key, item(each), item(first));
            }
            if (!line(first).equals(line(each))) {
                return RuleViolation.in(first, each)
                        .because(
                                "One purchase of %s gets two numbers: %s and %s.",
                                item(each), first.result(), each.result());
            }
            if (!Key.of(other).equals(key)) {
                return RuleViolation.in(other, each)
                        .because("Two different purchases both get the number %s.", each.result());
            }
        }
        return Optional.empty();
    }

    private Optional<RuleViolation> malformedLine() {
        return lines.stream()
                .filter(it -> !LINE.matcher(it).matches())
                .findFirst()
                .flatMap(it -> RuleViolation.at(run.now())
                        .because(
                                "The file shipments has the line %s instead of one like \"1 tea\".",
                                JsonValues.text(it)));
    }

    private Optional<RuleViolation> missing() {
        return confirmed.values().stream()
                .filter(it -> !lines.contains(line(it)))
                .findFirst()
                .flatMap(it -> RuleViolation.in(it)
                        .noticedAt(run.now())
                        .because("n1 has confirmed order %s, but the %s isn't shipped.", it.result(), item(it)));
    }

    private Optional<RuleViolation> surplus() {
        Set<String> told =
                confirmed.values().stream().map(ShipmentChecker::line).collect(Collectors.toSet());
        Set<String> published = ExactlyOnceShippingRules.broker(run).events().stream()
                .map(OrderBroker.Event::order)
                .collect(Collectors.toSet());
        var numbers = new HashSet<String>();
        var untold = new ArrayList<String>();
        for (String line : new LinkedHashSet<>(lines)) {
            String[] words = line.split(" ", 2);
            int times = Collections.frequency(lines, line);
            String sentence = "";
            if (!told.contains(line)) {
                untold.add(words[1]);
            }
            if (!numbers.add(words[0])) {
                sentence = "n2 ships two different items as order " + words[0] + ".";
            } else if (!told.contains(line) && !areUnanswered(untold)) {
                sentence = "n2 ships \"%s\", but no customer has an order like that.".formatted(line);
            } else if (times > 1 && exactlyOnce) {
                sentence = "n2 ships order %s %s.".formatted(words[0], times == 2 ? "twice" : times + " times");
            } else if (!published.contains(line)) {
                sentence = "n2 ships order " + words[0] + ", which the broker never delivered.";
            }
            if (!sentence.isEmpty()) {
                return RuleViolation.at(run.now()).because(sentence);
            }
        }
        return Optional.empty();
    }

    /// Whether there are enough unanswered orders to explain these items.
    private boolean areUnanswered(List<String> items) {
        List<CompletedRequest> open = orders.stream()
                .filter(it -> it.isUnknown() && !confirmed.containsKey(Key.of(it)))
                .toList();
        String item = items.getLast();
        long ofThisItem = open.stream()
                .filter(it -> item(it).equals(item))
                .map(Key::of)
                .distinct()
                .count();
        return Collections.frequency(items, item) <= ofThisItem
                && items.size() <= open.stream().map(Key::of).distinct().count();
    }

    private Optional<RuleViolation> restless() {
        OrderBroker broker = ExactlyOnceShippingRules.broker(run);
        int settled = run.calmSince() + ExactlyOnceShippingRules.SETTLING + SimulatedNetwork.MILLISECONDS;
        String although = "Everything has worked for 5 seconds, but ";
        for (OrderBroker.Event each : broker.events()) {
            // A message that was published just in time needs a moment to be acknowledged.
            boolean publishes = each.step() == OrderBroker.Step.PUBLISHED;
            if (each.at() > settled + (publishes ? 0 : 100)) {
                String number = each.order().split(" ", 2)[0];
                String does = publishes ? "n1 still publishes" : "n2 hasn't acknowledged";
                return RuleViolation.at(each.at()).because(although + does + " order " + number + ".");
            }
        }
        return Optional.empty();
    }
}
