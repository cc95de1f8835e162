package onsite.labs.rules;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import onsite.labs.world.Answer;
import onsite.labs.world.Fault.Kind;
import onsite.labs.world.Memory;
import onsite.labs.world.Mistake;
import onsite.labs.world.Run;
import onsite.labs.world.Values;

/// Checks a run of [WriteLaterRules]: compares the views sent with the server's and the database's counts.
final class ViewChecks {
    /// Milliseconds allowed for catching up after a fault.
    static final int CATCHING_UP = 5_000;

    private static final int LAG_MAX = 2_000;
    private static final int WRITES_MAX = 10;

    /// Slightly under a second, because a sync may delay one write of a periodic timer and not the next.
    private static final int SECOND = 950;

    private static final int CHARACTERS_MAX = 2_000;
    private static final int IDLE = 1_000;

    private final Run run;
    private final ViewDatabase database;
    private final List<Disruption> disruptions;

    /// The views that weren't refused, by video, in the order in which they ended.
    private final Map<String, List<Answer>> views = new TreeMap<>();

    ViewChecks(Run run) {
        this.run = run;
        this.database = run.service(ViewDatabase.NAME, ViewDatabase.class);
        this.disruptions = Disruption.all(run);
        for (Answer answer : run.answers()) {
            if (answer.is(WriteLaterRules.VIEW) && answer.outcome() != Answer.Outcome.REFUSED) {
                views.computeIfAbsent(video(answer), _ -> new ArrayList<>()).add(answer);
            }
        }
    }

    Optional<Mistake> firstMistake() {
        return Stream.of(
                        run.answers().stream().map(it -> it.isOk() ? wrongCount(it) : unanswered(it)),
                        database.videos().stream().map(this::tooMany),
                        views.keySet().stream().map(this::tooFew),
                        run.memories().stream().map(this::tooLarge),
                        Stream.of(tooOften()))
                .flatMap(some -> some.flatMap(Optional::stream))
                .min(Comparator.comparingInt(Mistake::at));
    }

    /// Returns the longest time from a view's confirmation until the database counts it.
    double longestLag() {
        int longest = 0;
        for (String video : views.keySet()) {
            List<Answer> confirmed = confirmed(video);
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

    private static String video(Answer answer) {
        return String.valueOf(answer.request().arguments().getFirst());
    }

    private List<Answer> confirmed(String video) {
        return views.getOrDefault(video, List.of()).stream()
                .filter(Answer::isOk)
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

    private Optional<Mistake> unanswered(Answer answer) {
        if (wasHeldUp(answer.start(), answer.end())) {
            return Optional.empty();
        }
        String sentence = answer.outcome() == Answer.Outcome.REFUSED
                ? "n1 is up, but it refuses client %d."
                : "n1 is up, but client %d gets no response within half a second.";
        return Optional.of(
                Mistake.in(answer, sentence.formatted(answer.request().client())));
    }

    private Optional<Mistake> wrongCount(Answer read) {
        if (!read.is(WriteLaterRules.VIEWS)) {
            return Optional.empty();
        }
        String video = video(read);
        if (!(read.result() instanceof Long count)) {
            return Optional.of(
                    Mistake.in(read, "n1 returns %s as the number of views.".formatted(Values.text(read.result()))));
        }
        long confirmed = confirmed(video).stream().filter(it -> it.before(read)).count();
        long sent = sent(video, read.end());
        long stored = database.count(video, read.end());
        String known;
        if (count < confirmed) {
            known = "n1 confirmed " + Checks.count(confirmed, "view");
        } else if (count > sent) {
            known = "Clients sent " + Checks.count(sent, "view");
        } else if (read.last() && count != stored) {
            known = "In the end, the database has " + Checks.count(stored, "view");
        } else {
            return Optional.empty();
        }
        return Optional.of(Mistake.in(read, "%s of %s, but n1 returns %d.".formatted(known, video, count)));
    }

    private Optional<Mistake> tooMany(String video) {
        return database.history(video).entrySet().stream()
                .filter(write -> write.getValue() > sent(video, write.getKey()))
                .findFirst()
                .map(write -> Mistake.at(
                        write.getKey(),
                        "Clients sent %s of %s, but the database counts %d."
                                .formatted(
                                        Checks.count(sent(video, write.getKey()), "view"), video, write.getValue())));
    }

    private Optional<Mistake> tooFew(String video) {
        List<Answer> confirmed = confirmed(video);
        for (int i = 0; i < confirmed.size(); i++) {
            int due = due(confirmed.get(i).end() + LAG_MAX);
            if (due <= run.now() && database.count(video, due) <= i) {
                String when = due == confirmed.get(i).end() + LAG_MAX
                        ? "2 seconds later"
                        : "after 5 seconds in which everything works";
                return Optional.of(Mistake.at(
                        due,
                        "n1 confirmed %s of %s, but %s, the database has %d."
                                .formatted(Checks.count(i + 1L, "view"), video, when, database.count(video, due))));
            }
        }
        return Optional.empty();
    }

    /// Postpones a deadline until everything has worked for long enough.
    private int due(int time) {
        for (Disruption each : disruptions) {
            if (each.fault().at() <= time && time < each.over() + CATCHING_UP) {
                return due(each.over() + CATCHING_UP);
            }
        }
        return time;
    }

    private Optional<Mistake> tooOften() {
        List<Integer> times = run.network().timesSent("n1", ViewDatabase.NAME);
        for (int i = WRITES_MAX; i < times.size(); i++) {
            int first = times.get(i - WRITES_MAX);
            int last = times.get(i);
            if (last - first < SECOND && !wasHeldUp(first, last)) {
                return Optional.of(Mistake.at(
                        last, "n1 sends the database 11 writes within %d ms.".formatted(Math.max(1, last - first))));
            }
        }
        return Optional.empty();
    }

    private Optional<Mistake> tooLarge(Memory memory) {
        int fields = memory.fields().length();
        int since = memory.at() - IDLE;
        if (Math.max(fields, memory.diskBytes()) <= CHARACTERS_MAX
                || wasHeldUp(since, memory.at())
                || views.values().stream()
                        .flatMap(List::stream)
                        .anyMatch(it -> it.start() <= memory.at() && it.end() > since)) {
            return Optional.empty();
        }
        return Optional.of(Mistake.at(
                memory.at(),
                "No view has come for a second, but n1's %s still hold more than 2,000 characters."
                        .formatted(fields > CHARACTERS_MAX ? "fields" : "files")));
    }
}
