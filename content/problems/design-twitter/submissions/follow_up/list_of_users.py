# Follow-up: keeps the users in lists with room for the IDs up to 500.
class Twitter:
    def __init__(self):
        self.time = 0
        self.tweets = [[] for _ in range(501)]
        self.followees = [{user} for user in range(501)]

    def post_tweet(self, user_id: int, tweet_id: int) -> None:
        self.time += 1
        self.tweets[user_id].append((self.time, tweet_id))

    def get_news_feed(self, user_id: int) -> list[int]:
        recent = [tweet for user in self.followees[user_id] for tweet in self.tweets[user][-10:]]
        return [tweet_id for _, tweet_id in sorted(recent, reverse=True)[:10]]

    def follow(self, follower_id: int, followee_id: int) -> None:
        self.followees[follower_id].add(followee_id)

    def unfollow(self, follower_id: int, followee_id: int) -> None:
        self.followees[follower_id].discard(followee_id)
