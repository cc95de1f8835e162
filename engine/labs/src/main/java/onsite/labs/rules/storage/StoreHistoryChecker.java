package onsite.labs.rules.storage;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import onsite.labs.world.CompletedRequest;
import onsite.labs.world.Fault;
import onsite.labs.world.JsonValues;
import onsite.labs.world.RuleViolation;
import onsite.labs.world.SimulatedRun;
import org.jspecify.annotations.Nullable;

/// Checks a store's responses: they come in time, and each key has its latest value.
///
/// A read is correct if some write of that value began before the read ended, and no request entirely between the two
/// wrote or saw another value. A write that a crash interrupts has taken effect by then, or never does.
final class StoreHistoryChecker {
    private static final int SHOWN = 20;

    /// A read or write of one key.
    ///
    /// @param value null if the key has none
    private record Touch(CompletedRequest answer, @Nullable String value) {
        boolean writes() {
            return StoreRules.writes(answer.request());
        }
    }

    private final SimulatedRun run;

    /// All writes, and the reads that were checked so far.
    private final NavigableMap<String, List<Touch>> keys = new TreeMap<>();

    private StoreHistoryChecker(SimulatedRun run) {
        this.run = run;
        for (CompletedRequest answer : run.answers()) {
            if (StoreRules.writes(answer.request())) {
                String value = answer.is("put") ? answer.argument(1) : null;
                touches(answer.argument(0)).add(new Touch(answer, value));
            }
        }
    }

    /// Returns the first mistake.
    static Optional<RuleViolation> wrong(SimulatedRun run) {
        return RuleViolation.first(run.answers(), new StoreHistoryChecker(run)::check);
    }

    private List<Touch> touches(String key) {
        return keys.computeIfAbsent(key, _ -> new ArrayList<>());
    }

    private Optional<RuleViolation> check(CompletedRequest answer) {
        return switch (answer.outcome()) {
            case UNKNOWN ->
                answer.millis() < StoreRules.PATIENCE
                        ? Optional.empty()
                        : RuleViolation.in(answer).because("n1 doesn't respond to %s within 2 seconds.", call(answer));
            case REFUSED -> refused(answer);
            case OK -> answer.is("get") ? get(answer) : answer.is("scan") ? scan(answer) : Optional.empty();
        };
    }

    private Optional<RuleViolation> refused(CompletedRequest answer) {
        if (run.crashes().stream().anyMatch(it -> it.lasts(answer.start() + 1))) {
            return Optional.empty(); // the server was down when the request arrived
        }
        boolean full = run.faults().stream()
                .filter(it -> it.kind() == Fault.Kind.FULL_DISK && !answer.last())
                .anyMatch(it -> it.overlaps(answer.start(), answer.end()));
        if (!StoreRules.writes(answer.request())) {
            return RuleViolation.in(answer)
                    .because("n1 refuses %s, although reading needs no room on the disk.", call(answer));
        }
        return full
                ? Optional.empty()
                : RuleViolation.in(answer).because("n1 refuses %s, although its disk has room.", call(answer));
    }

    private Optional<RuleViolation> get(CompletedRequest get) {
        Object result = get.result();
        if (result != null && !(result instanceof String)) {
            return RuleViolation.in(get)
                    .because("%s returns %s instead of a string.", call(get), JsonValues.text(result));
        }
        return saw(get.argument(0), new Touch(get, (String) result));
    }

    private Optional<RuleViolation> scan(CompletedRequest scan) {
        String start = scan.argument(0);
        String end = scan.argument(1);
        if (!(scan.result() instanceof List<?> pairs)) {
            return RuleViolation.in(scan).because("%s returns %s instead of a list.", call(scan), scan.resultText());
        }
        var found = new HashMap<String, String>();
        String previous = "";
        for (Object each : pairs) {
            if (!(each instanceof List<?> pair
                    && pair.size() == 2
                    && pair.getFirst() instanceof String key
                    && pair.getLast() instanceof String value)) {
                return RuleViolation.in(scan)
                        .because("%s returns %s instead of a pair [key, value].", call(scan), JsonValues.text(each));
            } else if (key.compareTo(start) < 0 || key.compareTo(end) >= 0) {
                return RuleViolation.in(scan)
                        .because("%s returns %s, which isn't in that range.", call(scan), quoted(key));
            } else if (found.put(key, value) != null) {
                return RuleViolation.in(scan).because("%s returns %s twice.", call(scan), quoted(key));
            } else if (key.compareTo(previous) < 0) {
                return RuleViolation.in(scan)
                        .because("%s returns %s before %s.", call(scan), quoted(previous), quoted(key));
            }
            previous = key;
        }
        return sawAll(scan, found);
    }

    private Optional<RuleViolation> sawAll(CompletedRequest scan, Map<String, String> found) {
        String start = scan.argument(0);
        String end = scan.argument(1);
        var inRange = new TreeSet<>(found.keySet());
        if (start.compareTo(end) < 0) {
            inRange.addAll(keys.subMap(start, end).keySet());
        }
        return inRange.stream()
                .flatMap(key -> saw(key, new Touch(scan, found.get(key))).stream())
                .findFirst();
    }

    private Optional<RuleViolation> saw(String key, Touch read) {
        List<Touch> touches = touches(key);
        Optional<Touch> other = touches.stream()
                .filter(it -> it.answer.isOk() && it.answer.before(read.answer))
                .filter(it -> !Objects.equals(it.value, read.value))
                .max(Comparator.comparingInt(it -> it.answer.startPosition()));
        int since = other.map(it -> it.answer.startPosition()).orElse(-1);
        boolean explained = (read.value == null && other.isEmpty())
                || sources(touches, read).stream().anyMatch(it -> !it.isRefused() && it.endPosition() > since);
        if (!explained) {
            return mistake(key, read, other);
        }
        touches.add(read);
        return Optional.empty();
    }

    /// Returns the writes of the value that a read saw, among those that began before it ended.
    private static List<CompletedRequest> sources(List<Touch> touches, Touch read) {
        return touches.stream()
                .filter(it -> it.writes() && Objects.equals(it.value, read.value))
                .map(Touch::answer)
                .filter(it -> it.startPosition() < read.answer.endPosition())
                .toList();
    }

    /// @param other the latest request before it that wrote or saw something else
    private Optional<RuleViolation> mistake(String key, Touch read, Optional<Touch> other) {
        List<CompletedRequest> sources = sources(touches(key), read);
        if (read.value != null && sources.isEmpty()) {
            return invented(key, read, read.value);
        }
        int since = other.map(it -> it.answer.startPosition()).orElse(-1);
        if (!sources.isEmpty()
                && sources.getLast().isRefused()
                && (sources.getLast().endPosition() > since
                        || (read.value != null && sources.stream().allMatch(CompletedRequest::isRefused)))) {
            return RuleViolation.in(sources.getLast(), read.answer)
                    .because("%s was refused, but %s.", call(sources.getLast()), told(key, read, ""));
        }
        Touch latest = confirmedWrite(key, other.orElseThrow(), sources);
        String earlier = latest.writes() ? "n1 confirmed " + call(latest.answer) : told(key, latest, "");
        return RuleViolation.in(latest.answer, read.answer)
                .because(
                        "%s, but %s%s.",
                        earlier,
                        meanwhile(latest.answer, read.answer),
                        told(key, read, latest.writes() ? "the older value " : ""));
    }

    /// Describes what came between two requests. A planned restart isn't among the faults, so it isn't called a
    /// crash.
    private String meanwhile(CompletedRequest earlier, CompletedRequest later) {
        List<Fault> stops = run.crashes().stream()
                .filter(it -> it.at() >= earlier.end() - 1 && it.at() <= later.start() + 1)
                .toList();
        if (stops.isEmpty()) {
            return "later, ";
        }
        return stops.stream().anyMatch(run.faults()::contains) ? "after a crash, " : "after a restart, ";
    }

    /// Prefers a confirmed write as evidence, which is easier to understand than two reads that disagree.
    private Touch confirmedWrite(String key, Touch other, List<CompletedRequest> sources) {
        int after = sources.stream()
                .filter(it -> !it.isRefused())
                .mapToInt(CompletedRequest::endPosition)
                .max()
                .orElse(-1);
        return touches(key).stream()
                .filter(it -> it.writes() && it.answer.isOk() && it.answer.startPosition() > after)
                .filter(it -> it.answer.endPosition() <= other.answer.endPosition())
                .reduce((_, later) -> later)
                .orElse(other);
    }

    private Optional<RuleViolation> invented(String key, Touch read, String value) {
        for (Touch write : touches(key).reversed()) {
            if (write.writes()
                    && write.answer.startPosition() < read.answer.endPosition()
                    && write.value != null
                    && write.value.startsWith(value)
                    && !value.isEmpty()) {
                return RuleViolation.in(write.answer, read.answer)
                        .because(
                                "%s: only %d of the %d characters that were put.",
                                told(key, read, ""), value.length(), write.value.length());
            }
        }
        return RuleViolation.in(read.answer).because(told(key, read, "") + ", but nobody put that value there.");
    }

    /// Such as `get("k1") returns "7"`.
    private static String told(String key, Touch read, String adjective) {
        boolean get = read.answer.is("get");
        if (read.value == null) {
            return get ? call(read.answer) + " finds nothing" : "scan leaves out " + quoted(key);
        }
        return "%s returns %s%s%s"
                .formatted(
                        get ? call(read.answer) : "scan",
                        adjective,
                        quoted(read.value),
                        get ? "" : " for " + quoted(key));
    }

    /// Such as `put("k1", "7")`.
    static String call(CompletedRequest answer) {
        return answer.request().arguments().stream()
                .map(it -> quoted(String.valueOf(it)))
                .collect(Collectors.joining(", ", answer.method() + "(", ")"));
    }

    /// Quotes a value, eliding the middle of a long one, because a wrong value may differ at either end.
    private static String quoted(String text) {
        return JsonValues.json(
                text.length() <= SHOWN ? text : text.substring(0, 8) + "…" + text.substring(text.length() - 6));
    }
}
