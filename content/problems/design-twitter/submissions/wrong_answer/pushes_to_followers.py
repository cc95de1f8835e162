from collections import defaultdict


# Wrong: doesn't add or remove a user's earlier tweets when someone follows or unfollows them.
class Twitter:
    def __init__(self) -> None:
        self.feeds: dict[int, list[int]] = defaultdict(list)
        self.followers: dict[int, set[int]] = defaultdict(set)

    def post_tweet(self, user_id: int, tweet_id: int) -> None:
        for reader in self.followers[user_id] | {user_id}:
            self.feeds[reader].append(tweet_id)

    def get_news_feed(self, user_id: int) -> list[int]:
        return self.feeds[user_id][-10:][::-1]

    def follow(self, follower_id: int, followee_id: int) -> None:
        self.followers[followee_id].add(follower_id)

    def unfollow(self, follower_id: int, followee_id: int) -> None:
        self.followers[followee_id].discard(follower_id)
