import static onsite.tests.Values.*;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import onsite.tests.*;

public final class Tests implements TestSuite {
    @Override
    public void define(Suite suite) {
        suite.edge("one ticket", trip("JFK ZRH"));
        suite.edge("a round trip", trip("JFK AMS JFK"));
        suite.edge("the same ticket three times", trip("JFK AMS JFK AMS JFK AMS"));
        suite.edge("a long dead end", trip("JFK ZRH JFK AMS BOS CDG"));
        suite.edge("a dead end with a cycle", trip("JFK ZRH JFK AMS BOS AMS"));
        suite.edge("a detour in the middle", trip("JFK OSL ZRH SEA OSL AMS"));
        suite.edge("codes that differ in the last letter", trip("JFK AAZ JFK AAB JFK AAA JFK"));
        suite.extreme("9,000 equal round trips", trip("JFK ZRH ".repeat(9_000) + "JFK AMS"));
        suite.extreme("round trips to 9,999 airports", roundTrips(9_999));
        suite.random(
                "few airports",
                40,
                r -> walk(r, "JFK", r.between(1, 8), strings("JFK", "AMS", "ZRH")));
        suite.random(
                "more airports",
                40,
                r -> walk(r, "JFK", r.between(5, 11), strings("JFK", "AMS", "BOS", "OSL", "ZRH")));
        suite.random(
                "codes with the same letters",
                40,
                r ->
                        walk(
                                r,
                                "JFK",
                                r.between(7, 11),
                                strings("JFK", "KFJ", "AAZ", "ABA", "AZA", "BAA")));
        suite.scale(
                "a large dead end",
                including(300, sizesUpTo(20_000)),
                (r, n) ->
                        walk(r, "JFK ZRH JFK AMS", n - 3, r.words(n / 20 + 5, 3, 3, "ABCDEFGHI")));
        suite.extreme("149 equal round trips", trip("JFK ZRH ".repeat(149) + "JFK AMS"));
        suite.extreme("round trips to 149 airports", roundTrips(149));
    }

    private static Input walk(Rand r, String start, int flights, String[] airports) {
        List<String> stops = new ArrayList<>(List.of(start.split(" ")));
        int length = stops.size() + flights;
        while (stops.size() < length) {
            String next = r.pick(airports);
            if (!next.equals(stops.getLast())) {
                stops.add(next);
            }
        }
        return trip(String.join(" ", stops));
    }

    /// The tickets of a trip, shuffled.
    private static Input trip(String airports) {
        String[] stops = airports.split(" ");
        int[] order = Rand.seeded(airports.hashCode()).permutation(stops.length - 1);
        return input(Arrays.stream(order).mapToObj(i -> List.of(stops[i], stops[i + 1])).toList());
    }

    /// The trip ends at the airport that comes first alphabetically.
    private static Input roundTrips(int n) {
        var stops = new StringBuilder("JFK");
        for (int i = 26 * 26 * 26 - n; i < 26 * 26 * 26; i++) {
            stops.append(' ').append((char) ('A' + i / 676)).append((char) ('A' + i / 26 % 26));
            stops.append((char) ('A' + i % 26)).append(" JFK");
        }
        return trip(stops + " AAA");
    }

    static void valid(List<List<String>> tickets) {
        require(!tickets.isEmpty() && tickets.size() <= 20_000, "there are 1 to 20,000 tickets");
        Map<String, Integer> surplus = new HashMap<>(Map.of("JFK", 1));
        Map<String, List<String>> flights = new HashMap<>();
        for (List<String> ticket : tickets) {
            require(
                    ticket.size() == 2
                            && ticket.stream().allMatch(code -> code.matches("[A-Z]{3}")),
                    "a ticket has two codes of three uppercase letters");
            require(
                    !ticket.get(0).equals(ticket.get(1)),
                    "a ticket connects two different airports");
            surplus.merge(ticket.get(0), -1, Integer::sum);
            surplus.merge(ticket.get(1), 1, Integer::sum);
            flights.computeIfAbsent(ticket.get(0), from -> new ArrayList<>()).add(ticket.get(1));
        }
        Deque<String> reached = new ArrayDeque<>(List.of("JFK"));
        while (!reached.isEmpty()) {
            List<String> next = flights.remove(reached.pop());
            reached.addAll(next == null ? List.of() : next);
        }
        require(
                flights.isEmpty() && Collections.min(surplus.values()) >= 0,
                "there's a trip from JFK that uses every ticket");
    }

    static void known(List<List<String>> tickets) {
        require(tickets.size() <= 300, "What if there are 20,000 tickets?");
    }
}
