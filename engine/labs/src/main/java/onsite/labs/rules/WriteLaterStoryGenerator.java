package onsite.labs.rules;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import onsite.labs.world.ClientRequest;
import onsite.labs.world.Fault;
import onsite.labs.world.Fault.Kind;
import onsite.labs.world.Story;

/// Generates one story (test scenario) for [WriteLaterRules]: views that come in bursts or trickle in, while the
/// database is hard to reach.
final class WriteLaterStoryGenerator {
    private static final String DB = ViewDatabase.NAME;
    private static final List<String> VIDEOS =
            List.of("cats", "dogs", "owls", "bees", "ants", "eels", "yaks", "emus", "cows", "hens", "pigs", "rats");

    private final Random random;
    private final int stage;
    private final List<ClientRequest> requests = new ArrayList<>();
    private final List<Fault> faults = new ArrayList<>();
    private List<String> videos;
    private int at;

    WriteLaterStoryGenerator(Random random, int stage) {
        this.random = random;
        this.stage = stage;
        this.videos = VIDEOS.subList(0, 1 + random.nextInt(2));
        this.at = 10 + random.nextInt(200);
    }

    Story calm(int size) {
        for (int i = 0; i < size; i++) {
            at += RandomRequests.logUniform(random, 1, 900);
            ask(random.nextInt(4) == 0 ? WriteLaterRules.VIEWS : WriteLaterRules.VIEW);
        }
        return story();
    }

    Story aimed() {
        int choice = random.nextInt(stage == 3 ? 40 : 34);
        if (choice < 2) {
            videos = VIDEOS;
            views(random.nextInt(120, 300), 1);
        } else if (choice < 5) {
            videos = random.nextBoolean() ? VIDEOS : videos;
            views(60, random.nextInt(45, 90));
        } else if (choice < 11) {
            oldResponses();
        } else if (choice < 21 || (stage == 1 && choice < 34)) {
            outage(random.nextInt(500, 9_000), RandomRequests.logUniform(random, 5, 25));
        } else if (choice < 34) {
            crashes();
        } else if (choice < 38) {
            outage(60_000, FaultGenerators.any(random, List.of(3, 3, 10, 300)));
        } else if (choice == 38) {
            views(300, 250);
        } else {
            int from = at;
            views(2_200, 1);
            lookAfterASecond();
            faults.add(Fault.crash(from, at + 500, DB));
        }
        return story();
    }

    /// Returns the benchmark workload: 1,000 views a second, for two seconds.
    Story load() {
        videos = VIDEOS;
        views(2_000, 1);
        return new Story(1, 1, requests, List.of(), List.of());
    }

    private void outage(int milliseconds, int views) {
        views(1 + random.nextInt(3), random.nextInt(1, 300));
        int from = at + random.nextInt(300);
        views(views, milliseconds / views);
        lookAfterASecond();
        int choice = milliseconds > 10_000 ? random.nextInt(3) : random.nextInt(1, 5);
        faults.add(
                switch (choice) {
                    case 0 -> Fault.crash(from, at + 100, DB);
                    case 1 -> Fault.of(Kind.LOST, from, at, 0, "n1", DB);
                    case 2 -> Fault.of(Kind.LOST, from, at, 0, DB, "n1");
                    default -> {
                        boolean there = random.nextBoolean();
                        yield Fault.of(
                                FaultGenerators.lateOrTwice(random),
                                from,
                                random.nextInt(from + 1, at),
                                FaultGenerators.delay(random),
                                there ? "n1" : DB,
                                there ? DB : "n1");
                    }
                });
        if (stage > 1 && random.nextBoolean()) {
            crash(random.nextInt(from, at));
        }
    }

    /// Responses to earlier writes arrive while later ones get lost.
    private void oldResponses() {
        int from = at;
        views(random.nextInt(4, 14), random.nextInt(150, 700));
        faults.add(
                Fault.of(FaultGenerators.lateOrTwice(random), from, at, FaultGenerators.longDelay(random), DB, "n1"));
        faults.add(Fault.of(Kind.LOST, random.nextInt(from, at), at + 2_000, 0, "n1", DB));
        if (stage > 1 && random.nextBoolean()) {
            crash(random.nextInt(from, at));
        }
        lookAfterASecond();
    }

    /// Adds several crashes in a row, each soon after a view, while writes or their responses may get lost.
    private void crashes() {
        int from = at;
        for (int left = 1 + random.nextInt(3); left > 0; left--) {
            views(1 + random.nextInt(4), RandomRequests.logUniform(random, 1, 600));
            crash(at + RandomRequests.logUniform(random, 1, 1_200));
            at = faults.getLast().until();
        }
        views(random.nextInt(3), RandomRequests.logUniform(random, 1, 600));
        if (random.nextBoolean()) {
            boolean there = random.nextInt(3) == 0;
            faults.add(Fault.of(Kind.LOST, from, at + 1, 0, there ? "n1" : DB, there ? DB : "n1"));
        }
        at++;
        ask(WriteLaterRules.VIEWS);
    }

    private void crash(int time) {
        faults.add(FaultGenerators.crash(random, time, time + RandomRequests.logUniform(random, 5, 400), "n1"));
    }

    private void views(int count, int gap) {
        for (int i = 0; i < count; i++) {
            at += gap;
            ask(WriteLaterRules.VIEW);
        }
    }

    private void lookAfterASecond() {
        at += 1_600;
        ask(WriteLaterRules.VIEWS);
    }

    private void ask(String method) {
        requests.add(ClientRequest.of(at, requests.size() + 1, "n1", method, FaultGenerators.any(random, videos)));
    }

    private Story story() {
        List<ClientRequest> last = videos.stream()
                .map(it -> ClientRequest.of(0, 1, "n1", WriteLaterRules.VIEWS, it))
                .toList();
        return new Story(1, RandomRequests.seed(random), requests, faults, last);
    }
}
