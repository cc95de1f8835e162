const FEED_LENGTH = 10;

type Tweet = { id: number; time: number; previous: Tweet | undefined };

class Twitter {
  // Heads of linked lists: `previous` is the tweet that the same user posted before.
  private readonly latestTweets = new Map<number, Tweet>();
  private readonly followees = new Map<number, Set<number>>();
  private time = 0;

  postTweet(userId: number, tweetId: number): void {
    const previous = this.latestTweets.get(userId);
    this.latestTweets.set(userId, { id: tweetId, time: this.time++, previous });
  }

  getNewsFeed(userId: number): number[] {
    // JavaScript has no heap of its own. PriorityQueue is from datastructures-js, as on LeetCode.
    const newest = new PriorityQueue<Tweet>((a, b) => b.time - a.time);
    for (const user of [userId, ...this.followeesOf(userId)]) {
      const tweet = this.latestTweets.get(user);
      if (tweet) newest.enqueue(tweet);
    }
    const feed: number[] = [];
    while (!newest.isEmpty() && feed.length < FEED_LENGTH) {
      const tweet = newest.dequeue()!;
      feed.push(tweet.id);
      if (tweet.previous) newest.enqueue(tweet.previous);
    }
    return feed;
  }

  follow(followerId: number, followeeId: number): void {
    this.followeesOf(followerId).add(followeeId);
  }

  unfollow(followerId: number, followeeId: number): void {
    this.followeesOf(followerId).delete(followeeId);
  }

  private followeesOf(userId: number): Set<number> {
    if (!this.followees.has(userId)) this.followees.set(userId, new Set());
    return this.followees.get(userId)!;
  }
}
