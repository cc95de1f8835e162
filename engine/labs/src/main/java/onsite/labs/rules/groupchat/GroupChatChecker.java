package onsite.labs.rules.groupchat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import onsite.labs.rules.toolkit.ConsistencyChecks;
import onsite.labs.world.CompletedRequest;
import onsite.labs.world.Fault;
import onsite.labs.world.JsonValues;
import onsite.labs.world.RuleViolation;
import onsite.labs.world.SimulatedRun;

/// Checks the posts and reads in a run of [GroupChatRules]. Reads return only texts, so identical posts can be counted,
/// but not told apart.
final class GroupChatChecker {
    /// @param counts the occurrences of each text, in list order
    private record Read(CompletedRequest answer, List<String> texts, Map<String, Integer> counts) {
        int count(String text) {
            return counts.getOrDefault(text, 0);
        }
    }

    private final SimulatedRun run;
    private final Map<String, List<CompletedRequest>> posts = new LinkedHashMap<>();
    private final List<Read> reads = new ArrayList<>();
    private final Set<String> cutOffForGood;

    /// Requires that every request has a response, and that none is [#malformed].
    GroupChatChecker(SimulatedRun run) {
        this.run = run;
        for (CompletedRequest each : run.answers()) {
            if (each.is(GroupChatRules.POST)) {
                posts.computeIfAbsent(each.argument(0), _ -> new ArrayList<>()).add(each);
            } else if (each.result() instanceof List<?> list) {
                List<String> texts = list.stream().map(String::valueOf).toList();
                var counts = new LinkedHashMap<String, Integer>();
                texts.forEach(text -> counts.merge(text, 1, Integer::sum));
                reads.add(new Read(each, texts, counts));
            }
        }
        cutOffForGood = run.faults().stream()
                .filter(it -> it.until() == Fault.FOREVER)
                .map(Fault::server)
                .collect(Collectors.toSet());
    }

    static Optional<RuleViolation> malformed(SimulatedRun run) {
        return run.answers(GroupChatRules.READ).stream()
                .filter(it -> it.isOk() && !ConsistencyChecks.isListOfStrings(it.result()))
                .findFirst()
                .flatMap(it -> RuleViolation.in(it)
                        .because("%s returns %s instead of a list of texts.", it.server(), it.resultText()));
    }

    /// Finds a read that has a text more often than it was posted.
    Optional<RuleViolation> surplus() {
        for (Read read : reads) {
            for (String text : read.counts.keySet()) {
                int posted = posts(text, post -> !read.answer.before(post)).size();
                if (read.count(text) > posted) {
                    String but = posted == 0 ? "nobody posted that" : "it was posted only " + times(posted);
                    return RuleViolation.in(read.answer).because("%s, but %s.", shows(read, text), but);
                }
            }
        }
        return Optional.empty();
    }

    /// Finds a read that lacks a post which its own server already had, or which had time to arrive from another.
    Optional<RuleViolation> missing() {
        return RuleViolation.first(reads, read -> {
            int calm = calmSince(read.answer);
            return missingPost(read, calm).or(() -> missingRead(read, calm));
        });
    }

    private Optional<RuleViolation> missingPost(Read read, int calm) {
        for (String text : posts.keySet()) {
            List<CompletedRequest> due = posts(text, post -> isDue(post, read.answer, calm));
            if (read.count(text) < due.size()) {
                String server = due.getFirst().server();
                String although = due.size() > 1
                        ? "it was posted " + times(due.size())
                        : server.equals(read.answer.server())
                                ? "it confirmed that post itself"
                                : server + " confirmed it and the network has worked for two seconds";
                due.add(read.answer);
                return RuleViolation.in(due).because("%s, although %s.", shows(read, text), although);
            }
        }
        return Optional.empty();
    }

    private Optional<RuleViolation> missingRead(Read read, int calm) {
        for (Read other : reads) {
            boolean bothLast = read.answer.last() && other.answer.last() && areConnected(other.answer, read.answer);
            if (!bothLast && !isDue(other.answer, read.answer, calm)) {
                continue;
            }
            for (String text : other.counts.keySet()) {
                if (read.count(text) < other.count(text)) {
                    String server = other.answer.server();
                    String it = other.count(text) == 1 ? "it" : "it " + times(other.count(text));
                    String although = server.equals(read.answer.server())
                            ? "it showed %s before".formatted(it)
                            : "%s shows %s and the two have been connected for two seconds".formatted(server, it);
                    return RuleViolation.in(other.answer, read.answer)
                            .because("%s, although %s.", shows(read, text), although);
                }
            }
        }
        return Optional.empty();
    }

    /// Whether the read has to show what the other request posted or saw.
    private boolean isDue(CompletedRequest other, CompletedRequest read, int calm) {
        if (other.server().equals(read.server())) {
            return other.before(read);
        }
        return areConnected(other, read) && read.start() - Math.max(other.end(), calm) >= GroupChatRules.SPREAD;
    }

    private boolean areConnected(CompletedRequest one, CompletedRequest other) {
        return !cutOffForGood.contains(one.server()) && !cutOffForGood.contains(other.server());
    }

    /// Returns the time since which the network between the connected servers has worked, as of the end of the
    /// read.
    private int calmSince(CompletedRequest read) {
        return run.faults().stream()
                .filter(it -> it.at() <= read.end())
                .mapToInt(it -> it.until() == Fault.FOREVER ? it.at() : Math.min(it.until(), run.calmSince()))
                .max()
                .orElse(0);
    }

    /// Checks causal order: a post must appear after everything that its server had confirmed or shown before it.
    Optional<RuleViolation> replyFirst() {
        Map<String, Map<String, CompletedRequest>> earlier = new HashMap<>();
        for (Read read : reads) {
            for (String reply : read.counts.keySet()) {
                List<CompletedRequest> equal = posts(reply, _ -> true);
                if (equal.size() != 1) {
                    continue;
                }
                Set<String> above = Set.copyOf(read.texts.subList(0, read.texts.indexOf(reply)));
                for (var question : earlier.computeIfAbsent(reply, _ -> earlier(equal.getFirst()))
                        .entrySet()) {
                    if (!above.contains(question.getKey())) {
                        return RuleViolation.in(question.getValue(), equal.getFirst(), read.answer)
                                .because(
                                        "%s shows %s %s %s, which it may be a reply to.",
                                        read.answer.server(),
                                        JsonValues.text(reply),
                                        read.count(question.getKey()) == 0 ? "without" : "before",
                                        JsonValues.text(question.getKey()));
                    }
                }
            }
        }
        return Optional.empty();
    }

    /// The texts that a post may reply to, each with the response that shows that its server had
    /// it.
    private Map<String, CompletedRequest> earlier(CompletedRequest post) {
        var earlier = new LinkedHashMap<String, CompletedRequest>();
        for (CompletedRequest each : run.answers()) {
            if (each.server().equals(post.server()) && each.before(post)) {
                List<?> texts = each.is(GroupChatRules.POST)
                        ? List.of(each.argument(0))
                        : (List<?>) Objects.requireNonNull(each.result());
                texts.forEach(text -> earlier.putIfAbsent(String.valueOf(text), each));
            }
        }
        return earlier;
    }

    private List<CompletedRequest> posts(String text, Predicate<CompletedRequest> wanted) {
        return posts.getOrDefault(text, List.of()).stream()
                .filter(wanted)
                .collect(Collectors.toCollection(ArrayList::new));
    }

    private static String shows(Read read, String text) {
        int count = read.count(text);
        return count == 0
                ? "%s doesn't show %s".formatted(read.answer.server(), JsonValues.text(text))
                : "%s shows %s %s".formatted(read.answer.server(), JsonValues.text(text), times(count));
    }

    private static String times(int count) {
        return count == 1 ? "once" : count == 2 ? "twice" : count + " times";
    }
}
