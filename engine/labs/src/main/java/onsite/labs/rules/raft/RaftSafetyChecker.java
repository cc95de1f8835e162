package onsite.labs.rules.raft;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import onsite.labs.world.CompletedRequest;
import onsite.labs.world.Fault;
import onsite.labs.world.Fault.Kind;
import onsite.labs.world.JsonValues;
import onsite.labs.world.LoggedEvent;
import onsite.labs.world.RuleViolation;
import onsite.labs.world.SimulatedRun;

/// Checks Raft's safety properties from the events that servers log: who leads, and what they apply. Most bugs show
/// here long before a client notices.
record RaftSafetyChecker(SimulatedRun run) {
    static final String LEADS = "leads";
    static final String APPLIES = "applies";
    static final String RESTORES = "restores";

    /// Milliseconds that a server may need to count the votes that reached it before a partition.
    private static final int COUNTING = 250;

    static List<LoggedEvent> notes(SimulatedRun run, String... events) {
        List<String> wanted = List.of(events);
        return run.notes().stream().filter(it -> wanted.contains(it.event())).toList();
    }

    /// The term or the index; -1 if it has none.
    static long number(LoggedEvent note) {
        return !note.details().isEmpty() && note.details().getFirst() instanceof Long number ? number : -1;
    }

    /// The key and the value of an entry that's applied.
    static List<?> written(LoggedEvent note) {
        return note.details().isEmpty()
                ? List.of()
                : note.details().subList(1, note.details().size());
    }

    /// Returns the earliest mistake, which is closest to its cause.
    Optional<RuleViolation> wrong() {
        return malformed()
                .or(() -> RuleViolation.earliest(
                        Stream.of(wrongLeader(), differentEntries(), outOfOrder(), tooFewCopies(), appliedTwice())));
    }

    private Optional<RuleViolation> malformed() {
        return notes(run, LEADS, APPLIES, RESTORES).stream()
                .filter(it -> number(it) < 0)
                .findFirst()
                .flatMap(it -> RuleViolation.at(it.at())
                        .because(
                                "%s logs %s with %s, but the %s has to come first.",
                                it.server(),
                                it.event(),
                                JsonValues.text(it.details()),
                                it.event().equals(LEADS) ? "term" : "index"));
    }

    private Optional<RuleViolation> wrongLeader() {
        var leaders = new HashMap<Long, String>();
        for (LoggedEvent note : notes(run, LEADS)) {
            String other = leaders.putIfAbsent(number(note), note.server());
            if (other != null && !other.equals(note.server())) {
                return RuleViolation.at(note.at())
                        .because("%s and %s both lead in term %d.", other, note.server(), number(note));
            }
            boolean stalls =
                    run.hasFault(it -> it.hits(Kind.PAUSE, note.server()) || it.hits(Kind.SLOW_DISK, note.server()));
            int since = stalls ? 1 : Math.max(1, note.at() - COUNTING);
            int reached = reached(note.server(), (from, to) -> isCut(from, to, since, note.at()));
            if (reached < RaftRules.MAJORITY) {
                return RuleViolation.at(note.at())
                        .because("%s becomes the leader although it %s.", note.server(), reaches(reached));
            }
        }
        return Optional.empty();
    }

    private Optional<RuleViolation> differentEntries() {
        var entries = new HashMap<Long, LoggedEvent>();
        for (LoggedEvent note : notes(run, APPLIES)) {
            LoggedEvent other = entries.putIfAbsent(number(note), note);
            if (other != null && !other.details().equals(note.details())) {
                String who = other.server().equals(note.server()) ? "later, it" : note.server();
                return RuleViolation.at(note.at())
                        .because(
                                "At index %d, %s applies %s, but %s applies %s.",
                                number(note), other.server(), entry(other), who, entry(note));
            }
        }
        return Optional.empty();
    }

    private Optional<RuleViolation> outOfOrder() {
        var latest = new HashMap<String, LoggedEvent>();
        for (LoggedEvent note : notes(run, APPLIES, RESTORES)) {
            LoggedEvent before = latest.put(note.server(), note);
            boolean applies = note.event().equals(APPLIES);
            if (before != null && number(note) < number(before) + (applies ? 1 : 0) && !crashesBetween(before, note)) {
                return RuleViolation.at(note.at())
                        .because(
                                "%s %s index %d although it's already at index %d.",
                                note.server(), note.event(), number(note), number(before));
            }
        }
        return Optional.empty();
    }

    private boolean crashesBetween(LoggedEvent first, LoggedEvent second) {
        return run.hasFault(
                it -> it.hits(Kind.CRASH, first.server()) && first.at() <= it.at() && it.at() <= second.at());
    }

    private Optional<RuleViolation> tooFewCopies() {
        for (CompletedRequest put : run.answers(it -> it.is(RaftRequestGenerator.PUT) && it.isOk())) {
            int reached = reached(
                    put.server(), (from, to) -> isCut(from, to, put.start(), put.end()) || isLost(from, to, put));
            if (reached < RaftRules.MAJORITY) {
                return RuleViolation.in(put)
                        .because(
                                "%s confirms %s although it %s.",
                                put.server(), assignment(put.request().arguments()), reaches(reached));
            }
        }
        return Optional.empty();
    }

    private Optional<RuleViolation> appliedTwice() {
        var first = new HashMap<List<?>, LoggedEvent>();
        for (LoggedEvent note : notes(run, APPLIES)) {
            LoggedEvent other = first.putIfAbsent(written(note), note);
            if (other != null && number(other) != number(note) && isPutOnce(written(note))) {
                return RuleViolation.at(note.at())
                        .because(
                                "A client puts %s once, but it's applied at index %d and at index %d.",
                                entry(note), number(other), number(note));
            }
        }
        return Optional.empty();
    }

    /// Checks that compaction removes overwritten values from disk. Only in runs with at most one crash and no other
    /// fault, where no old entry can come back from another server.
    Optional<RuleViolation> leftOnDisk() {
        if (run.faults().size() > 1 || run.faults().stream().anyMatch(it -> it.kind() != Fault.Kind.CRASH)) {
            return Optional.empty();
        }
        for (CompletedRequest compact : run.answers(it -> it.is(RaftRequestGenerator.COMPACT) && it.isOk())) {
            Map<String, String> files = run.files(compact.server());
            for (String value : overwritten(compact.server(), compact.start())) {
                var word = Pattern.compile("(?<![a-z0-9])" + Pattern.quote(value) + "(?![a-z0-9])");
                if (files.values().stream().anyMatch(text -> word.matcher(text).find())) {
                    return RuleViolation.in(compact)
                            .because(
                                    "%s has compacted its log, but the overwritten value %s is still on its disk.",
                                    compact.server(), JsonValues.text(value));
                }
            }
        }
        return Optional.empty();
    }

    /// Returns the overwritten values of the key without appends. The other key's append responses contain old
    /// values.
    private List<String> overwritten(String server, int before) {
        long index = appliedIndex(server, before);
        List<String> values = notes(run, APPLIES).stream()
                .filter(it -> number(it) <= index && isPutOnce(written(it)))
                .filter(it -> RaftRequestGenerator.KEY.equals(written(it).getFirst()))
                .sorted(Comparator.comparingLong(RaftSafetyChecker::number))
                .map(it -> String.valueOf(written(it).getLast()))
                .distinct()
                .toList();
        return values.subList(0, Math.max(0, values.size() - 1));
    }

    /// Returns an index that the server had certainly reached. Only what it logs after the crash counts, because it may
    /// apply entries again. If it logs nothing for seconds, its next entry shows where its own snapshot ended.
    private long appliedIndex(String server, int before) {
        int back = run.faults().stream().mapToInt(Fault::until).max().orElse(0);
        List<LoggedEvent> own = notes(run, APPLIES, RESTORES).stream()
                .filter(it -> it.server().equals(server) && it.at() >= back)
                .toList();
        boolean resumes = run.hasFault(it -> it.hits(Kind.CRASH, server))
                && back < before - RaftLivenessChecker.AFTER_THE_START
                && !own.isEmpty()
                && own.getFirst().event().equals(APPLIES);
        return own.stream()
                .filter(it -> it.at() < before)
                .mapToLong(RaftSafetyChecker::number)
                .reduce(resumes ? number(own.getFirst()) - 1 : -1, Math::max);
    }

    private boolean isPutOnce(List<?> written) {
        List<CompletedRequest> puts = run.answers(it ->
                it.is(RaftRequestGenerator.PUT) && it.request().arguments().equals(written));
        return written.size() == 2 && puts.size() == 1;
    }

    /// Counts the servers that its messages can reach, directly or not, including itself.
    private int reached(String server, BiPredicate<String, String> blocked) {
        var reached = new ArrayList<>(List.of(server));
        for (int i = 0; i < reached.size() && reached.size() < RaftRules.MAJORITY; i++) {
            for (String to : run.servers()) {
                if (!reached.contains(to) && !blocked.test(reached.get(i), to)) {
                    reached.add(to);
                }
            }
        }
        return reached.size();
    }

    private boolean isCut(String one, String other, int from, int to) {
        return run.hasFault(it -> it.separates(one, other) && covers(it, from, to));
    }

    private boolean isLost(String from, String to, CompletedRequest during) {
        return run.hasFault(it -> it.kind() == Kind.LOST
                && it.servers().equals(List.of(from, to))
                && covers(it, during.start(), during.end()));
    }

    private boolean covers(Fault fault, int from, int to) {
        return fault.at() <= from && to < Math.min(fault.until(), run.calmSince());
    }

    private static String reaches(int servers) {
        return servers == 1 ? "can't reach any other server" : "can reach only one other server";
    }

    private static String entry(LoggedEvent note) {
        return written(note).isEmpty() ? "an entry that writes nothing" : assignment(written(note));
    }

    /// Such as `x = "mango"`.
    static String assignment(List<?> written) {
        return written.size() == 2 && written.getFirst() instanceof String key && key.length() == 1
                ? key + " = " + JsonValues.text(written.getLast())
                : JsonValues.text(written);
    }
}
