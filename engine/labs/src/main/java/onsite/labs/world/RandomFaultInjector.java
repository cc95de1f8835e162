package onsite.labs.world;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.IntStream;
import onsite.labs.world.Fault.Kind;

/// Injects random faults into one run, mostly right before or after a server sends, writes or responds.
///
/// Most bugs need two or three faults that fit together. So the network may be bad all the time, while the other faults
/// are targeted.
public final class RandomFaultInjector {

    /// Faults cluster: 30 times as likely for 60 ms after another one.
    private static final int AFTERMATH_MILLIS = 60;

    private static final int MORE_LIKELY = 30;

    /// Milliseconds between requests, so that there's a new leader for each.
    private static final int ELECTION = 400;

    private enum Target {
        /// Gives every kind of action the same share of the faults, however rare it is, because most actions
        /// are routine, such as heartbeats. Faults also cluster in time.
        RARE_ACTIONS,

        /// Targets the server that accepts a request, until shortly after the next request. So every leader
        /// leaves something unfinished, and comes back when the next one fails.
        LEADERS
    }

    /// An action that a server is about to take.
    ///
    /// @param mayLose whether it sends a message that can be lost
    record Moment(int at, SimulatedServer server, ServerAction action, boolean mayLose) {}

    private final LabRules rules;
    private final LabSettings settings;
    private final StoryRandom random;
    private final Map<String, Double> habits;
    private final List<Kind> kinds = new ArrayList<>();
    private final int faults;
    private final Target target;
    private final String favorite;
    private List<Integer> requests = List.of();
    private int from = 1;
    private int left;
    private int last = -ELECTION;

    /// @param faults the maximum number, besides those that [#prepared] adds
    /// @param habits how often each kind of action occurs in a run without faults
    public RandomFaultInjector(LabRules rules, StoryRandom random, int faults, Map<String, Double> habits) {
        this.rules = rules;
        this.settings = rules.settings();
        this.random = random;
        this.faults = faults;
        this.habits = habits;
        var possible = EnumSet.noneOf(Kind.class);
        possible.addAll(settings.faults());
        // Runs with a few kinds of faults find more than runs with all of them (Groce et al.,
        // "Swarm Testing", 2012).
        for (var kind : possible) {
            if (random.nextBoolean()) {
                kinds.add(kind);
            }
        }
        if (kinds.isEmpty()) {
            kinds.addAll(possible);
        }
        left = kinds.isEmpty() ? 0 : faults;
        target = random.nextBoolean() ? Target.LEADERS : Target.RARE_ACTIONS;
        List<String> actions = List.copyOf(new TreeSet<>(habits.keySet()));
        favorite = random.nextBoolean() || actions.isEmpty() ? "" : random.pick(actions);
    }

    /// Saves the faults until this time. Otherwise, a long story would use them up at its beginning.
    public RandomFaultInjector startingAt(int time) {
        from = time;
        return this;
    }

    /// Adds the faults that are scheduled in advance, rather than triggered by a server's action.
    public Story prepared(Story story) {
        List<ClientRequest> later = story.requests();
        if (target == Target.LEADERS && settings.maySpreadRequests()) {
            later = IntStream.range(0, later.size())
                    .mapToObj(i -> story.requests().get(i).at((i + 1) * ELECTION + random.nextInt(100)))
                    .toList();
            requests = later.stream().map(ClientRequest::at).toList();
        }
        var all = new ArrayList<>(story.faults());
        var names = new ArrayList<>(Story.names(story.servers()));
        names.addAll(new TreeSet<>(rules.services().keySet()));
        if (kinds.containsAll(List.of(Kind.CRASH, Kind.LATE)) && random.oneIn(3)) {
            List<Fault> ghosts = StaleReplyGenerator.of(story.with(later, all), names, random);
            if (!ghosts.isEmpty()) {
                left = Math.min(left, random.nextInt(2));
                all.addAll(ghosts);
                return story.with(later, all);
            }
        }
        int at = 1;
        for (ClientRequest request : later) {
            int until = request.at() + random.nextInt(20);
            if (until > at) {
                all.addAll(between(at, until, names));
                at = until;
            }
        }
        if (kinds.contains(Kind.SLOW_DISK) && random.nextBoolean()) {
            all.add(Fault.of(
                    Kind.SLOW_DISK,
                    1,
                    at + ELECTION,
                    random.logUniform(10, 100),
                    random.pick(Story.names(story.servers()))));
        }
        return story.with(later, all);
    }

    /// Returns the faults between two requests: a new partition, so that every majority is different, and one
    /// server that's slow to reach, so that new messages overtake old ones.
    private List<Fault> between(int at, int until, List<String> names) {
        var found = new ArrayList<Fault>();
        if (names.size() < 2) {
            return found;
        }
        Collections.shuffle(names, random);
        if (kinds.contains(Kind.CUT) && random.nextBoolean()) {
            var part = new TreeSet<>(names.subList(0, 1 + random.nextInt(names.size() / 2)));
            found.add(new Fault(Kind.CUT, at, until, List.copyOf(part), 0, 0));
        }
        if (kinds.contains(Kind.LATE) && random.nextBoolean()) {
            int by = random.logUniform(20, 600);
            int senders = random.nextBoolean() ? 1 : Math.min(names.size() - 1, 4);
            for (String from : names.subList(1, 1 + senders)) {
                found.add(Fault.of(Kind.LATE, at, until, by, from, names.getFirst()));
            }
        }
        if (kinds.contains(Kind.SAME_LUCK) && random.nextBoolean()) {
            found.add(Fault.of(Kind.SAME_LUCK, at == 1 ? 0 : at, until, 0));
        }
        return found;
    }

    StorageCrashInjector powerCuts(Story story) {
        return new StorageCrashInjector(settings.faults(), story, random, faults);
    }

    boolean hasMore() {
        return left > 0;
    }

    List<Fault> strike(Moment moment, List<String> servers) {
        if (moment.at() < from) {
            return List.of();
        }
        if (isExposed(moment) && random.oneIn(4)) {
            left--;
            last = moment.at();
            int done = random.nextBoolean() ? moment.server().done(last) + 1 : Fault.AFTER_EVERYTHING;
            return List.of(crash(last, moment.server().name, done).with(done, 0));
        }
        if (random.nextDouble() >= chance(moment)) {
            return List.of();
        }
        Kind kind = random.pick(kinds);
        boolean spared = moment.server().service.isPresent() && kind != Kind.PAUSE && !Fault.NETWORK.contains(kind);
        if (spared || kind == Kind.SAME_LUCK || (kind.hitsLink() && !moment.mayLose())) {
            return List.of();
        }
        left--;
        last = moment.at();
        return faults(kind, moment, servers);
    }

    /// Whether the server sends or replies while it has unsynced writes.
    private boolean isExposed(Moment moment) {
        ServerAction.Kind doing = moment.action().kind();
        return (doing == ServerAction.Kind.SEND || doing == ServerAction.Kind.REPLY)
                && kinds.contains(Kind.CRASH)
                && moment.server().disk.hasUnsynced();
    }

    private List<Fault> faults(Kind kind, Moment moment, List<String> servers) {
        int at = moment.at();
        String server = moment.server().name;
        String to = moment.action().target();
        return switch (kind) {
            case CRASH -> crashes(moment, servers);
            case CUT ->
                List.of(new Fault(
                        kind, at + 1, until(at + 1, random.logUniform(50, 800)), part(server, servers), 0, 0));
            case PAUSE -> List.of(Fault.of(kind, at + 1, until(at + 1, random.logUniform(10, 400)), 0, server));
            case LOST -> List.of(Fault.of(kind, at, until(at, often()), 0, server, to));
            case LATE -> List.of(Fault.of(kind, at, until(at, often()), random.logUniform(5, 400), server, to));
            case TWICE -> List.of(Fault.of(kind, at, until(at, often()), random.logUniform(1, 400), server, to));
            case SLOW_DISK ->
                List.of(Fault.of(
                        kind, at + 1, until(at + 1, random.logUniform(50, 800)), random.logUniform(10, 100), server));
            case CLOCK ->
                List.of(Fault.of(
                        kind,
                        at + 1,
                        until(at + 1, random.logUniform(50, 2_000)),
                        random.logUniform(1, 2_000),
                        server));
            case SAME_LUCK, FULL_DISK, TORN, REORDERED -> List.of();
        };
    }

    /// Crashes the server, and half of the time all the others, too.
    private List<Fault> crashes(Moment moment, List<String> servers) {
        // A server that crashes before it replies has confirmed nothing.
        boolean after = moment.action().kind() == ServerAction.Kind.REPLY || random.nextBoolean();
        int done = moment.server().done(moment.at()) + (after ? 1 : 0);
        var crashes = new ArrayList<>(List.of(crash(moment.at(), moment.server().name, done)));
        if (random.nextBoolean()) {
            servers.stream()
                    .filter(each -> !each.equals(moment.server().name))
                    .forEach(each -> crashes.add(crash(moment.at() + 1, each, Fault.AFTER_EVERYTHING)));
        }
        return crashes;
    }

    private Fault crash(int at, String server, int done) {
        int kept = random.nextBoolean() ? 0 : random.nextInt(3);
        return new Fault(Kind.CRASH, at, until(at, random.logUniform(10, 400)), List.of(server), done, kept);
    }

    private double chance(Moment moment) {
        ServerAction.Kind doing = moment.action().kind();
        if (target == Target.LEADERS) {
            if (doing == ServerAction.Kind.REFUSE || moment.at() < last + ELECTION / 4) {
                return 0;
            }
            return doing == ServerAction.Kind.REPLY ? 0.5 : moment.server().serves() ? 0.15 : 0;
        }
        String family = moment.action().family();
        if (family.equals(favorite)) {
            return 0.5;
        }
        double chance = faults / ((habits.size() + 1) * Math.max(1, habits.getOrDefault(family, 1.0)));
        return moment.at() < last + AFTERMATH_MILLIS ? chance * MORE_LIKELY : chance;
    }

    private int until(int at, int milliseconds) {
        return requests.stream()
                .filter(request -> request > at)
                .findFirst()
                .map(next -> next + random.nextInt(150))
                .orElse(at + milliseconds);
    }

    /// Picks a link fault's duration. Half of the time, it hits only one message.
    private int often() {
        return random.nextBoolean() ? 1 : random.logUniform(2, 800);
    }

    /// Picks one side of a partition: the server and maybe others, but never a majority.
    private List<String> part(String server, List<String> servers) {
        var part = new TreeSet<>(List.of(server));
        for (String each : servers) {
            if (part.size() < servers.size() / 2 && random.oneIn(3)) {
                part.add(each);
            }
        }
        return List.copyOf(part);
    }
}
