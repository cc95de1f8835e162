from collections import defaultdict


# Wrong: shows a user's tweets twice to someone who follows them twice.
class Twitter:
    def __init__(self) -> None:
        self.time = 0
        self.tweets: dict[int, list[tuple[int, int]]] = defaultdict(list)
        self.followees: dict[int, list[int]] = defaultdict(list)

    def post_tweet(self, user_id: int, tweet_id: int) -> None:
        self.time += 1
        self.tweets[user_id].append((self.time, tweet_id))

    def get_news_feed(self, user_id: int) -> list[int]:
        tweets = []
        for user in [user_id, *self.followees[user_id]]:
            tweets += self.tweets[user][-10:]
        return [tweet_id for _, tweet_id in sorted(tweets, reverse=True)[:10]]

    def follow(self, follower_id: int, followee_id: int) -> None:
        self.followees[follower_id].append(followee_id)

    def unfollow(self, follower_id: int, followee_id: int) -> None:
        if followee_id in self.followees[follower_id]:
            self.followees[follower_id].remove(followee_id)
