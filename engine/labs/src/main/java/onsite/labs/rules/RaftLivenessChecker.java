package onsite.labs.rules;

import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import onsite.labs.world.CompletedRequest;
import onsite.labs.world.JsonValues;
import onsite.labs.world.LoggedEvent;
import onsite.labs.world.RuleViolation;
import onsite.labs.world.SimulatedRun;

/// Checks Raft's liveness: the servers eventually agree on a leader, respond, and apply everything.
///
/// An election can fail several times by bad luck, so the deadline after faults is long. Clients repeat their last
/// requests until the servers have converged or the time is up.
record RaftLivenessChecker(SimulatedRun run) {
    /// The deadline for a stable leader in a run without faults, in milliseconds.
    static final int AFTER_THE_START = 2_000;

    /// Milliseconds within which all servers must apply an entry that one has applied.
    static final int LAG = 500;

    private static final int AFTER_TROUBLE = 10_000;
    private static final int MESSAGES_PER_SECOND = 500;
    private static final int MESSAGES_PER_REQUEST = 50;

    boolean needsMoreTime() {
        List<CompletedRequest> round = lastRound();
        return start(round) < due() && unsettled(round).or(() -> behind(round)).isPresent();
    }

    Optional<RuleViolation> wrong() {
        List<CompletedRequest> round = lastRound();
        return newLeader()
                .or(this::flood)
                .or(() -> unsettled(
                        run.answers().stream().filter(it -> it.start() >= due()).toList()))
                .or(() -> start(round) >= due() ? behind(round) : Optional.empty());
    }

    private boolean isSmooth() {
        return run.faults().isEmpty();
    }

    private long due() {
        return isSmooth() ? AFTER_THE_START : (long) run.calmSince() + AFTER_TROUBLE;
    }

    private List<CompletedRequest> lastRound() {
        List<CompletedRequest> last =
                run.answers().stream().filter(CompletedRequest::last).toList();
        return last.subList(Math.max(0, last.size() - run.story().last().size()), last.size());
    }

    private static int start(List<CompletedRequest> round) {
        return round.stream().mapToInt(CompletedRequest::start).min().orElse(0);
    }

    private Optional<RuleViolation> newLeader() {
        return RaftSafetyChecker.notes(run, RaftSafetyChecker.LEADS).stream()
                .filter(it -> isSmooth()
                        && it.at() > AFTER_THE_START
                        && !hasLed(it.server(), RaftSafetyChecker.number(it), AFTER_THE_START))
                .findFirst()
                .map(it -> RuleViolation.at(
                        it.at(), sentence("there's still an election, which %s wins".formatted(it.server()))));
    }

    private Optional<RuleViolation> flood() {
        long allowed = (long) MESSAGES_PER_SECOND * run.now() / 1_000
                + (long) MESSAGES_PER_REQUEST * run.answers().size();
        return isSmooth() && run.now() >= AFTER_THE_START && run.network().messages() > allowed
                ? Optional.of(RuleViolation.at(
                        run.now(),
                        "Nothing goes wrong, but your servers send %d messages in %d ms. They may send %d."
                                .formatted(run.network().messages(), run.now(), allowed)))
                : Optional.empty();
    }

    private Optional<RuleViolation> unsettled(List<CompletedRequest> answers) {
        List<CompletedRequest> questions = answers.stream()
                .filter(it -> it.is(RaftRequestGenerator.WHO_LEADS) && it.isOk())
                .toList();
        return answers.stream()
                .flatMap(it -> unserved(it).map(what -> RuleViolation.in(it, sentence(what))).stream())
                .findFirst()
                .or(() -> questions.stream()
                        .flatMap(it -> noLeader(it).map(what -> RuleViolation.in(it, sentence(what))).stream())
                        .findFirst())
                .or(() -> disagreement(questions));
    }

    private Optional<String> unserved(CompletedRequest answer) {
        String asked = answer.request().server();
        String method = answer.request().method();
        boolean isLocal = answer.is(RaftRequestGenerator.WHO_LEADS) || answer.is(RaftRequestGenerator.COMPACT);
        if (isLocal && run.isUp(asked) && !(answer.isOk() && answer.server().equals(asked))) {
            return Optional.of("%s doesn't respond to %s".formatted(asked, method));
        }
        return answer.isOk()
                        || (answer.is(RaftRequestGenerator.APPEND) && !new RaftHistoryChecker(run).isAwaited(answer))
                ? Optional.empty()
                : Optional.of("client %d gets no response to its %s"
                        .formatted(answer.request().client(), method));
    }

    private Optional<String> noLeader(CompletedRequest question) {
        String server = question.server();
        if (!(question.result() instanceof List<?> pair && pair.size() == 2 && pair.getFirst() instanceof Long term)) {
            return Optional.of("%s responds to whoLeads with %s instead of a term and a name"
                    .formatted(server, JsonValues.text(question.result())));
        }
        if (!(pair.getLast() instanceof String leader) || !run.servers().contains(leader)) {
            return Optional.of(server + " names no leader");
        }
        if (!run.isUp(leader)) {
            return Optional.of("%s still follows %s, which is dead".formatted(server, leader));
        }
        return hasLed(leader, term, run.now())
                ? Optional.empty()
                : Optional.of("%s names %s for term %d, and %s never logged that it leads then"
                        .formatted(server, leader, term, leader));
    }

    private boolean hasLed(String server, long term, int until) {
        return RaftSafetyChecker.notes(run, RaftSafetyChecker.LEADS).stream()
                .anyMatch(it -> it.server().equals(server) && RaftSafetyChecker.number(it) == term && it.at() <= until);
    }

    private Optional<RuleViolation> disagreement(List<CompletedRequest> questions) {
        for (CompletedRequest other : questions) {
            CompletedRequest first = questions.getFirst();
            if (!JsonValues.json(first.result()).equals(JsonValues.json(other.result()))) {
                return Optional.of(RuleViolation.in(
                        List.of(first, other),
                        sentence("%s names %s, and then %s names %s"
                                .formatted(first.server(), named(first), other.server(), named(other)))));
            }
        }
        return Optional.empty();
    }

    private static String named(CompletedRequest question) {
        return question.result() instanceof List<?> pair
                ? "%s for term %s".formatted(pair.getLast(), pair.getFirst())
                : "nobody";
    }

    /// Finds a server that lags. A new leader may need a request before it can commit earlier terms' entries, so
    /// this waits for a round that has one.
    private Optional<RuleViolation> behind(List<CompletedRequest> round) {
        if (round.stream().noneMatch(it -> it.is(RaftRequestGenerator.PUT) || it.is(RaftRequestGenerator.GET))) {
            return Optional.empty();
        }
        int now = start(round);
        List<LoggedEvent> applied =
                RaftSafetyChecker.notes(run, RaftSafetyChecker.APPLIES, RaftSafetyChecker.RESTORES).stream()
                        .filter(it -> it.at() <= now)
                        .toList();
        for (CompletedRequest put : run.answers()) {
            if (put.is(RaftRequestGenerator.PUT)
                    && put.isOk()
                    && put.end() <= now - LAG
                    && applied.stream()
                            .noneMatch(it -> RaftSafetyChecker.written(it)
                                    .equals(put.request().arguments()))) {
                return Optional.of(RuleViolation.in(
                        put,
                        "%s confirms %s, but no server logs that it applies that key and value."
                                .formatted(
                                        put.server(),
                                        RaftSafetyChecker.assignment(
                                                put.request().arguments()))));
            }
        }
        long index = applied.stream()
                .filter(it -> it.at() <= now - LAG)
                .mapToLong(RaftSafetyChecker::number)
                .max()
                .orElse(-1);
        var reached = new HashMap<String, Long>();
        applied.forEach(it -> reached.merge(it.server(), RaftSafetyChecker.number(it), Math::max));
        return run.servers().stream()
                .filter(it -> run.isUp(it) && reached.getOrDefault(it, -1L) < index)
                .findFirst()
                .map(it -> RuleViolation.at(
                        now,
                        sentence("%s lags more than half a second behind: it hasn't applied index %d"
                                .formatted(it, index))));
    }

    private String sentence(String what) {
        return (isSmooth() ? "Nothing goes wrong, but after 2 seconds, " : "Ten seconds after the last fault, ")
                + what
                + ".";
    }
}
