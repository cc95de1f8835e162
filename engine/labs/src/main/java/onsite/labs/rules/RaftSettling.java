package onsite.labs.rules;

import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import onsite.labs.world.Answer;
import onsite.labs.world.Mistake;
import onsite.labs.world.Note;
import onsite.labs.world.Run;
import onsite.labs.world.Values;

/// Checks Raft's liveness: the servers eventually agree on a leader, respond, and apply everything.
///
/// An election can fail several times by bad luck, so the deadline after faults is long. Clients repeat their last
/// requests until the servers have converged or the time is up.
record RaftSettling(Run run) {
    /// The deadline for a stable leader in a run without faults, in milliseconds.
    static final int AFTER_THE_START = 2_000;

    /// Milliseconds within which all servers must apply an entry that one has applied.
    static final int LAG = 500;

    private static final int AFTER_TROUBLE = 10_000;
    private static final int MESSAGES_PER_SECOND = 500;
    private static final int MESSAGES_PER_REQUEST = 50;

    boolean needsMoreTime() {
        List<Answer> round = lastRound();
        return start(round) < due() && unsettled(round).or(() -> behind(round)).isPresent();
    }

    Optional<Mistake> wrong() {
        List<Answer> round = lastRound();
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

    private List<Answer> lastRound() {
        List<Answer> last = run.answers().stream().filter(Answer::last).toList();
        return last.subList(Math.max(0, last.size() - run.story().last().size()), last.size());
    }

    private static int start(List<Answer> round) {
        return round.stream().mapToInt(Answer::start).min().orElse(0);
    }

    private Optional<Mistake> newLeader() {
        return RaftLogs.notes(run, RaftLogs.LEADS).stream()
                .filter(it -> isSmooth()
                        && it.at() > AFTER_THE_START
                        && !hasLed(it.server(), RaftLogs.number(it), AFTER_THE_START))
                .findFirst()
                .map(it -> Mistake.at(
                        it.at(), sentence("there's still an election, which %s wins".formatted(it.server()))));
    }

    private Optional<Mistake> flood() {
        long allowed = (long) MESSAGES_PER_SECOND * run.now() / 1_000
                + (long) MESSAGES_PER_REQUEST * run.answers().size();
        return isSmooth() && run.now() >= AFTER_THE_START && run.network().messages() > allowed
                ? Optional.of(Mistake.at(
                        run.now(),
                        "Nothing goes wrong, but your servers send %d messages in %d ms. They may send %d."
                                .formatted(run.network().messages(), run.now(), allowed)))
                : Optional.empty();
    }

    private Optional<Mistake> unsettled(List<Answer> answers) {
        List<Answer> questions = answers.stream()
                .filter(it -> it.is(RaftClients.WHO_LEADS) && it.isOk())
                .toList();
        return answers.stream()
                .flatMap(it -> unserved(it).map(what -> Mistake.in(it, sentence(what))).stream())
                .findFirst()
                .or(() -> questions.stream()
                        .flatMap(it -> noLeader(it).map(what -> Mistake.in(it, sentence(what))).stream())
                        .findFirst())
                .or(() -> disagreement(questions));
    }

    private Optional<String> unserved(Answer answer) {
        String asked = answer.request().server();
        String method = answer.request().method();
        boolean isLocal = answer.is(RaftClients.WHO_LEADS) || answer.is(RaftClients.COMPACT);
        if (isLocal && run.isUp(asked) && !(answer.isOk() && answer.server().equals(asked))) {
            return Optional.of("%s doesn't respond to %s".formatted(asked, method));
        }
        return answer.isOk() || (answer.is(RaftClients.APPEND) && !new RaftHistory(run).isAwaited(answer))
                ? Optional.empty()
                : Optional.of("client %d gets no response to its %s"
                        .formatted(answer.request().client(), method));
    }

    private Optional<String> noLeader(Answer question) {
        String server = question.server();
        if (!(question.result() instanceof List<?> pair && pair.size() == 2 && pair.getFirst() instanceof Long term)) {
            return Optional.of("%s responds to whoLeads with %s instead of a term and a name"
                    .formatted(server, Values.text(question.result())));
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
        return RaftLogs.notes(run, RaftLogs.LEADS).stream()
                .anyMatch(it -> it.server().equals(server) && RaftLogs.number(it) == term && it.at() <= until);
    }

    private Optional<Mistake> disagreement(List<Answer> questions) {
        for (Answer other : questions) {
            Answer first = questions.getFirst();
            if (!Values.json(first.result()).equals(Values.json(other.result()))) {
                return Optional.of(Mistake.in(
                        List.of(first, other),
                        sentence("%s names %s, and then %s names %s"
                                .formatted(first.server(), named(first), other.server(), named(other)))));
            }
        }
        return Optional.empty();
    }

    private static String named(Answer question) {
        return question.result() instanceof List<?> pair
                ? "%s for term %s".formatted(pair.getLast(), pair.getFirst())
                : "nobody";
    }

    /// Finds a server that lags. A new leader may need a request before it can commit earlier terms' entries, so this
    /// waits for a round that has one.
    private Optional<Mistake> behind(List<Answer> round) {
        if (round.stream().noneMatch(it -> it.is(RaftClients.PUT) || it.is(RaftClients.GET))) {
            return Optional.empty();
        }
        int now = start(round);
        List<Note> applied = RaftLogs.notes(run, RaftLogs.APPLIES, RaftLogs.RESTORES).stream()
                .filter(it -> it.at() <= now)
                .toList();
        for (Answer put : run.answers()) {
            if (put.is(RaftClients.PUT)
                    && put.isOk()
                    && put.end() <= now - LAG
                    && applied.stream()
                            .noneMatch(it ->
                                    RaftLogs.written(it).equals(put.request().arguments()))) {
                return Optional.of(Mistake.in(
                        put,
                        "%s confirms %s, but no server logs that it applies that key and value."
                                .formatted(
                                        put.server(),
                                        RaftLogs.assignment(put.request().arguments()))));
            }
        }
        long index = applied.stream()
                .filter(it -> it.at() <= now - LAG)
                .mapToLong(RaftLogs::number)
                .max()
                .orElse(-1);
        var reached = new HashMap<String, Long>();
        applied.forEach(it -> reached.merge(it.server(), RaftLogs.number(it), Math::max));
        return run.servers().stream()
                .filter(it -> run.isUp(it) && reached.getOrDefault(it, -1L) < index)
                .findFirst()
                .map(it -> Mistake.at(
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
