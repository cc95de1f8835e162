stages:
- approach: Identify posts by origin server and sequence number, and resend until acknowledged. Periodically exchanging all posts also works.
    Common mistakes are deduplicating by text and giving up after a few retries.
  facts:
  - question: Is the network reliable?
    answer: Messages between servers can get lost, arrive late, or arrive twice.
    phrasings:
    - Can messages get lost?
    - Can a message arrive twice?
  - question: Must a server respond while it's cut off?
    answer: Every running server must respond within half a second, even if it can't reach the others.
    phrasings:
    - Can I wait for the network to heal?
    - How fast must I reply?
  - question: Can two posts have the same text?
    answer: Two posts with the same text are still two posts.
    phrasings:
    - Are texts unique?
    - Do identical posts both count?
- approach: Attach a vector clock to each post, and hold it until its dependencies are visible, rechecking after each delivery. Sending the history
    in order also works. Sorting by timestamp can't reveal that a question is missing.
  facts:
  - question: Must a server respond while it's cut off?
    answer: Every running server must respond within half a second, even if it can't reach the others.
    phrasings:
    - Can I wait for the network to heal?
    - How fast must I reply?
  - question: Must all servers show the same order?
    answer: A post must follow its earlier posts. Otherwise, the order may differ between servers and between reads.
    phrasings:
    - Is there one global order?
    - Can unrelated posts swap places?
  - question: What counts as an earlier post?
    answer: Earlier posts are all those that the post's server had confirmed, or returned from a read, before it was sent.
    phrasings:
    - How do I know what a post replies to?
    - Which posts must come first?
- approach: 'Use anti-entropy: periodically send your counts to one rotating peer, which returns all missing posts in causal order, whatever their
    origin. A fixed hub, or forwarding only your own posts, fails when servers disappear.'
  facts:
  - question: What's the message budget?
    answer: Together, the servers start with 500 messages and get 500 more each second. That applies when nothing goes wrong.
    phrasings:
    - How much can I send?
    - Is the budget per server?
  - question: Which servers can disappear?
    answer: Any two servers may be cut off for good, and nobody tells you which.
    phrasings:
    - Is n1 always reachable?
    - Am I told who's cut off?
  - question: How fast must a post spread?
    answer: Once a connected server confirms or shows a post, all connected servers must show it after two seconds of working network.
    phrasings:
    - When must everyone show it?
    - What's the delivery deadline?
  followUps:
  - question: Why not let one server number all posts?
    answer: That's simpler and gives one order, but nobody can post while that server is unreachable.
  - question: What's wrong with sending the whole chat each time?
    answer: Messages grow with the history. Exchanging counts lets me send only what's missing.
