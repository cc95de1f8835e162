package onsite.labs.rules.raft;

import static onsite.labs.rules.raft.RaftSafetyChecker.notes;
import static onsite.labs.rules.raft.RaftSafetyChecker.number;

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

    /// A server may catch up one entry per heartbeat, so each request beyond these extends the deadline.
    private static final int USUAL_REQUESTS = 40;

    private static final int MILLIS_PER_REQUEST = 200;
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
                .or(() -> unsettled(run.answers(it -> it.start() >= due())))
                .or(() -> start(round) >= due() ? behind(round) : Optional.empty());
    }

    private boolean isSmooth() {
        return run.faults().isEmpty();
    }

    private long due() {
        long backlog = Math.max(0, run.story().requests().size() - USUAL_REQUESTS);
        return isSmooth() ? AFTER_THE_START : backlog * MILLIS_PER_REQUEST + run.calmSince() + AFTER_TROUBLE;
    }

    private List<CompletedRequest> lastRound() {
        List<CompletedRequest> last = run.answers(CompletedRequest::last);
        return last.subList(Math.max(0, last.size() - run.story().last().size()), last.size());
    }

    private static int start(List<CompletedRequest> round) {
        return round.stream().mapToInt(CompletedRequest::start).min().orElse(0);
    }

    private Optional<RuleViolation> newLeader() {
        return notes(run, RaftSafetyChecker.LEADS).stream()
                .filter(it ->
                        isSmooth() && it.at() > AFTER_THE_START && !hasLed(it.server(), number(it), AFTER_THE_START))
                .findFirst()
                .flatMap(it -> RuleViolation.at(it.at())
                        .because(sentence("there's still an election, which %s wins"), it.server()));
    }

    private Optional<RuleViolation> flood() {
        long allowed = (long) MESSAGES_PER_SECOND * run.now() / 1_000
                + (long) MESSAGES_PER_REQUEST * run.answers().size();
        int sent = run.network().messages();
        if (!isSmooth() || run.now() < AFTER_THE_START || sent <= allowed) {
            return Optional.empty();
        }
        return RuleViolation.at(run.now())
                .because(
                        "Nothing goes wrong, but your servers send %d messages in %d ms. The limit is %d.",
                        sent, run.now(), allowed);
    }

    private Optional<RuleViolation> unsettled(List<CompletedRequest> answers) {
        List<CompletedRequest> questions = answers.stream()
                .filter(it -> it.is(RaftRequestGenerator.WHO_LEADS) && it.isOk())
                .toList();
        return RuleViolation.first(
                        answers,
                        it -> unserved(it).flatMap(what -> RuleViolation.in(it).because(sentence(what))))
                .or(() -> RuleViolation.first(
                        questions,
                        it -> noLeader(it).flatMap(what -> RuleViolation.in(it).because(sentence(what)))))
                .or(() -> disagreement(questions));
    }

    private Optional<String> unserved(CompletedRequest answer) {
        String asked = answer.request().server();
        String method = answer.method();
        boolean isLocal = answer.is(RaftRequestGenerator.WHO_LEADS) || answer.is(RaftRequestGenerator.COMPACT);
        if (isLocal && run.isUp(asked) && !(answer.isOk() && answer.server().equals(asked))) {
            return Optional.of("%s doesn't respond to %s".formatted(asked, method));
        }
        return answer.isOk()
                        || (answer.is(RaftRequestGenerator.APPEND) && !new RaftHistoryChecker(run).isAwaited(answer))
                ? Optional.empty()
                : Optional.of("client %d gets no response to its %s".formatted(answer.client(), method));
    }

    private Optional<String> noLeader(CompletedRequest question) {
        String server = question.server();
        if (!(question.result() instanceof List<?> pair && pair.size() == 2 && pair.getFirst() instanceof Long term)) {
            return Optional.of("%s responds to whoLeads with %s instead of a term and a name"
                    .formatted(server, question.resultText()));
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
        return notes(run, RaftSafetyChecker.LEADS).stream()
                .anyMatch(it -> it.server().equals(server) && number(it) == term && it.at() <= until);
    }

    private Optional<RuleViolation> disagreement(List<CompletedRequest> questions) {
        for (CompletedRequest other : questions) {
            CompletedRequest first = questions.getFirst();
            if (!JsonValues.json(first.result()).equals(JsonValues.json(other.result()))) {
                return RuleViolation.in(first, other)
                        .because(
                                sentence("%s names %s, and then %s names %s"),
                                first.server(),
                                named(first),
                                other.server(),
                                named(other));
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
        List<LoggedEvent> all = notes(run, RaftSafetyChecker.APPLIES, RaftSafetyChecker.RESTORES);
        List<LoggedEvent> applied = all.stream().filter(it -> it.at() <= now).toList();
        for (CompletedRequest put :
                run.answers(it -> it.is(RaftRequestGenerator.PUT) && it.isOk() && it.end() <= now - LAG)) {
            List<?> written = put.request().arguments();
            if (applied.stream().map(RaftSafetyChecker::written).noneMatch(written::equals)) {
                return RuleViolation.in(put)
                        .because(
                                "%s confirms %s, but no server logs that it applies that key and value.",
                                put.server(), RaftSafetyChecker.assignment(written));
            }
        }
        long index = applied.stream()
                .filter(it -> it.at() <= now - LAG)
                .mapToLong(RaftSafetyChecker::number)
                .max()
                .orElse(-1);
        var reached = new HashMap<String, Long>();
        applied.forEach(it -> reached.merge(it.server(), number(it), Math::max));
        return run.servers().stream()
                .filter(it -> run.isUp(it) && reached.getOrDefault(it, -1L) < index)
                .findFirst()
                .flatMap(it -> RuleViolation.at(now)
                        .because(
                                sentence("%s lags more than half a second behind: it hasn't applied index %d"),
                                it,
                                index));
    }

    private String sentence(String what) {
        return (isSmooth() ? "Nothing goes wrong, but after 2 seconds, " : "Ten seconds after the last fault, ")
                + what
                + ".";
    }
}
