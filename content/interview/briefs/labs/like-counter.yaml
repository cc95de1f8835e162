stages:
- approach: Keep one count per server, gossip periodically, merge by maximum, and sum for the total. Retried likes with unique IDs also work.
    Sending plain increments fails on loss or duplication, and merging totals miscounts.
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
  - question: May the total lag?
    answer: A total may be too low until the network has worked for 1.5 seconds after the last like. It must never be too high.
    phrasings:
    - When must servers agree?
    - Can a total be too high?
- approach: Append and sync each like before confirming or gossiping it, and restore the server's own count on startup. Gossiping before the sync
    lets peers remember a higher count, which swallows later likes.
  facts:
  - question: Can all servers crash at once?
    answer: All servers can crash at the same time.
    phrasings:
    - Does one server always stay up?
    - How many can crash together?
  - question: Can a crash leave half an append?
    answer: A crash may lose the last unsynced appends, but never just part of one.
    phrasings:
    - Are appends atomic?
    - Can writes be torn?
  - question: Must an unconfirmed like count?
    answer: An unconfirmed like may count or not, but all servers must eventually agree.
    phrasings:
    - What if I crash before replying?
    - Which likes may be lost?
- approach: Confirm a like once a majority has saved it. A read merges a majority's counts and writes them back to a majority before returning.
    Common mistakes are skipping that write-back and counting duplicate responses as separate servers.
  facts:
  - question: Can all servers crash at once?
    answer: All servers can crash at the same time.
    phrasings:
    - Does one server always stay up?
    - How many can crash together?
  - question: What if I can't get the exact total?
    answer: A server that can't determine the exact total shouldn't respond.
    phrasings:
    - May I return an estimate?
    - Must an isolated server reply?
  - question: Can the total go backward?
    answer: Once a total is returned, no read that starts later may return less, on any server.
    phrasings:
    - Can a later reader see less?
    - Must reads agree across servers?
  followUps:
  - question: Would you use exact totals under a video?
    answer: I'd show the approximate total, which is faster and survives partitions, and keep exact totals for billing.
  - question: Why would a read need to write?
    answer: It may see a like that only a minority has. Without a write-back, the next read could miss it.
