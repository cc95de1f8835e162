package onsite.labs.world;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A simulated external service, such as a bank. Network faults affect its messages, but it keeps its state in a crash:
/// it only misses messages and loses its timers.
public interface SimulatedService {
    /// @throws ApiMisuseException if it has no such method, or the arguments don't fit
    void handle(CallContext turn);

    /// Called at the start, and after each crash.
    default void start(CallContext turn) {}

    /// Returns the state to show in replays, as JSON values in a fixed order.
    Map<String, Object> visibleState();

    /// The context of one call: its arguments, and the actions that the service takes.
    final class CallContext {
        private final HandlerCall call;
        private final int now;
        private final List<@Nullable Object> arguments;
        private final List<ServerAction> actions = new ArrayList<>();

        CallContext(HandlerCall call, int now) {
            this.call = call;
            this.now = now;
            this.arguments = JsonValues.list(call.arguments());
        }

        /// Whether this method is called, however the language spells it: `cancel_all`,
        /// `CancelAll`.
        public boolean is(String method) {
            return call.method().replace("_", "").equalsIgnoreCase(method);
        }

        public String me() {
            return call.server();
        }

        public int now() {
            return now;
        }

        /// @param index 0 is the sender or the client, except for timers
        public @Nullable Object value(int index) {
            if (index >= arguments.size()) {
                throw new ApiMisuseException("%s needs more arguments for %s".formatted(me(), call.method()));
            }
            return arguments.get(index);
        }

        public String text(int index) {
            return argument(index, String.class, "a string");
        }

        public long number(int index) {
            return argument(index, Long.class, "a whole number");
        }

        public boolean truth(int index) {
            return argument(index, Boolean.class, "true or false");
        }

        private <T> T argument(int index, Class<T> type, String what) {
            Object value = value(index);
            if (value == null || !type.isInstance(value)) {
                throw new ApiMisuseException(
                        "%s needs %s for %s, not %s".formatted(me(), what, call.method(), JsonValues.text(value)));
            }
            return type.cast(value);
        }

        /// Returns the exception to throw if no method [matches][#is].
        public ApiMisuseException unknown() {
            return new ApiMisuseException("%s has no method %s".formatted(me(), call.method()));
        }

        public void send(String to, String method, @Nullable Object... values) {
            actions.add(new ServerAction(ServerAction.Kind.SEND, to, method, json(values)));
        }

        public void after(int milliseconds, String method, @Nullable Object... values) {
            actions.add(new ServerAction(ServerAction.Kind.AFTER, "" + milliseconds, method, json(values)));
        }

        public void reply(String client, @Nullable Object value) {
            actions.add(new ServerAction(ServerAction.Kind.REPLY, client, "", JsonValues.json(value)));
        }

        private static String json(@Nullable Object[] values) {
            return JsonValues.json(Arrays.asList(values));
        }

        List<ServerAction> actions() {
            return actions;
        }
    }
}
