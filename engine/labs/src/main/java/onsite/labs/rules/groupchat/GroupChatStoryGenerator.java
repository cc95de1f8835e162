package onsite.labs.rules.groupchat;

import java.util.List;
import java.util.TreeSet;
import onsite.labs.rules.toolkit.ScenarioSelector;
import onsite.labs.rules.toolkit.WorkloadAndFaultBuilder;
import onsite.labs.world.ClientRequest;
import onsite.labs.world.Fault;
import onsite.labs.world.Story;
import onsite.labs.world.StoryRandom;

/// Generates one story (test scenario) for [GroupChatRules]: a conversation in which people read before they reply,
/// while some posts don't get through.
final class GroupChatStoryGenerator {
    static final int POSTS_MAX = 80;

    private static final List<String> TEXTS = List.of(
            "Lunch?",
            "Yes!",
            "Where?",
            "Pizza, please",
            "At 12:30",
            "Count me in",
            "Me too",
            "Running late",
            "See you",
            "Thanks");

    private enum Scenario {
        CONVERSATION,
        BACKLOG,
        LONG_PARTITION,
        BUSY
    }

    private final StoryRandom random;
    private final boolean large;
    private final List<String> servers;

    /// The servers, shuffled. The first ones get most of the posts.
    private final List<String> cast;

    private final WorkloadAndFaultBuilder story = new WorkloadAndFaultBuilder();
    private int at;
    private int posts;

    /// @param large whether there's a message budget, and servers may be partitioned permanently
    GroupChatStoryGenerator(StoryRandom random, int servers, boolean large) {
        this.random = random;
        this.large = large;
        this.servers = Story.names(servers);
        this.cast = random.shuffled(this.servers);
        this.at = 10 + random.pause();
    }

    Story story(int size) {
        Scenario scenario = ScenarioSelector.forSize(size, Scenario.values());
        if (scenario == Scenario.BUSY) {
            return busy();
        }
        if (scenario == Scenario.BACKLOG && large) {
            chatter(POSTS_MAX); // long enough that the budget's first 500 messages hardly help
            return story(true);
        }
        if (scenario == Scenario.LONG_PARTITION) {
            partition();
        } else if (scenario == Scenario.BACKLOG && random.nextBoolean()) {
            backlog();
        } else if (large && size % 3 == 0) {
            lastWords();
        } else {
            conversation(1 + size / 2);
            if (large && size % 3 == 1) {
                loseKeyServers();
            }
        }
        return story(true);
    }

    /// Inserts posts by servers that take turns. Another server, or its replies, may miss all of them or only the
    /// first, or get that one again at the end. It's read while it catches up.
    Story burst(Story into, int start, int count) {
        List<String> authors = cast.subList(0, random.nextBoolean() ? 1 : 2 + random.nextInt(cast.size() - 2));
        String behind = cast.getLast();
        int gap = random.pick(List.of(1, 20, large ? 20 : 120));
        int end = start + gap * count + 300;
        int until = random.nextBoolean() ? end : start + gap + random.logUniform(3, 300);
        int delay = Math.min(end - start, Fault.DELAY_MAX);
        switch (random.nextInt(6)) {
            case 0 -> story.cutOff(start, end, random.nextBoolean() ? behind : cast.getFirst());
            case 1 -> story.lose(start, until, cast.getFirst(), behind);
            case 2 -> story.lose(start, until, behind, cast.getFirst());
            case 3, 4 -> story.fault(random.lateOrTwice(), start, until, delay, cast.getFirst(), behind);
            default -> {}
        }
        posts = POSTS_MAX; // new texts
        for (int i = 0; i < count; i++) {
            at = start + gap * i;
            if (authors.size() > 1) {
                read(authors.get(i % authors.size()));
                at += 3;
            }
            post(authors.get(i % authors.size()));
        }
        for (at = end - 50; at < end + 300; at += 1 + random.nextInt(100)) {
            read(behind);
        }
        if (!large && random.nextBoolean()) { // before later posts can hide that some are stuck
            at += GroupChatRules.SPREAD;
            read(behind);
        }
        Story longer = into.withBurst(start, at - start, story.requests());
        story.addAll(longer.faults());
        return new Story(
                into.servers(),
                into.seed(),
                longer.requests(),
                story.faults(),
                story(true).last());
    }

    private Story story(boolean waits) {
        List<ClientRequest> last = waits ? ClientRequest.toEach(servers.size(), 1, GroupChatRules.READ) : List.of();
        return story.build(servers.size(), random.storySeed(), last);
    }

    /// Some server misses a post for a while, and may get the reply to it first.
    private void conversation(int length) {
        String behind = cast.getLast();
        for (int i = 0; i < length; i++) {
            String server = cast.get(random.nextInt(random.oneIn(4) ? cast.size() : 3));
            read(server);
            at += 3;
            if (!server.equals(behind) && random.oneIn(3)) {
                hinder(server, behind);
            }
            post(server);
            if (random.oneIn(4)) {
                post(random.nextBoolean() ? server : cast.getFirst());
            }
            at += random.nextBoolean() ? random.pause() : 100 + random.nextInt(large ? 500 : 200);
            read(behind);
        }
        for (int i = 0; i < 2; i++) {
            at += random.pause();
            servers.forEach(this::read);
        }
    }

    private void hinder(String from, String to) {
        int until = at + random.logUniform(50, 1_500);
        switch (random.nextInt(4)) {
            case 0 -> story.delay(at, until, random.logUniform(50, Fault.DELAY_MAX), from, to);
            case 1 -> story.fault(Fault.Kind.TWICE, at, until, random.logUniform(1, Fault.DELAY_MAX), from, to);
            default -> story.lose(at, until, from, to);
        }
    }

    /// Adds a partition that outlasts most solutions' retries. Both sides keep posting.
    private void partition() {
        int length = large ? random.logUniform(1_500, 8_000) : random.logUniform(2_000, 25_000);
        var side = new TreeSet<>(cast.subList(0, 1 + random.nextInt(cast.size() / 2)));
        story.add(new Fault(Fault.Kind.CUT, at, at + length, List.copyOf(side), 0, 0));
        at += 10;
        post(cast.getFirst());
        post(cast.getLast());
        at += length - 20;
        read(cast.getFirst());
    }

    /// Two servers reply to each other, and a third has to catch up with all of it at once.
    private void backlog() {
        int start = at;
        chatter(random.logUniform(4, 70));
        story.cutOff(start, at, cast.getLast());
    }

    private void chatter(int count) {
        for (int i = 0; i < count; i++) {
            at += 110;
            read(cast.get(i % 2));
            at += 3;
            post(cast.get(i % 2));
        }
    }

    /// A post reaches some servers, and then its origin is cut off permanently.
    private void lastWords() {
        String author = cast.getFirst();
        int gone = at + random.logUniform(100, 1_500);
        for (String other : cast.subList(1, random.nextBoolean() ? 2 : cast.size() / 2)) {
            story.lose(at, gone, author, other);
        }
        post(author);
        story.cutOff(gone, Fault.FOREVER, author);
        at = gone;
        read(cast.getLast());
        at += 3;
        post(cast.getLast());
    }

    /// Cuts off two servers that solutions tend to make hubs: the first or last ones, or two ring neighbors.
    private void loseKeyServers() {
        int any = random.nextInt(servers.size() - 1);
        List<String> two = switch (random.nextInt(6)) {
            case 0, 1 -> servers.subList(0, 2);
            case 2 -> List.of(servers.getFirst(), servers.getLast());
            case 3 -> List.of("n1", "n10"); // the first ones, sorted as strings
            case 4 -> servers.subList(any, any + 2);
            default -> cast.subList(3, 5);
        };
        int when = 1 + random.nextInt(at / 2);
        two.forEach(server -> story.cutOff(when, Fault.FOREVER, server));
    }

    /// Returns a story with many posts: counters reach two digits, batches get large, and one message per post
    /// breaks the budget.
    private Story busy() {
        int start = at;
        int count = large ? POSTS_MAX : random.logUniform(25, POSTS_MAX);
        boolean alone = random.nextBoolean();
        for (int i = 0; i < count; i++) {
            post(alone && i % 4 > 0 ? cast.getFirst() : random.server(servers.size()));
            at += random.nextInt(6);
        }
        servers.forEach(this::read);
        if (!large && random.nextBoolean()) {
            story.cutOff(start, at, cast.getLast());
        }
        return story(!large); // two quiet seconds would refill the budget
    }

    private void post(String server) {
        ask(server, GroupChatRules.POST, random.oneIn(5) ? "ok" : text(posts++));
    }

    private void read(String server) {
        ask(server, GroupChatRules.READ);
    }

    /// Two clients for each server take turns, so that two requests can arrive at once.
    private void ask(String server, String method, Object... arguments) {
        int client = 1 + servers.indexOf(server) + story.requests().size() % 2 * servers.size();
        story.request(at, client, server, method, arguments);
    }

    /// Returns a distinct text for each number.
    static String text(int number) {
        return number < TEXTS.size() ? TEXTS.get(number) : "Photo " + (number - TEXTS.size() + 1);
    }
}
