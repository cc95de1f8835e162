package onsite.labs.rules.writelater;

import java.util.List;
import java.util.Optional;
import onsite.labs.rules.toolkit.WorkloadAndFaultBuilder;
import onsite.labs.world.ClientRequest;
import onsite.labs.world.Fault;
import onsite.labs.world.Story;
import onsite.labs.world.StoryRandom;

/// Generates one story (test scenario) for [WriteBehindRules]: views that come in bursts or trickle in, while the
/// database is hard to reach.
final class WriteBehindStoryGenerator {
    private static final String DB = ViewCountDatabase.NAME;
    private static final List<String> VIDEOS =
            List.of("cats", "dogs", "owls", "bees", "ants", "eels", "yaks", "emus", "cows", "hens", "pigs", "rats");

    /// Before stage 3, batches may pile up during an outage, so it lasts at most this many milliseconds.
    private static final int OUTAGE_MAX = 9_000;

    private static final int RESTARTS_MAX = 130;

    private final StoryRandom random;
    private final int stage;
    private final WorkloadAndFaultBuilder story = new WorkloadAndFaultBuilder();
    private List<String> videos;
    private int at;

    WriteBehindStoryGenerator(StoryRandom random, int stage) {
        this.random = random;
        this.stage = stage;
        this.videos = VIDEOS.subList(0, 1 + random.nextInt(2));
        this.at = 10 + random.nextInt(200);
    }

    Story calm(int size) {
        for (int i = 0; i < size; i++) {
            at += random.logUniform(1, 900);
            ask(random.oneIn(4) ? WriteBehindRules.VIEWS : WriteBehindRules.VIEW);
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
        } else if (choice < 15) {
            echoes();
        } else if (choice < 22 || (stage == 1 && choice < 34)) {
            outage(random.nextInt(500, OUTAGE_MAX), random.logUniform(5, 25));
        } else if (choice < 34) {
            crashes();
        } else if (choice < 38) {
            outage(60_000, random.pick(List.of(3, 3, 10, 300)));
        } else if (choice == 38) {
            views(300, 250);
        } else {
            int from = at;
            views(2_200, 1);
            lookAfterASecond();
            story.crash(from, at + 500, DB);
        }
        return story();
    }

    /// Inserts `count` views: at full speed, or so far apart that each gets a batch, or a restart, of its own.
    Optional<Story> burst(Story base, int from, int count) {
        at = from;
        videos = random.nextBoolean() ? VIDEOS : videos;
        int gap = random.pick(List.of(1, random.logUniform(1, 300), 300, random.nextInt(300, 1_100)));
        boolean restarts = stage > 1 && gap >= 300 && count <= RESTARTS_MAX && random.nextBoolean();
        for (int i = 0; i < count; i++) {
            views(1, gap);
            if (restarts) {
                story.crash(at + gap - 20, at + gap - 10, "n1");
            }
        }
        int last = at;
        lookAfterASecond();
        if (random.nextBoolean()) {
            int start = random.nextBoolean() ? from : random.nextInt(from, last);
            story.lose(stage < 3 ? Math.max(start, at - OUTAGE_MAX) : start, at, link(random.nextBoolean()));
        }
        if (stage > 1 && random.nextBoolean()) {
            crash(last + random.logUniform(1, 1_000));
        }
        int clients =
                base.requests().stream().mapToInt(ClientRequest::client).max().orElse(0);
        story.replaceRequests(it -> it.by(clients + it.client()));
        Story longer = base.withBurst(from, at - from, story.requests());
        story.addAll(longer.faults());
        return Optional.of(new Story(1, base.seed(), longer.requests(), story.faults(), story().last()))
                .filter(all -> stage == 3 || all.faults().stream().allMatch(it -> it.until() - it.at() <= OUTAGE_MAX));
    }

    /// All videos get views while the database misses every write.
    Story steady() {
        videos = VIDEOS;
        views(120, 100);
        lookAfterASecond();
        story.lose(1, at, "n1", DB);
        return story();
    }

    /// Views come at full speed for so long that a server that's a little too slow falls behind. In stage 3, they
    /// pile up for the database.
    Story flood() {
        views(stage < 3 ? 5_000 : 9_000, 1); // a story can plan at most 10,000 events
        lookAfterASecond();
        if (stage == 3) {
            story.crash(1, at, DB);
        }
        return story();
    }

    /// Returns the benchmark workload: 1,000 views a second, for two seconds.
    Story load() {
        videos = VIDEOS;
        views(2_000, 1);
        return story.build(1);
    }

    private void outage(int milliseconds, int views) {
        views(1 + random.nextInt(3), random.nextInt(1, 300));
        int from = at + random.nextInt(300);
        views(views, milliseconds / views);
        lookAfterASecond();
        int choice = milliseconds > 10_000 ? random.nextInt(3) : random.nextInt(1, 5);
        switch (choice) {
            case 0 -> story.crash(from, at + 100, DB);
            case 1 -> story.lose(from, at, "n1", DB);
            case 2 -> story.lose(from, at, DB, "n1");
            default -> {
                String[] link = link(random.nextBoolean());
                story.fault(random.lateOrTwice(), from, random.nextInt(from + 1, at), random.delay(), link);
            }
        }
        if (stage > 1 && random.nextBoolean()) {
            crash(random.nextInt(from, at));
        }
    }

    /// Responses to earlier writes arrive while later ones get lost.
    private void oldResponses() {
        int from = at;
        views(random.nextInt(4, 14), random.nextInt(150, 700));
        story.fault(random.lateOrTwice(), from, at, random.longDelay(), DB, "n1");
        story.lose(random.nextInt(from, at), at + 2_000, "n1", DB);
        if (stage > 1 && random.nextBoolean()) {
            crash(random.nextInt(from, at));
        }
        lookAfterASecond();
    }

    /// Each response comes again as late as possible. By then, a write that's many batches later keeps getting lost.
    private void echoes() {
        int from = at;
        views(24, 100);
        story.fault(Fault.Kind.TWICE, from, at, Fault.DELAY_MAX, DB, "n1");
        story.lose(from + random.nextInt(900, 2_300), at + 2_000, "n1", DB);
        lookAfterASecond();
    }

    /// Adds several crashes in a row, each soon after a view, while writes or their responses may get lost.
    private void crashes() {
        int from = at;
        for (int left = 1 + random.nextInt(3); left > 0; left--) {
            views(1 + random.nextInt(4), random.logUniform(1, 600));
            crash(at + random.logUniform(1, 1_200));
            at = story.faults().getLast().until();
        }
        views(random.nextInt(3), random.logUniform(1, 600));
        if (random.nextBoolean()) {
            story.lose(from, at + 1, link(random.oneIn(3)));
        }
        at++;
        ask(WriteBehindRules.VIEWS);
    }

    private static String[] link(boolean toDatabase) {
        return toDatabase ? new String[] {"n1", DB} : new String[] {DB, "n1"};
    }

    private void crash(int time) {
        story.add(random.crash(time, time + random.logUniform(5, 400), "n1"));
    }

    private void views(int count, int gap) {
        for (int i = 0; i < count; i++) {
            at += gap;
            ask(WriteBehindRules.VIEW);
        }
    }

    private void lookAfterASecond() {
        at += 1_600;
        ask(WriteBehindRules.VIEWS);
    }

    private void ask(String method) {
        story.request(at, "n1", method, random.pick(videos));
    }

    private Story story() {
        List<ClientRequest> last = videos.stream()
                .map(it -> ClientRequest.of(0, 1, "n1", WriteBehindRules.VIEWS, it))
                .toList();
        return story.build(1, random.storySeed(), last);
    }
}
