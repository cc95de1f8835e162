name: Rotate refresh tokens and detect reuse
purpose: |
  A stolen refresh token works for as long as its session does. With this change, every refresh issues a new token, and reusing
  an old one ends the session. Mobile clients sometimes lose the response, so they get a short window to retry.
decoys:
  - A retry returns before the refresh time is updated. That's deliberate, since otherwise repeated retries would keep the retry window open.
  - Replaced tokens stay in the index, but they aren't a leak. They're how the service recognizes reuse, and they're deleted along with their session.
