package onsite.labs.rules.raft;

import java.util.List;
import java.util.function.Consumer;
import onsite.labs.world.Fault.Kind;
import onsite.labs.world.SimulatedRun;

/// Scripted openings of Raft stories, which need too many steps in the right order to come up by chance.
///
/// @param then the continuation, run when it's time for another election
record RaftCornerCases(RaftStoryState scene, RaftFaultInjector injector, Runnable then) {
    /// Numbers of entries just above the usual batch sizes.
    private static final List<Integer> BACKLOGS = List.of(20, 70, 105);

    /// Figure 8 of the paper. Two leaders each keep an entry to themselves. The first returns and
    /// copies its entry to a majority, and then the second returns.
    void figureEight() {
        scene.elect(() -> keepsToItself(
                scene.random.nextBoolean(),
                first -> scene.elect(() -> keepsToItself(false, second -> {
                    scene.cutOff(List.of(second, scene.anyBut(first, second)));
                    scene.elect(() -> scene.whenLogged(() -> {
                        scene.fallen.add(scene.leader);
                        scene.cutOff(List.of(scene.leader, scene.anyBut(scene.leader, second)));
                        then.run();
                    }));
                }))));
    }

    private void keepsToItself(boolean many, Consumer<String> next) {
        String leader = scene.leader;
        scene.fallen.add(leader);
        backlog(List.of(leader), many ? scene.random.pick(BACKLOGS) : 1, () -> next.accept(leader));
    }

    /// Only these servers get the leader's next entries, and the others are split so that they elect nobody.
    private void backlog(List<String> servers, int entries, Runnable next) {
        scene.cutOff(servers);
        injector.cutOff(scene.random.shuffled(injector.others(servers)).subList(0, 2));
        for (int i = 0; i < entries; i++) {
            scene.script.after(20 * i, () -> scene.ask(scene.leader, scene.clients.putNewKey()));
        }
        scene.script.after(20 * entries + 10, () -> {
            scene.cutOff(servers);
            next.run();
        });
    }

    /// A leader's log has more uncommitted entries than fit into a batch, and only the last one gets replaced. It
    /// returns two elections later, so the new leader has to search for the place where their logs differ.
    void longTail() {
        scene.elect(() -> {
            String partner = scene.anyBut(scene.leader);
            backlog(
                    List.of(scene.leader, partner),
                    scene.random.pick(BACKLOGS),
                    () -> keepsToItself(false, first -> {
                        scene.cutOff(List.of(first, scene.anyBut(first, partner)));
                        scene.elect(() -> confirms(() -> {
                            scene.cutOff(List.of(scene.leader));
                            then.run();
                        }));
                    }));
        });
    }

    /// A deposed leader restarts with stale entries. Two elections later, it may get a snapshot that ends before them.
    void staleTail() {
        scene.elect(() -> confirms(() -> {
            List<String> first = List.of(scene.leader);
            injector.others(first).forEach(it -> scene.ask(it, RaftRequestGenerator.COMPACTION));
            backlog(first, 4 + scene.random.nextInt(6), () -> {
                injector.crash(first, 2);
                scene.elect(() -> confirms(() -> {
                    scene.cutOff(List.of(scene.leader));
                    then.run();
                }));
            });
        }));
    }

    /// A follower learns of a term without voting in it, and stores an entry that commits. Then it restarts, and hears
    /// only from the deposed leader. The next leader depends on it for that entry.
    void forgottenTerm() {
        scene.elect(() -> confirms(() -> {
            List<String> old = List.of(scene.leader, scene.anyBut(scene.leader));
            scene.cutOff(old);
            scene.elect(() -> {
                String absent = scene.anyBut(scene.leader, old.getFirst(), old.getLast());
                scene.cutOff(old.subList(0, 1));
                injector.cutOff(List.of(absent));
                scene.ask(old.getFirst(), scene.clients.putNewKey());
                confirms(() -> {
                    injector.crash(old.subList(1, 2), 2);
                    scene.cutOff(injector.others(List.of(absent, old.getFirst(), old.getLast())));
                    injector.add(Kind.CUT, scene.timeouts(1, 1), 0, List.of(absent));
                    then.run();
                });
            });
        }));
    }

    /// The leader misses a follower's replies, and sends it a snapshot that it doesn't need. A copy arrives after that
    /// follower has acknowledged a newer entry and restarted, and the next leader depends on it for that entry.
    /// It may crash again while it saves the copy.
    void lateSnapshot() {
        scene.elect(() -> confirms(() -> {
            String leader = scene.leader;
            List<String> rest = scene.random.shuffled(injector.others(List.of(leader)));
            injector.disturbLink(Kind.LOST, 0, rest.getFirst(), leader);
            confirms(() -> scene.whenEnded(scene.ask(leader, RaftRequestGenerator.COMPACTION), 100, () -> {
                int window = scene.timeouts(0.4, 0.7);
                injector.heal();
                injector.disturbOutgoing(leader, Kind.TWICE, window, window + 50 + scene.random.nextInt(70));
                scene.script.after(window, () -> {
                    scene.cutOff(rest.subList(2, 4));
                    scene.whenEnded(scene.ask(leader, scene.clients.putNewKey()), 150, () -> {
                        injector.mute(List.of(leader));
                        injector.crash(rest.subList(0, 1), 2);
                        if (scene.random.nextBoolean()) {
                            scene.script.after(
                                    20,
                                    () -> injector.whenWriting(rest.subList(0, 1), 110, it -> injector.crash(it, 2)));
                        }
                        scene.script.after(140, () -> {
                            scene.cutOff(List.of(leader, rest.get(1)));
                            then.run();
                        });
                    });
                });
            }));
        }));
    }

    /// The leader commits a put, and has time to tell its followers.
    private void confirms(Runnable next) {
        scene.whenEnded(
                scene.ask(scene.leader, scene.clients.putNewKey()),
                500,
                () -> scene.script.after(scene.timeouts(0.5, 0.8), next));
    }

    /// A leader with a long log and one follower loses its entries, and leads again with a short log. Its replies
    /// from that follower are stale now, and more of them may still arrive.
    void comeback() {
        scene.elect(() -> {
            String first = scene.leader;
            String follower = scene.anyBut(first);
            scene.fallen.add(first);
            scene.share(follower, 4, () -> {
                int delay = scene.random.pick(List.of(0, scene.timeouts(1.5, 3), scene.timeouts(6, 8)));
                if (delay > 0) {
                    injector.disturbLink(Kind.LATE, delay, follower, first);
                }
                int arrival = scene.run.now() + delay;
                scene.elect(() -> scene.share(first, 1, () -> leadsAgain(scene.leader, follower, arrival)));
            });
        });
    }

    /// @param arrival when the late replies begin to arrive
    private void leadsAgain(String second, String follower, int arrival) {
        scene.cutOff(List.of(second, follower));
        scene.elect(() -> {
            injector.heal();
            scene.out = List.of(scene.leader, scene.anyBut(scene.leader, second, follower));
            injector.mute(scene.out);
            int wait = arrival - scene.run.now();
            scene.write(wait > 0 ? 4 : 1); // so that its log reaches the index in those replies
            if (wait > 0) {
                injector.mute(injector.others(scene.out)); // or it would hear of its successor first
            }
            scene.script.after(wait > 0 ? wait + 100 : 0, then);
        });
    }

    /// A leader's followers' replies arrive long after it was deposed, while a client waits for it to answer a
    /// read.
    void oldNews() {
        scene.elect(() -> scene.script.after(80, () -> {
            String old = scene.leader;
            injector.disturbIncoming(old, Kind.LATE, RaftStoryState.ELECTION_MAX, scene.timeouts(1.8, 3.2));
            scene.ask(old, scene.clients.read());
            scene.script.after(scene.timeouts(0.4, 0.8), () -> {
                scene.out = List.of(old);
                scene.fallen.add(old);
                injector.mute(scene.out);
                scene.elect(() -> scene.whenEnded(
                        scene.ask(scene.leader, scene.clients.write()),
                        250,
                        () -> scene.whenEnded(scene.ask(old, scene.clients.read()), 500, then)));
            });
        }));
    }

    /// The first candidate's vote requests are delayed. Before they arrive, another one wins the same term, and all
    /// other servers crash.
    void rival(boolean compacts) {
        scene.cutOff(scene.random.chance(0.5) ? List.of(scene.anyBut()) : List.of());
        scene.script.after(
                100,
                () -> injector.whenWriting(injector.others(scene.out), scene.timeouts(5, 5), writers -> {
                    String slow = scene.anyOf(writers);
                    List<String> rest = injector.others(List.of(slow));
                    injector.disturbOutgoing(
                            slow, Kind.LATE, 2 * SimulatedRun.SYNC_MILLISECONDS, scene.timeouts(0.4, 0.9));
                    scene.elect(() -> {
                        injector.heal();
                        injector.add(Kind.CUT, compacts ? 45 : 10, 0, List.of(scene.leader));
                        scene.out = List.of();
                        scene.fallen.add(scene.leader);
                        if (compacts) {
                            rest.forEach(it -> scene.ask(it, RaftRequestGenerator.COMPACTION));
                        }
                        scene.script.after(compacts ? 35 : 0, () -> injector.crash(rest, 2));
                        then.run();
                    });
                }));
    }
}
