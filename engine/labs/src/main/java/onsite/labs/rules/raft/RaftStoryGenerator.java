package onsite.labs.rules.raft;

import java.util.List;
import onsite.labs.world.ClientRequest;
import onsite.labs.world.Fault;
import onsite.labs.world.Fault.Kind;
import onsite.labs.world.StoryRandom;
import onsite.labs.world.StoryScript;

/// Scripts a Raft story in which one leader after another is elected, makes a little progress, and fails.
///
/// Usually, exactly three servers are left for the next election, including former leaders with entries that nobody
/// else has. All three have to vote, so the one with the most up-to-date log wins.
final class RaftStoryGenerator {
    private final int stage;
    private final StoryRandom random;
    private final StoryScript script;
    private final List<String> servers;
    private final RaftStoryState scene;
    private final RaftFaultInjector injector;

    /// The probability of each kind of disturbance. Stories with a few kinds find more bugs than stories with all
    /// of them.
    private final double crashes;

    private final double compactions;
    private final double weather;
    private int reignsLeft;

    RaftStoryGenerator(int stage, StoryRandom random, StoryScript script) {
        this.stage = stage;
        this.random = random;
        this.script = script;
        this.servers = script.run().servers();
        this.scene = new RaftStoryState(stage, random, script);
        this.injector = scene.injector;
        this.crashes = stage < RaftRules.RESTARTS ? 0 : random.nextInt(3) * 0.35;
        this.compactions = stage < RaftRules.SNAPSHOTS ? 0 : random.nextInt(3) * 0.4;
        this.weather = random.nextInt(3) * 0.2;
        this.reignsLeft = 1 + random.nextInt(hasStore() ? 5 : 3);
    }

    private boolean hasStore() {
        return stage >= RaftRules.STORE;
    }

    void begin() {
        scene.learnTimeout();
        var plots = new RaftCornerCases(scene, injector, () -> {
            reignsLeft = 0;
            scene.elect(this::reign);
        });
        int opening = hasStore() ? random.nextInt(20) : -1;
        if (opening == 0) {
            plots.figureEight();
        } else if (opening == 1) {
            plots.comeback();
        } else if (opening == 2) {
            plots.oldNews();
        } else if (opening == 3 && random.nextBoolean()) {
            plots.longTail();
        } else if (opening == 4 && stage >= RaftRules.SNAPSHOTS) {
            plots.lateSnapshot();
        } else if (opening == 5 && stage >= RaftRules.RESTARTS) {
            plots.forgottenTerm();
        } else if (opening == 6 && stage >= RaftRules.SNAPSHOTS && random.nextBoolean()) {
            plots.staleTail();
        } else if (opening > 16 && stage >= RaftRules.RESTARTS) {
            plots.rival(random.chance(compactions));
        } else {
            if (random.chance(hasStore() ? 0.05 : 0.15)) {
                script.add(Fault.of(Kind.SAME_LUCK, 0, random.logUniform(100, 700), 0));
            }
            scene.cutOff(random.shuffled(servers).subList(0, random.chance(0.5) ? 2 : random.nextInt(2)));
            election();
        }
    }

    private void election() {
        if (random.chance(weather)) {
            injector.delayOrDuplicate(scene.anyOf(servers));
        }
        if (random.chance(crashes / 3)) {
            injector.crashWriter(servers, scene.timeouts(2, 3));
        }
        if (scene.out.size() < 2 && random.chance(hasStore() ? 0.15 : 0.5)) {
            injector.delayVotes(injector.others(scene.out), scene.timeouts(1.2, 2.4), RaftStoryState.ELECTION_MAX);
        } else if (random.chance(hasStore() ? 0.03 : 0.2)) {
            stalemate(2 + random.nextInt(2));
            return;
        }
        scene.elect(this::reign);
    }

    /// Partitions the servers so that there's no majority for a while.
    private void stalemate(int rounds) {
        List<String> mixed = random.shuffled(servers);
        scene.cutOff(mixed.subList(0, 2));
        if (rounds == 0) {
            scene.elect(this::reign);
        } else {
            injector.cutOff(mixed.subList(2, 4));
            script.after(scene.timeouts(0.8, 1.8), () -> stalemate(rounds - 1));
        }
    }

    private void reign() {
        int plan = random.nextInt(10);
        if (reignsLeft-- <= 0) {
            finish();
        } else if (!scene.out.isEmpty() && random.chance(compactions / 2)) {
            catchUp();
        } else if (plan < (hasStore() ? 2 : 7)) {
            script.after(random.chance(0.6) ? 0 : random.logUniform(5, 80), () -> fall(false));
        } else if (plan < 3 || !hasStore()) {
            scene.whenLogged(() -> fall(false));
        } else if (plan < 5) {
            scene.share(
                    scene.anyOf(random.chance(0.6) ? scene.fallen : servers), 1 + random.nextInt(3), () -> fall(false));
        } else if (plan < 6) {
            // Copies of these messages arrive right after the leader has confirmed something newer.
            int window = scene.timeouts(0.3, 0.7);
            injector.disturbOutgoing(scene.leader, Kind.TWICE, window, window + 45 + random.nextInt(50));
            script.after(window, () -> serve(1, true));
        } else {
            int requests = random.chance(0.04) ? 15 : 1 + random.nextInt(3);
            script.after(random.chance(0.5) ? 0 : random.logUniform(5, 100), () -> serve(requests, false));
        }
    }

    /// @param sparesMessages whether messages in flight still arrive when the leader fails
    private void serve(int requests, boolean sparesMessages) {
        if (random.chance(crashes / 3)) {
            random.shuffled(servers)
                    .subList(0, 1 + random.nextInt(servers.size()))
                    .forEach(it -> injector.add(Kind.SLOW_DISK, 60, random.logUniform(10, 100), List.of(it)));
        }
        ClientRequest request = scene.ask(
                scene.leader, requests == 1 && random.chance(0.8) ? scene.clients.write() : scene.clients.any());
        if (requests > 1) {
            script.after(random.logUniform(10, 80), () -> serve(requests - 1, sparesMessages));
            return;
        }
        scene.whenEnded(request, 250, () -> {
            askOldLeaders(0.7);
            compact();
            script.after(
                    sparesMessages || random.chance(0.75) ? 0 : scene.timeouts(0.2, 1.5), () -> fall(sparesMessages));
        });
    }

    /// Reconnects the partitioned servers after the entries they need are compacted, when the leader needs them for
    /// a majority.
    private void catchUp() {
        List<String> behind = scene.out;
        scene.write(1 + random.nextInt(3));
        script.after(100, () -> {
            scene.ask(scene.leader, RaftRequestGenerator.COMPACTION);
            scene.write(random.nextInt(2));
        });
        script.after(150, () -> {
            scene.cutOff(followers().subList(0, random.nextInt(3)));
            if (random.chance(0.6)) {
                injector.disturbOutgoing(scene.leader, Kind.TWICE, 150, random.logUniform(30, 300));
            }
            if (random.chance(crashes)) {
                injector.crashWriter(behind, scene.timeouts(1, 2));
            }
            script.when(
                    scene::hasNewLeader,
                    scene.timeouts(0.4, 1.5),
                    () -> serve(1 + random.nextInt(3), random.chance(0.3)));
        });
    }

    private void fall(boolean sparesMessages) {
        String leader = scene.leader;
        if (random.chance(0.12)) {
            // The leader survives, but needs the lagging followers for a majority.
            scene.cutOff(followers().subList(0, 2));
            if (random.chance(0.5)) {
                injector.delayOrDuplicate(leader);
            }
            powerFails();
            script.when(scene::hasNewLeader, scene.timeouts(0.5, 2), this::reign);
            return;
        }
        scene.fallen.add(leader);
        String second = random.chance(0.75) ? scene.anyOf(injector.others(scene.fallen)) : scene.anyBut(leader);
        boolean isAlone = random.chance(0.25);
        scene.cutOff(isAlone ? List.of() : List.of(second));
        scene.out = isAlone ? List.of(leader) : List.of(leader, second);
        switch (random.nextInt(sparesMessages ? 3 : 12)) {
            case 0, 1 -> injector.mute(List.of(leader));
            case 2 -> injector.add(Kind.PAUSE, scene.timeouts(1.5, 3), 0, List.of(leader));
            default -> injector.cutOff(List.of(leader));
        }
        compact();
        powerFails();
        if (hasStore() && random.chance(0.55)) {
            scene.write(1 + random.nextInt(3));
        }
        if (reignsLeft <= 0 && random.chance(0.15)) {
            script.after(scene.timeouts(0.1, 1), this::finish);
        } else {
            election();
        }
    }

    /// Returns the connected followers: at least two, because at most two servers are cut off.
    private List<String> followers() {
        return random.shuffled(injector.others(scene.out)).stream()
                .filter(it -> !it.equals(scene.leader))
                .toList();
    }

    private void powerFails() {
        if (random.chance(crashes)) {
            List<String> some = random.shuffled(random.chance(0.5) ? injector.others(scene.out) : servers);
            List<String> hit = some.subList(0, random.chance(0.7) ? some.size() : 1 + random.nextInt(2));
            script.after(
                    random.chance(0.6) ? 0 : random.logUniform(3, 300),
                    () -> injector.crash(hit, random.logUniform(3, 60)));
        }
    }

    private void compact() {
        if (random.chance(compactions)) {
            double share = random.chance(0.5) ? 1 : 0.4;
            for (String server : servers) {
                if (random.chance(share)) {
                    scene.ask(server, RaftRequestGenerator.COMPACTION);
                }
            }
        }
    }

    private void askOldLeaders(double share) {
        scene.out.stream()
                .filter(it -> scene.fallen.contains(it) && random.chance(share))
                .forEach(it -> scene.ask(it, scene.clients.read()));
    }

    /// Ends the story. Only some wait for convergence, which takes as long as all the rest.
    private void finish() {
        boolean settles = reignsLeft == 0 || random.chance(0.5);
        scene.whenEnded(scene.ask(scene.leader, scene.clients.read()), 150, () -> {
            askOldLeaders(0.3);
            compact();
            injector.heal();
            if (settles && random.chance(0.5)) {
                injector.kill(scene.leader);
                injector.kill(scene.anyBut(scene.leader));
            }
            scene.write(1);
            script.finish(settles ? scene.clients.last() : List.of());
        });
    }
}
