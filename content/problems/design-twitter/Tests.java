import static onsite.tests.Values.*;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int CALLS_MAX = 100_000;
    private static final int ID_MAX = 1_000_000;
    private static final int FOLLOWEES_MAX = 100;

    @Override
    public void define(Suite suite) {
        suite.edge("an unknown user reads an empty feed", network("1?"));
        suite.edge("one tweet", network("1! 1?"));
        suite.edge("a user sees their own tweets", network("1! 1! 1?"));
        suite.edge("a user doesn't see the tweets of others", network("1! 2! 3?"));
        suite.edge("following works in one direction only", network("1+2 1! 2! 1? 2?"));
        suite.edge("followers of followers don't count", network("1+2 2+3 3! 1? 2?"));
        suite.edge("tweets from before the follow", network("2! 2! 1+2 1?"));
        suite.edge("tweets disappear after an unfollow", network("1+2 2! 1! 1? 1-2 1?"));
        suite.edge("tweets come back after another follow", network("1+2 2! 1-2 2! 1+2 1?"));
        suite.edge("a user is followed twice", network("1+2 1+2 2! 1? 1-2 1?"));
        suite.edge("unfollowing someone who isn't followed", network("1-2 2! 1? 1+2 1?"));
        suite.edge("unfollowing one of two", network("1+2 1+3 2! 3! 1-2 1?"));
        suite.edge("following someone who never posts", network("1+2 1! 1? 2?"));
        suite.edge("two users follow each other", network("1+2 2+1 1! 2! 1! 1? 2?"));
        suite.edge("exactly ten tweets", network("1! ".repeat(10) + "1?"));
        suite.edge("eleven tweets", network("1! ".repeat(11) + "1?"));
        suite.edge("two users with ten tweets each", network("1+2 " + "1! 2! ".repeat(10) + "1?"));
        suite.edge(
                "all ten tweets are by one of two users",
                network("1+2 " + "1! ".repeat(10) + "2! ".repeat(10) + "1? 1-2 1?"));
        suite.edge(
                "more than ten users, one tweet each",
                network("1+2 1+3 1+4 1+5 1+6 1+7 1+8 1+9 2! 3! 4! 5! 1! 6! 7! 8! 9! 1! 2! 1?"));
        suite.edge("reading changes nothing", network("1+2 1! 2! 1? 1? 2?"));
        suite.edge(
                "two follows with the same digits",
                constructed()
                        .call("follow", 1, 11)
                        .call("unfollow", 11, 1)
                        .call("postTweet", 11, 5)
                        .call("postTweet", 1, 4)
                        .call("getNewsFeed", 1)
                        .call("getNewsFeed", 11)
                        .build());
        suite.edge(
                "the largest IDs",
                constructed()
                        .call("follow", ID_MAX - 1, ID_MAX)
                        .call("postTweet", ID_MAX, ID_MAX)
                        .call("getNewsFeed", ID_MAX - 1)
                        .build());
        suite.edge(
                "a user posts after ten followees",
                crowd(10).call("postTweet", 1, 99).call("getNewsFeed", 1).build());
        suite.edge(
                "the largest tweet ID by the last user",
                constructed()
                        .call("follow", 1, 500)
                        .call("postTweet", 500, ID_MAX)
                        .call("postTweet", 1, 1)
                        .call("getNewsFeed", 1)
                        .build());
        suite.edge(
                "old tweets return after an unfollow",
                network("1+2 1+3 " + "1! 3! ".repeat(20) + "2! ".repeat(300) + "1? 1-2 1? 1-3 1?"));
        suite.random("few users", 50, r -> calls(r, r.between(5, 30), 3));
        suite.random("more users", 20, r -> calls(r, r.between(50, 150), 8));
        suite.random("a user follows more than ten others", 40, Tests::manyFollowees);
        suite.random("user IDs that look alike", 20, Tests::similarIds);
        suite.scale(
                "two users post a lot", including(20_000, sizesUpTo(100_000)), Tests::busyUsers);
        suite.scale(
                "strangers post a lot",
                including(20_000, sizesUpTo(100_000)),
                Tests::busyStrangers);
        suite.extreme("a user follows as many as allowed", mostFollowees());
        suite.extreme(
                "user 500 posts tweet 10,000",
                constructed()
                        .call("follow", 1, 500)
                        .call("postTweet", 500, 10_000)
                        .call("postTweet", 1, 1)
                        .call("getNewsFeed", 1)
                        .call("getNewsFeed", 500)
                        .build());
    }

    /// Calls such as `1!` (user 1 posts), `1?` (reads), `1+2` (follows 2), and `1-2` (unfollows 2).
    /// Users have larger IDs than here, and later tweets have smaller IDs.
    private static Calls network(String calls) {
        var network = constructed();
        int tweet = 500;
        for (String call : calls.split(" ")) {
            int user = 491 + (call.charAt(0) - '0');
            int other = call.length() > 2 ? 491 + (call.charAt(2) - '0') : 0;
            switch (call.charAt(1)) {
                case '!' -> network.call("postTweet", user, tweet--);
                case '?' -> network.call("getNewsFeed", user);
                case '+' -> network.call("follow", user, other);
                default -> network.call("unfollow", user, other);
            }
        }
        return network.build();
    }

    private static Input calls(Rand r, int n, int users) {
        var network = constructed();
        int[] tweets = r.distinctInts(n, 1, 1_000);
        for (int tweet : tweets) {
            int user = r.between(1, users);
            int other = (user + r.between(0, users - 2)) % users + 1;
            switch (r.between(0, 9)) {
                case 0, 1, 2, 3 -> network.call("postTweet", user, tweet);
                case 4, 5, 6 -> network.call("getNewsFeed", user);
                case 7, 8 -> network.call("follow", user, other);
                default -> network.call("unfollow", user, other);
            }
        }
        return input(network.build());
    }

    private static Input busyUsers(Rand r, int n) {
        var network = constructed().call("follow", 1, 2);
        for (int tweet = 1; tweet < n / 2; tweet++) {
            network.call("postTweet", r.between(1, 2), tweet);
        }
        for (int i = n / 2; i < n; i++) {
            network.call("getNewsFeed", 1);
        }
        return input(network.build());
    }

    /// User 1 follows someone who posted a single tweet, long ago.
    private static Input busyStrangers(Rand r, int n) {
        var network = constructed().call("follow", 1, 2).call("postTweet", 2, n / 2);
        int former = Math.min(n / 40, 498);
        for (int user = 3; user < 3 + former; user++) {
            network.call("follow", 1, user).call("unfollow", 1, user);
        }
        for (int tweet = 1; tweet < n / 2 - 1 - 2 * former; tweet++) {
            network.call("postTweet", r.between(3, 500), tweet);
        }
        for (int i = n / 2; i < n; i++) {
            network.call("getNewsFeed", 1);
        }
        return input(network.build());
    }

    private static Input mostFollowees() {
        var network = constructed();
        for (int user = 2; user <= FOLLOWEES_MAX + 1; user++) {
            network.call("follow", 1, user).call("postTweet", user, user);
        }
        return input(network.call("getNewsFeed", 1).build());
    }

    /// User 1 follows the next users, and each of them posts once.
    private static Calls.Builder crowd(int followees) {
        var network = constructed();
        for (int user = 2; user <= followees + 1; user++) {
            network.call("follow", 1, user).call("postTweet", user, user);
        }
        return network;
    }

    private static Input manyFollowees(Rand r) {
        int followees = r.pick(10, 11, 12, 20, 40, 70);
        var network = crowd(followees);
        for (int tweet : r.distinctInts(60, 100, 10_000)) {
            int other = r.between(2, followees + 1);
            switch (r.between(0, 9)) {
                case 0, 1, 2, 3 -> network.call("postTweet", other, tweet);
                case 4 -> network.call("postTweet", 1, tweet);
                case 5 -> network.call("follow", 1, other);
                case 6 -> network.call("unfollow", 1, other);
                default -> network.call("getNewsFeed", 1);
            }
        }
        return input(network.build());
    }

    private static Input similarIds(Rand r) {
        int[] users = {1, 2, 11, 12, 33, 65, 101, 112, 257, 500};
        var network = constructed();
        for (int user : users) {
            network.call("postTweet", user, user);
        }
        for (int i = 0; i < 40; i++) {
            r.shuffle(users);
            network.call(r.chance(0.7) ? "follow" : "unfollow", users[0], users[1]);
        }
        for (int user : users) {
            network.call("getNewsFeed", user);
        }
        return input(network.build());
    }

    static void valid(Calls network) {
        int calls = network.calls().size();
        require(
                calls >= 1 && calls <= CALLS_MAX,
                "after the constructor there are 1 to 100,000 calls, not " + calls);
        Set<Integer> tweets = new HashSet<>();
        Map<Integer, Set<Integer>> followees = new HashMap<>();
        for (Calls.Call call : network.calls()) {
            for (int i = 0; i < call.arguments().size(); i++) {
                int id = call.intAt(i);
                require(id >= 1 && id <= ID_MAX, "IDs are between 1 and 1,000,000, not " + id);
            }
            switch (call.method()) {
                case "postTweet" ->
                        require(
                                tweets.add(call.intAt(1)),
                                "two tweets have the ID " + call.intAt(1));
                case "follow", "unfollow" -> {
                    require(
                            call.intAt(0) != call.intAt(1),
                            "nobody follows themselves, unlike user " + call.intAt(0));
                    Set<Integer> followed =
                            followees.computeIfAbsent(call.intAt(0), user -> new HashSet<>());
                    if (call.method().equals("unfollow")) {
                        followed.remove(call.intAt(1));
                    } else {
                        followed.add(call.intAt(1));
                    }
                    require(
                            followed.size() <= FOLLOWEES_MAX,
                            "nobody follows more than 100 users, unlike user " + call.intAt(0));
                }
                default -> {}
            }
        }
    }

    static void known(Calls network) {
        require(network.calls().size() <= 30_000, "What if there are 100,000 calls?");
        require(
                network.calls().stream()
                        .filter(call -> call.method().equals("postTweet"))
                        .allMatch(call -> call.intAt(1) <= 10_000),
                "What if tweet IDs go up to a million?");
        for (Calls.Call call : network.calls()) {
            int users = call.method().equals("postTweet") ? 1 : call.arguments().size();
            for (int i = 0; i < users; i++) {
                require(call.intAt(i) <= 500, "What if user IDs go up to a million?");
            }
        }
    }
}
