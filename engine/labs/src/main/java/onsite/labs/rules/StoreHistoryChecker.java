package onsite.labs.rules;

import static onsite.labs.rules.StoreRules.word;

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
                String value = answer.is("put") ? word(answer.request(), 1) : null;
                touches(word(answer.request(), 0)).add(new Touch(answer, value));
            }
        }
    }

    /// Returns the first mistake.
    static Optional<RuleViolation> wrong(SimulatedRun run) {
        var history = new StoreHistoryChecker(run);
        for (CompletedRequest answer : run.answers()) {
            Optional<RuleViolation> mistake = history.check(answer);
            if (mistake.isPresent()) {
                return mistake;
            }
        }
        return Optional.empty();
    }

    private List<Touch> touches(String key) {
        return keys.computeIfAbsent(key, _ -> new ArrayList<>());
    }

    private Optional<RuleViolation> check(CompletedRequest answer) {
        return switch (answer.outcome()) {
            case UNKNOWN ->
                answer.end() - answer.start() < StoreRules.PATIENCE
                        ? Optional.empty()
                        : says(answer, "n1 doesn't respond to %s within 2 seconds.");
            case REFUSED -> refused(answer);
            case OK -> answer.is("get") ? get(answer) : answer.is("scan") ? scan(answer) : Optional.empty();
        };
    }

    /// @param sentence its first `%s` is the request
    private static Optional<RuleViolation> says(CompletedRequest answer, String sentence, Object... details) {
        var parts = new ArrayList<Object>(List.of(call(answer)));
        parts.addAll(List.of(details));
        return Optional.of(RuleViolation.in(answer, sentence.formatted(parts.toArray())));
    }

    private Optional<RuleViolation> refused(CompletedRequest answer) {
        if (run.crashes().stream().anyMatch(it -> it.lasts(answer.start() + 1))) {
            return Optional.empty(); // the server was down when the request arrived
        }
        boolean full = run.faults().stream()
                .filter(it -> it.kind() == Fault.Kind.FULL_DISK && !answer.last())
                .anyMatch(it -> it.overlaps(answer.start(), answer.end()));
        if (!StoreRules.writes(answer.request())) {
            return says(answer, "n1 refuses %s, although reading needs no room on the disk.");
        }
        return full ? Optional.empty() : says(answer, "n1 refuses %s, although its disk has room.");
    }

    private Optional<RuleViolation> get(CompletedRequest get) {
        Object result = get.result();
        if (result != null && !(result instanceof String)) {
            return says(get, "%s returns %s instead of a string.", JsonValues.text(result));
        }
        return saw(word(get.request(), 0), new Touch(get, (String) result));
    }

    private Optional<RuleViolation> scan(CompletedRequest scan) {
        String start = word(scan.request(), 0);
        String end = word(scan.request(), 1);
        if (!(scan.result() instanceof List<?> pairs)) {
            return says(scan, "%s returns %s instead of a list.", JsonValues.text(scan.result()));
        }
        var found = new HashMap<String, String>();
        String previous = "";
        for (Object each : pairs) {
            if (!(each instanceof List<?> pair
                    && pair.size() == 2
                    && pair.getFirst() instanceof String key
                    && pair.getLast() instanceof String value)) {
                return says(scan, "%s returns %s instead of a pair [key, value].", JsonValues.text(each));
            } else if (key.compareTo(start) < 0 || key.compareTo(end) >= 0) {
                return says(scan, "%s returns %s, which isn't in that range.", quoted(key));
            } else if (found.put(key, value) != null) {
                return says(scan, "%s returns %s twice.", quoted(key));
            } else if (key.compareTo(previous) < 0) {
                return says(scan, "%s returns %s before %s.", quoted(previous), quoted(key));
            }
            previous = key;
        }
        return sawAll(scan, found);
    }

    private Optional<RuleViolation> sawAll(CompletedRequest scan, Map<String, String> found) {
        String start = word(scan.request(), 0);
        String end = word(scan.request(), 1);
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
                || sources(touches, read).stream().anyMatch(it -> isAccepted(it) && it.endPosition() > since);
        if (!explained) {
            return Optional.of(mistake(key, read, other));
        }
        touches.add(read);
        return Optional.empty();
    }

    private static boolean isAccepted(CompletedRequest write) {
        return write.outcome() != CompletedRequest.Outcome.REFUSED;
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
    private RuleViolation mistake(String key, Touch read, Optional<Touch> other) {
        List<CompletedRequest> sources = sources(touches(key), read);
        if (read.value != null && sources.isEmpty()) {
            return invented(key, read, read.value);
        }
        int since = other.map(it -> it.answer.startPosition()).orElse(-1);
        if (!sources.isEmpty()
                && !isAccepted(sources.getLast())
                && (sources.getLast().endPosition() > since
                        || (read.value != null && sources.stream().noneMatch(StoreHistoryChecker::isAccepted)))) {
            return RuleViolation.in(
                    List.of(sources.getLast(), read.answer),
                    "%s was refused, but %s.".formatted(call(sources.getLast()), told(key, read, "")));
        }
        Touch latest = confirmedWrite(key, other.orElseThrow(), sources);
        String earlier = latest.writes() ? "n1 confirmed " + call(latest.answer) : told(key, latest, "");
        return RuleViolation.in(
                List.of(latest.answer, read.answer),
                "%s, but %s%s."
                        .formatted(
                                earlier,
                                meanwhile(latest.answer, read.answer),
                                told(key, read, latest.writes() ? "the older value " : "")));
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
                .filter(StoreHistoryChecker::isAccepted)
                .mapToInt(CompletedRequest::endPosition)
                .max()
                .orElse(-1);
        return touches(key).stream()
                .filter(it -> it.writes() && it.answer.isOk() && it.answer.startPosition() > after)
                .filter(it -> it.answer.endPosition() <= other.answer.endPosition())
                .reduce((_, later) -> later)
                .orElse(other);
    }

    private RuleViolation invented(String key, Touch read, String value) {
        for (Touch write : touches(key).reversed()) {
            if (write.writes()
                    && write.answer.startPosition() < read.answer.endPosition()
                    && write.value != null
                    && write.value.startsWith(value)
                    && !value.isEmpty()) {
                return RuleViolation.in(
                        List.of(write.answer, read.answer),
                        "%s: only %d of the %d characters that were put."
                                .formatted(told(key, read, ""), value.length(), write.value.length()));
            }
        }
        return RuleViolation.in(read.answer, told(key, read, "") + ", but nobody put that value there.");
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
                .collect(Collectors.joining(", ", answer.request().method() + "(", ")"));
    }

    /// Quotes a value, eliding the middle of a long one, because a wrong value may differ at either end.
    private static String quoted(String text) {
        return JsonValues.json(
                text.length() <= SHOWN ? text : text.substring(0, 8) + "…" + text.substring(text.length() - 6));
    }
}
