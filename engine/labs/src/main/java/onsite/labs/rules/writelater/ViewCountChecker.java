package onsite.labs.rules.writelater;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import onsite.exercise.text.HumanFormat;
import onsite.labs.rules.toolkit.FaultWindow;
import onsite.labs.world.CompletedRequest;
import onsite.labs.world.Fault.Kind;
import onsite.labs.world.RuleViolation;
import onsite.labs.world.SimulatedRun;
import onsite.labs.world.StateSnapshot;

/// Checks a run of [WriteBehindRules]: compares the views sent with the server's and the database's counts.
final class ViewCountChecker {
    /// Milliseconds allowed for catching up after a fault.
    static final int CATCHING_UP = 5_000;

    private static final int LAG_MAX = 2_000;
    private static final int WRITES_MAX = 10;

    /// Slightly under a second, because a sync may delay one write of a periodic timer and not the next.
    private static final int SECOND = 950;

    private static final int CHARACTERS_MAX = 2_000;
    private static final int IDLE = 1_000;

    private final SimulatedRun run;
    private final ViewCountDatabase database;
    private final List<FaultWindow> disruptions;

    /// The views that weren't refused, by video, in the order in which they ended.
    private final Map<String, List<CompletedRequest>> views = new TreeMap<>();

    ViewCountChecker(SimulatedRun run) {
        this.run = run;
        this.database = run.service(ViewCountDatabase.NAME, ViewCountDatabase.class);
        this.disruptions = FaultWindow.all(run);
        for (CompletedRequest answer : run.answers()) {
            if (answer.is(WriteBehindRules.VIEW) && !answer.isRefused()) {
                views.computeIfAbsent(video(answer), _ -> new ArrayList<>()).add(answer);
            }
        }
    }

    Optional<RuleViolation> firstMistake() {
        return RuleViolation.earliest(Stream.of(
                        run.answers().stream().map(it -> it.isOk() ? wrongCount(it) : unanswered(it)),
                        database.videos().stream().map(this::tooMany),
                        views.keySet().stream().map(this::tooFew),
                        run.snapshots().stream().map(this::tooLarge),
                        Stream.of(tooOften()))
                .flatMap(some -> some));
    }

    /// Returns the longest time from a view's confirmation until the database counts it.
    double longestLag() {
        int longest = 0;
        for (String video : views.keySet()) {
            List<CompletedRequest> confirmed = confirmed(video);
            int counted = 0;
            for (Map.Entry<Integer, Long> write : database.history(video).entrySet()) {
                if (counted < confirmed.size()) {
                    longest = Math.max(
                            longest, write.getKey() - confirmed.get(counted).end());
                }
                counted = write.getValue().intValue();
            }
        }
        return longest;
    }

    private static String video(CompletedRequest answer) {
        return answer.argument(0);
    }

    private List<CompletedRequest> confirmed(String video) {
        return views.getOrDefault(video, List.of()).stream()
                .filter(CompletedRequest::isOk)
                .toList();
    }

    private long sent(String video, int time) {
        return views.getOrDefault(video, List.of()).stream()
                .filter(it -> it.start() <= time)
                .count();
    }

    /// Whether n1 was down, or may have been waiting for a slow disk.
    private boolean wasHeldUp(int from, int to) {
        return disruptions.stream()
                .anyMatch(it -> it.is(Kind.SLOW_DISK)
                        ? it.touches(from - IDLE, to)
                        : it.fault().hits(Kind.CRASH, "n1") && it.touches(from, to));
    }

    private Optional<RuleViolation> unanswered(CompletedRequest answer) {
        if (wasHeldUp(answer.start(), answer.end())) {
            return Optional.empty();
        }
        String sentence = answer.isRefused()
                ? "n1 is up, but it refuses client %d."
                : "n1 is up, but client %d gets no response within half a second.";
        return RuleViolation.in(answer).because(sentence, answer.client());
    }

    private Optional<RuleViolation> wrongCount(CompletedRequest read) {
        if (!read.is(WriteBehindRules.VIEWS)) {
            return Optional.empty();
        }
        String video = video(read);
        if (!(read.result() instanceof Long count)) {
            return RuleViolation.in(read).because("n1 returns %s as the number of views.", read.resultText());
        }
        long confirmed = confirmed(video).stream().filter(it -> it.before(read)).count();
        long sent = sent(video, read.end());
        long stored = database.count(video, read.end());
        String known;
        if (count < confirmed) {
            known = "n1 confirmed " + HumanFormat.count(confirmed, "view");
        } else if (count > sent) {
            known = "Clients sent " + HumanFormat.count(sent, "view");
        } else if (read.last() && count != stored) {
            known = "In the end, the database has " + HumanFormat.count(stored, "view");
        } else {
            return Optional.empty();
        }
        return RuleViolation.in(read).because("%s of %s, but n1 returns %d.", known, video, count);
    }

    private Optional<RuleViolation> tooMany(String video) {
        return database.history(video).entrySet().stream()
                .filter(write -> write.getValue() > sent(video, write.getKey()))
                .findFirst()
                .flatMap(write -> RuleViolation.at(write.getKey())
                        .because(
                                "Clients sent %s of %s, but the database counts %d.",
                                HumanFormat.count(sent(video, write.getKey()), "view"), video, write.getValue()));
    }

    private Optional<RuleViolation> tooFew(String video) {
        List<CompletedRequest> confirmed = confirmed(video);
        for (int i = 0; i < confirmed.size(); i++) {
            int due = due(confirmed.get(i).end() + LAG_MAX);
            if (due <= run.now() && database.count(video, due) <= i) {
                String when = due == confirmed.get(i).end() + LAG_MAX
                        ? "2 seconds later"
                        : "after 5 seconds in which everything works";
                return RuleViolation.at(due)
                        .because(
                                "n1 confirmed %s of %s, but %s, the database has %d.",
                                HumanFormat.count(i + 1L, "view"), video, when, database.count(video, due));
            }
        }
        return Optional.empty();
    }

    /// Postpones a deadline until everything has worked for long enough.
    private int due(int time) {
        for (FaultWindow each : disruptions) {
            if (each.fault().at() <= time && time < each.over() + CATCHING_UP) {
                return due(each.over() + CATCHING_UP);
            }
        }
        return time;
    }

    private Optional<RuleViolation> tooOften() {
        List<Integer> times = run.network().timesSent("n1", ViewCountDatabase.NAME);
        for (int i = WRITES_MAX; i < times.size(); i++) {
            int first = times.get(i - WRITES_MAX);
            int last = times.get(i);
            if (last - first < SECOND && !wasHeldUp(first, last)) {
                return RuleViolation.at(last)
                        .because("n1 sends the database 11 writes within %d ms.", Math.max(1, last - first));
            }
        }
        return Optional.empty();
    }

    private Optional<RuleViolation> tooLarge(StateSnapshot memory) {
        int fields = memory.fields().length();
        int since = memory.at() - IDLE;
        if (Math.max(fields, memory.diskBytes()) <= CHARACTERS_MAX
                || wasHeldUp(since, memory.at())
                || views.values().stream()
                        .flatMap(List::stream)
                        .anyMatch(it -> it.start() <= memory.at() && it.end() > since)) {
            return Optional.empty();
        }
        return RuleViolation.at(memory.at())
                .because(
                        "No views have arrived for a second, but n1's %s still hold more than 2,000 characters.",
                        fields > CHARACTERS_MAX ? "fields" : "files");
    }
}
