package onsite.linearizability;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Ordinary Java objects that do what the models describe, and random calls to them.
@SuppressWarnings("ImmutableEnumChecker") // functions without state
enum Plain {
    REGISTER(
            "register",
            Plain::register,
            random -> random.nextBoolean() ? new Call("read", null) : new Call("write", few(random))),
    CAS_REGISTER("cas-register", Plain::register, random -> switch (random.nextInt(3)) {
        case 0 -> new Call("read", null);
        case 1 -> new Call("write", few(random));
        default -> new Call("cas", List.of(few(random), few(random)));
    }),
    KEY_VALUE(
            "kv",
            () -> {
                var text = new StringBuilder();
                return call -> {
                    if (call.function.equals("get")) {
                        return text.toString();
                    }
                    if (call.function.equals("put")) {
                        text.setLength(0);
                    }
                    text.append(call.argument);
                    return null;
                };
            },
            random -> switch (random.nextInt(4)) {
                case 0 -> new Call("put", "" + few(random));
                case 1 -> new Call("append", "" + few(random));
                default -> new Call("get", null);
            }),
    QUEUE("queue", Plain::queue, random -> queueCall(random, few(random))),
    QUEUE_OF_DIFFERENT_VALUES("queue", Plain::queue, random -> queueCall(random, random.nextLong(1_000_000_000))),
    SET(
            "set",
            () -> {
                var set = new TreeSet<Long>();
                return call -> switch (call.function) {
                    case "add" -> set.add((Long) call.argument);
                    case "remove" -> set.remove((Long) call.argument);
                    case "contains" -> set.contains((Long) call.argument);
                    default -> List.copyOf(set);
                };
            },
            random -> random.nextInt(5) == 0
                    ? new Call("read", null)
                    : new Call(List.of("add", "remove", "contains").get(random.nextInt(3)), few(random))),
    COUNTER(
            "counter",
            () -> {
                long[] number = {0};
                return call -> switch (call.function) {
                    case "increment" -> ++number[0];
                    case "decrement" -> --number[0];
                    case "add" -> {
                        number[0] += (Long) Objects.requireNonNull(call.argument);
                        yield null;
                    }
                    default -> number[0];
                };
            },
            random -> switch (random.nextInt(5)) {
                case 0 -> new Call("increment", null);
                case 1 -> new Call("decrement", null);
                case 2 -> new Call("add", few(random));
                default -> new Call("read", null);
            });

    record Call(String function, @Nullable Object argument) {}

    /// Changes the object, and returns what its client gets back.
    interface Body extends Function<Call, @Nullable Object> {}

    final SequentialModel<?> model;
    final Supplier<Body> create;
    final Function<Random, Call> calls;

    Plain(String model, Supplier<Body> create, Function<Random, Call> calls) {
        this.model = Objects.requireNonNull(SequentialModel.byName().get(model));
        this.create = create;
        this.calls = calls;
    }

    private static Long few(Random random) {
        return random.nextLong(3);
    }

    private static Body register() {
        var register = new AtomicReference<@Nullable Object>();
        return call -> {
            if (call.function.equals("read")) {
                return register.get();
            }
            if (call.function.equals("cas")) {
                List<?> pair = (List<?>) Objects.requireNonNull(call.argument);
                boolean same = Objects.equals(register.get(), pair.get(0));
                if (same) {
                    register.set(pair.get(1));
                }
                return same;
            }
            register.set(call.argument);
            return null;
        };
    }

    private static Body queue() {
        Deque<Object> items = new ArrayDeque<>();
        return call -> {
            if (call.function.equals("dequeue")) {
                return items.poll();
            }
            items.add(Objects.requireNonNull(call.argument));
            return null;
        };
    }

    private static Call queueCall(Random random, Long value) {
        return random.nextBoolean() ? new Call("enqueue", value) : new Call("dequeue", null);
    }
}
