package onsite.tests.variants;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import onsite.exercise.Parameter;
import onsite.exercise.Signature;
import onsite.tests.Calls;
import onsite.tests.Calls.Call;
import onsite.tests.Rand;

/// Makes a new sequence of calls out of several others, to reach states that their author didn't think of.
///
/// It joins them, and leaves out a random set of methods. That's swarm testing (Groce and others, 2012): without the
/// methods that undo or only look, the rest get further. Then it may push the times, or one number, to the limit of the
/// constraints, where sentinel values fail.
///
/// @param valid whether a sequence meets the constraints
public record CallFuzzer(Signature.ClassOf type, Predicate<Calls> valid) {
    /// Parameters with these names are points in time, and move together. `time` is that of the call itself.
    private static final Set<String> MOMENTS = Set.of("time", "until", "since", "moment", "start", "end", "oldStart");

    private static final int CALLS_MAX = 50;
    private static final int STEP_MAX = 1 << 19;

    /// Empty if the joined calls break a constraint.
    public Optional<Calls> fuzz(List<Calls> sources, Rand random) {
        return Optional.of(joined(sources, random))
                .filter(calls -> !calls.calls().isEmpty() && valid.test(calls))
                .map(calls -> random.chance(0.25) ? withExtremeNumber(calls, random) : calls)
                .map(calls -> random.chance(0.25) ? furthest(shift -> delayed(calls, shift)) : calls);
    }

    private Calls joined(List<Calls> sources, Rand random) {
        var methods = new HashSet<String>();
        for (var method : type.methods()) {
            if (random.chance(0.6)) {
                methods.add(method.name());
            }
        }
        var joined = new ArrayList<Call>();
        int now = 0;
        for (Calls source : sources) {
            int before = 0;
            for (Call call : source.calls()) {
                // A few of the other calls stay, or there might be nothing to work on.
                if (joined.size() < CALLS_MAX && (methods.contains(call.method()) || random.chance(0.1))) {
                    now += time(call) - before;
                    joined.add(delayed(call, now - time(call)));
                }
                before = time(call);
            }
        }
        return new Calls(sources.getFirst().constructor(), joined);
    }

    private Calls withExtremeNumber(Calls calls, Rand random) {
        int index = random.between(0, calls.calls().size() - 1);
        Call call = calls.calls().get(index);
        int argument = random.between(0, Math.max(0, call.arguments().size() - 1));
        int sign = random.pick(1, 1, -1);
        if (call.arguments().isEmpty() || !(call.arguments().get(argument) instanceof Integer number)) {
            return calls;
        }
        return furthest(step -> {
            var arguments = new ArrayList<>(call.arguments());
            arguments.set(argument, number + sign * step);
            var changed = new ArrayList<>(calls.calls());
            changed.set(index, new Call(call.method(), arguments));
            return new Calls(calls.constructor(), changed);
        });
    }

    /// Applies a change by the largest valid amount, up to about a million.
    private Calls furthest(IntFunction<Calls> change) {
        int amount = 0;
        for (int step = STEP_MAX; step > 0; step /= 2) {
            if (valid.test(change.apply(amount + step))) {
                amount += step;
            }
        }
        return change.apply(amount);
    }

    private Calls delayed(Calls calls, int shift) {
        return new Calls(
                calls.constructor(),
                calls.calls().stream().map(call -> delayed(call, shift)).toList());
    }

    private Call delayed(Call call, int shift) {
        List<String> names = parameters(call);
        var arguments = new ArrayList<>(call.arguments());
        for (int i = 0; i < names.size(); i++) {
            if (MOMENTS.contains(names.get(i)) && arguments.get(i) instanceof Integer moment) {
                arguments.set(i, Math.max(Math.min(moment, 1), moment + shift));
            }
        }
        return new Call(call.method(), arguments);
    }

    private int time(Call call) {
        int index = parameters(call).indexOf("time");
        return index < 0 ? 0 : call.intAt(index);
    }

    private List<String> parameters(Call call) {
        return type.method(call.method()).orElseThrow().parameters().stream()
                .map(Parameter::name)
                .toList();
    }
}
