stages:
- approach: Hash each key to an append-only list, and keep an offset per group and partition that only moves forward on completion. Common mistakes
    are advancing it on a poll and spreading one key's values across partitions.
  facts:
  - question: Does polling move the offset?
    answer: Only `done` moves a group's offset, so polling again starts at the same place.
    phrasings:
    - What if I poll twice?
    - Does reading consume values?
  - question: Where does a new group start?
    answer: A new group starts at offset 0.
    phrasings:
    - Do new groups see old values?
    - What's the first offset?
  - question: What if done has an older offset?
    answer: The higher offset stays, and you reply `true`.
    phrasings:
    - Can offsets go backward?
    - Is a late done an error?
- approach: Separate desired assignment from actual ownership. The old owner's poll releases a partition, and the new owner's next poll takes
    it. Common mistakes are reassigning immediately and accepting offsets from any member.
  facts:
  - question: Can there be more consumers than partitions?
    answer: A group has up to six consumers, so some may get no partition.
    phrasings:
    - How large is a group?
    - May a consumer get nothing?
  - question: What if a nonmember leaves?
    answer: Confirm `leave` even if the consumer isn't a member.
    phrasings:
    - Can someone leave twice?
    - Can leave fail?
  - question: Are consumer names unique?
    answer: Different groups may have consumers with the same name.
    phrasings:
    - Can two groups use the same name?
    - Are names global?
- approach: Record each member's last poll, and expire silent members before handling polls and completions. A timer also works. Expiring only
    when someone else polls lets a stale owner move the offset.
  facts:
  - question: What keeps a member alive?
    answer: Only `poll` counts as a sign of life.
    phrasings:
    - Does done count as activity?
    - Which calls reset the timeout?
  - question: How exact is the timeout?
    answer: A member is out 2 seconds after its last poll. You may be up to 250 milliseconds late.
    phrasings:
    - Can I remove a member late?
    - When is a member out?
  - question: Can an expired consumer return?
    answer: An expired consumer that polls again joins like a new one.
    phrasings:
    - What if it polls again?
    - Is removal permanent?
- approach: Sync values and group offsets before replying, and replay them on startup. Memberships stay in memory. A common mistake uses a hash
    that differs between processes, so keys change partitions after a restart.
  facts:
  - question: What if a crash leaves a request without a reply?
    answer: A request that a crash leaves without a reply must take effect completely or not at all.
    phrasings:
    - Must an unconfirmed request count?
    - Can a request partly take effect?
  - question: Do memberships survive a crash?
    answer: A crash ends every membership. Consumers join again with their next poll.
    phrasings:
    - Who owns partitions after a restart?
    - Must consumers rejoin?
  - question: Can a value's offset change after a crash?
    answer: A value that you've confirmed or returned keeps its partition and offset forever.
    phrasings:
    - Which values must survive?
    - May I renumber values?
  followUps:
  - question: Can a value be processed twice?
    answer: It can, if a consumer processes it and dies before reporting. Consumers need to be idempotent.
  - question: What happens if you add partitions?
    answer: Keys move, so new events can overtake old ones. I'd drain the old events first, or pin existing keys.
