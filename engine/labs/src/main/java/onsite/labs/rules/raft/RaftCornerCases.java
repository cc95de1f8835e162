package onsite.labs.rules.raft;

import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import onsite.labs.world.Fault.Kind;
import onsite.labs.world.SimulatedRun;

/// Scripted openings of Raft stories, which need too many steps in the right order to come up by chance.
///
/// @param then the continuation, run when it's time for another election
record RaftCornerCases(RaftStoryState scene, RaftFaultInjector trouble, Runnable then) {
    /// Figure 8 of the paper. Two leaders each keep an entry to themselves. The first returns and
    /// copies its entry to a majority, and then the second returns.
    void figureEight() {
        scene.elect(() -> keepsToItself(first -> scene.elect(() -> keepsToItself(second -> {
            scene.cutOff(List.of(second, scene.anyBut(first, second)));
            scene.elect(() -> scene.whenLogged(() -> {
                scene.fallen.add(scene.leader);
                scene.cutOff(List.of(scene.leader, scene.anyBut(scene.leader, second)));
                then.run();
            }));
        }))));
    }

    private void keepsToItself(Consumer<String> next) {
        String leader = scene.leader;
        scene.cutOff(Stream.concat(scene.out.stream(), Stream.of(leader)).toList());
        scene.fallen.add(leader);
        scene.write(scene.random.chance(0.8) ? 1 : 12);
        scene.script.after(30, () -> next.accept(leader));
    }

    /// A leader with a long log and one follower loses its entries, and leads again with a short log. Its replies
    /// from that follower are stale now, and more of them may still arrive.
    void comeback() {
        scene.elect(() -> {
            String first = scene.leader;
            String follower = scene.anyBut(first);
            scene.fallen.add(first);
            scene.share(follower, 4, () -> {
                if (scene.random.chance(0.6)) {
                    trouble.link(Kind.LATE, scene.timeouts(1.5, 3), follower, first);
                }
                scene.elect(() -> scene.share(first, 1, () -> leadsAgain(scene.leader, follower)));
            });
        });
    }

    private void leadsAgain(String second, String follower) {
        scene.cutOff(List.of(second, follower));
        scene.elect(() -> {
            trouble.heal();
            scene.out = List.of(scene.leader, scene.anyBut(scene.leader, second, follower));
            trouble.mute(scene.out);
            scene.write(1);
            then.run();
        });
    }

    /// A leader's followers' replies arrive long after it was deposed, while a client waits for it to answer a
    /// read.
    void oldNews() {
        scene.elect(() -> scene.script.after(80, () -> {
            String old = scene.leader;
            trouble.into(old, Kind.LATE, RaftStoryState.ELECTION_MAX, scene.timeouts(1.8, 3.2));
            scene.ask(old, scene.clients.read());
            scene.script.after(scene.timeouts(0.4, 0.8), () -> {
                scene.out = List.of(old);
                scene.fallen.add(old);
                trouble.mute(scene.out);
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
                () -> trouble.whenWriting(trouble.others(scene.out), scene.timeouts(5, 5), writers -> {
                    String slow = scene.anyOf(writers);
                    List<String> rest = trouble.others(List.of(slow));
                    trouble.outOf(slow, Kind.LATE, 2 * SimulatedRun.SYNC_MILLISECONDS, scene.timeouts(0.4, 0.9));
                    scene.elect(() -> {
                        trouble.heal();
                        trouble.add(Kind.CUT, compacts ? 45 : 10, 0, List.of(scene.leader));
                        scene.out = List.of();
                        scene.fallen.add(scene.leader);
                        if (compacts) {
                            rest.forEach(it -> scene.ask(it, RaftRequestGenerator.COMPACTION));
                        }
                        scene.script.after(compacts ? 35 : 0, () -> trouble.crash(rest, 2));
                        then.run();
                    });
                }));
    }
}
