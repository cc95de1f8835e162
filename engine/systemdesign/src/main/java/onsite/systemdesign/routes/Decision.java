package onsite.systemdesign.routes;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import onsite.exercise.KebabCaseEnum;
import onsite.exercise.text.HumanFormat;
import onsite.simulation.design.ComponentKind;
import onsite.systemdesign.MetricFormat;
import onsite.systemdesign.drawing.DiagramShapeExtractor;
import onsite.systemdesign.estimates.Quantity;
import onsite.systemdesign.estimates.SaidNumbers;

/// A setting of a part or a step that the drawing leaves open, and that the candidate has settled. The components are
/// part of the data format.
///
/// @param value see [Name]
public record Decision(Subject subject, String value, Evidence evidence) {
    public static final String CLIENT = "client";
    public static final String REPLICA = "replica";
    public static final String FAIL = "fail";
    static final String SKIP = "skip";
    static final String FALLBACK = "fallback ";

    public enum Name implements KebabCaseEnum {
        /// The id of a [ComponentKind], [#CLIENT] or [#REPLICA].
        KIND("", ""),
        /// A whole number.
        MACHINES("", "machines"),
        /// The multiple of its peak load that a managed service can take.
        HEADROOM("", "headroom"),
        /// The database that a replica copies.
        SOURCE("", ""),
        /// `true` or `false`, like [#RETRIES], [#KEY] and [#BATCHED].
        BEFORE_REPLY("beforeReply", "wait"),
        /// [#FAIL], [#SKIP], or [#FALLBACK] and a part.
        ON_FAILURE("onFailure", "required fallback"),
        /// Milliseconds.
        TIMEOUT("timeoutMs", "timeout"),
        RETRIES("retries", "retries"),
        KEY("idempotencyKey", "key"),
        BATCHED("batched", "share times"),
        PERCENT("percent", "share"),
        /// Seconds from one run of a job to the next.
        PERIOD("everySeconds", "");

        private final String inNotes;
        private final String inDrawings;

        Name(String inNotes, String inDrawings) {
            this.inNotes = inNotes;
            this.inDrawings = inDrawings;
        }

        /// @param key of a setting in [RouteNotes.Step]
        static Optional<Name> inNotes(String key) {
            return Stream.of(values())
                    .filter(name -> !key.isEmpty() && name.inNotes.equals(key))
                    .findFirst();
        }

        /// Whether an arrow's own settings settle it.
        boolean isSetOn(DiagramShapeExtractor.Arrow arrow) {
            return Stream.of(inDrawings.split(" ", -1))
                    .anyMatch(key -> !arrow.setting(key).isEmpty());
        }
    }

    /// @param request empty for all
    /// @param caller empty for a setting of the part itself
    public record Subject(Name name, String request, String caller, String part) {
        static Subject ofPart(Name name, String part) {
            return new Subject(name, "", "", part);
        }

        static Subject ofStep(Name name, RouteStep step) {
            return new Subject(name, "", step.from(), step.to());
        }

        /// For forms and models. Names can have any character, so it's a hash.
        public String id() {
            return name.id() + "-"
                    + Integer.toHexString(List.of(request, caller, part).hashCode());
        }

        /// A consumer calls its queue in the notes, and is called by it in the simulation, so either direction fits.
        boolean covers(String type, String from, String to) {
            boolean hasEnds = (caller.equals(from) && part.equals(to)) || (caller.equals(to) && part.equals(from));
            return hasEnds && (request.isEmpty() || request.equals(type));
        }

        public boolean overlaps(Subject other) {
            return name == other.name
                    && covers(other.request.isEmpty() ? request : other.request, other.caller, other.part);
        }
    }

    /// Empty if the value doesn't fit the setting.
    ///
    /// @param parts the names on the board
    public static Optional<Decision> checked(
            Subject subject, String typed, Evidence evidence, Collection<String> parts) {
        String value = typed.strip();
        Optional<String> valid = switch (subject.name()) {
            case KIND ->
                Optional.of(value)
                        .filter(it -> it.equals(CLIENT)
                                || it.equals(REPLICA)
                                || KebabCaseEnum.of(ComponentKind.class, it)
                                        .filter(kind -> kind != ComponentKind.POOL)
                                        .isPresent());
            case MACHINES -> number(value, 1, 100_000).map(it -> String.valueOf(Math.round(it)));
            case HEADROOM -> number(value, 1, 10_000).map(String::valueOf);
            case TIMEOUT -> number(value, 0.1, 3_600_000).map(String::valueOf);
            case PERIOD ->
                SaidNumbers.in(value).values().stream().findFirst().map(it -> String.valueOf(it.inBaseUnits()));
            case PERCENT -> number(value, 0.001, 100).map(String::valueOf);
            case SOURCE -> part(value, subject, parts);
            case ON_FAILURE ->
                value.startsWith(FALLBACK)
                        ? part(value.substring(FALLBACK.length()), subject, parts)
                                .map(FALLBACK::concat)
                        : Optional.of(value).filter(Set.of(FAIL, SKIP)::contains);
            case BEFORE_REPLY, RETRIES, KEY, BATCHED -> Optional.of(value).filter(Set.of("true", "false")::contains);
        };
        return valid.map(it -> new Decision(subject, it, evidence)).filter(Decision::isInItsQuote);
    }

    private static Optional<String> part(String name, Subject subject, Collection<String> parts) {
        return parts.stream()
                .filter(part -> part.equalsIgnoreCase(name) && !part.equals(subject.part()))
                .findFirst();
    }

    private static Optional<Double> number(String value, double least, double most) {
        return SaidNumbers.in(value).values().stream()
                .findFirst()
                .map(SaidNumbers::inMillisIfTime)
                .filter(it -> it >= least && it <= most);
    }

    /// A size decides so much that it has to be a number that was said.
    private boolean isInItsQuote() {
        return !isSize()
                || evidence.quote().isEmpty()
                || SaidNumbers.in(evidence.quote()).has(Quantity.of(number()));
    }

    boolean isSize() {
        return subject.name() == Name.MACHINES || subject.name() == Name.HEADROOM;
    }

    public boolean isTrue() {
        return Boolean.parseBoolean(value);
    }

    double number() {
        return Double.parseDouble(value);
    }

    Optional<String> fallback() {
        return value.startsWith(FALLBACK) ? Optional.of(value.substring(FALLBACK.length())) : Optional.empty();
    }

    /// Whether only a model says that the candidate's words mean this.
    public boolean isByModel() {
        return !evidence.quote().isEmpty() && !isSize();
    }

    public String sentence() {
        String part = MetricFormat.label(subject.part());
        String caller = MetricFormat.label(subject.caller());
        return switch (subject.name()) {
            case KIND -> "%s counts as: %s.".formatted(part, value);
            case MACHINES -> "%s runs on %s.".formatted(part, HumanFormat.count((int) number(), "machine"));
            case HEADROOM -> "%s can take %s times its peak load.".formatted(part, Quantity.of(number()));
            case SOURCE -> "%s is a copy of %s.".formatted(part, MetricFormat.label(value));
            case BEFORE_REPLY ->
                (isTrue()
                                ? "The answer only goes out after %s has heard back from %s."
                                : "The answer doesn't wait for the call from %s to %s.")
                        .formatted(caller, part);
            case ON_FAILURE ->
                "If %s is down, %s %s."
                        .formatted(
                                part,
                                caller,
                                fallback()
                                        .map(other -> "uses " + MetricFormat.label(other))
                                        .orElse(value.equals(SKIP) ? "carries on without it" : "fails the request"));
            case TIMEOUT -> "%s gives up on %s after %s.".formatted(caller, part, MetricFormat.time(number() / 1_000));
            case RETRIES ->
                (isTrue() ? "%s retries its calls to %s." : "%s doesn't retry its calls to %s.")
                        .formatted(caller, part);
            case KEY ->
                (isTrue()
                                ? "Repeating a call from %s to %s can't take effect twice."
                                : "Calls from %s to %s have no idempotency key.")
                        .formatted(caller, part);
            case BATCHED ->
                (isTrue() ? "%s only goes to %s in batches, or now and then." : "%s calls %s once for each request.")
                        .formatted(caller, part);
            case PERIOD -> "%s goes to %s every %s.".formatted(caller, part, MetricFormat.time(number()));
            case PERCENT -> "%s only calls %s for %s%% of requests.".formatted(caller, part, Quantity.of(number()));
        };
    }
}
