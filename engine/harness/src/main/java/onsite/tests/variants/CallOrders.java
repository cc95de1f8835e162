package onsite.tests.variants;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import onsite.tests.Calls;
import onsite.tests.Calls.Call;

/// Variants of a class problem's input that reorder its calls or their arguments.
final class CallOrders {
    private CallOrders() {}

    static List<Variant<Calls>> all() {
        var all = new ArrayList<Variant<Calls>>();
        all.add(new Variant<>("mostly the first method", CallOrders::mostlyFirst));
        all.add(new Variant<>("one method after the other", CallOrders::grouped));
        for (Variant<long[]> variant : Sequences.all()) {
            all.add(new Variant<>("arguments: " + variant.name(), calls -> rearranged(calls, variant)));
        }
        return all;
    }

    /// Makes about 95% of the calls go to the first method, so that a container fills up before it's queried.
    private static Calls mostlyFirst(Calls calls) {
        String method = calls.calls().getFirst().method();
        List<Call> first = calls.calls().stream()
                .filter(call -> call.method().equals(method))
                .toList();
        List<Call> others = calls.calls().stream()
                .filter(call -> !call.method().equals(method))
                .toList();
        int count = calls.calls().size();
        int rest = Math.min(others.size(), count / 20 + 1);
        var mostly = new ArrayList<Call>();
        for (int i = 0; i < count - rest; i++) {
            mostly.add(first.get(i % first.size()));
        }
        mostly.addAll(others.subList(0, rest));
        return new Calls(calls.constructor(), mostly);
    }

    private static Calls grouped(Calls calls) {
        Map<String, List<Call>> byMethod = new LinkedHashMap<>();
        for (Call call : calls.calls()) {
            byMethod.computeIfAbsent(call.method(), missing -> new ArrayList<>())
                    .add(call);
        }
        return new Calls(
                calls.constructor(),
                byMethod.values().stream().flatMap(List::stream).toList());
    }

    /// Keeps the calls, but applies a sequence variant to the values of each `int` parameter.
    private static Calls rearranged(Calls calls, Variant<long[]> variant) {
        record Place(String method, int argument) {}
        Map<Place, List<Integer>> places = new LinkedHashMap<>();
        for (int i = 0; i < calls.calls().size(); i++) {
            Call call = calls.calls().get(i);
            for (int argument = 0; argument < call.arguments().size(); argument++) {
                if (call.arguments().get(argument) instanceof Integer) {
                    places.computeIfAbsent(new Place(call.method(), argument), missing -> new ArrayList<>())
                            .add(i);
                }
            }
        }
        if (places.isEmpty()) {
            throw new Variant.Misfit("no method takes an int");
        }
        var changed = new ArrayList<>(calls.calls());
        places.forEach((place, indices) -> {
            long[] values = indices.stream()
                    .mapToLong(i -> changed.get(i).intAt(place.argument()))
                    .toArray();
            long[] other = variant.change().apply(values);
            for (int k = 0; k < other.length; k++) {
                Call call = changed.get(indices.get(k));
                var arguments = new ArrayList<>(call.arguments());
                arguments.set(place.argument(), (int) other[k]);
                changed.set(indices.get(k), new Call(call.method(), arguments));
            }
        });
        return new Calls(calls.constructor(), changed);
    }
}
