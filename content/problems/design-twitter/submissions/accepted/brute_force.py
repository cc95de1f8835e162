class Twitter:
    def __init__(self):
        self._tweets: list[tuple[int, int]] = []
        self._follows: set[tuple[int, int]] = set()

    def post_tweet(self, user_id: int, tweet_id: int) -> None:
        self._tweets.append((user_id, tweet_id))

    def get_news_feed(self, user_id: int) -> list[int]:
        feed = []
        for author, tweet_id in reversed(self._tweets):
            if author == user_id or (user_id, author) in self._follows:
                feed.append(tweet_id)
                if len(feed) == 10:
                    break
        return feed

    def follow(self, follower_id: int, followee_id: int) -> None:
        self._follows.add((follower_id, followee_id))

    def unfollow(self, follower_id: int, followee_id: int) -> None:
        self._follows.discard((follower_id, followee_id))
