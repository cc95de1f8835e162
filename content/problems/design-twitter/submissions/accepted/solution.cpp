class Twitter {
public:
    void postTweet(int userId, int tweetId) {
        tweets.push_back({tweetId, latestOf(userId)});
        latestTweets[userId] = ssize(tweets) - 1;
    }

    vector<int> getNewsFeed(int userId) {
        priority_queue<int> newest; // times; NONE comes last
        newest.push(latestOf(userId));
        for (int followee : followees[userId]) {
            newest.push(latestOf(followee));
        }
        vector<int> feed;
        while (newest.top() != NONE && ssize(feed) < FEED_LENGTH) {
            Tweet tweet = tweets[newest.top()];
            newest.pop();
            feed.push_back(tweet.id);
            newest.push(tweet.previous);
        }
        return feed;
    }

    void follow(int followerId, int followeeId) {
        followees[followerId].insert(followeeId);
    }

    void unfollow(int followerId, int followeeId) {
        followees[followerId].erase(followeeId);
    }

private:
    static constexpr int FEED_LENGTH = 10;
    static constexpr int NONE = -1;

    // A node of a linked list: `previous` is the time of the same user's tweet before it.
    struct Tweet {
        int id;
        int previous;
    };

    vector<Tweet> tweets; // the index of a tweet is its time
    unordered_map<int, int> latestTweets;
    unordered_map<int, unordered_set<int>> followees;

    int latestOf(int userId) const {
        auto found = latestTweets.find(userId);
        return found == latestTweets.end() ? NONE : found->second;
    }
};
