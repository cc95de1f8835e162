stages:
- approach: Keep a message list per reader and chat, and append each message to both sides. One shared list per pair also works. A single list
    per person mixes up their conversations.
- approach: Check for a block at delivery, and always keep the sender's copy. Filtering by current blocks at read time wrongly hides old messages
    and reveals missed ones after unblocking.
- approach: Deliver to every member through the existing delivery method, under the group's name. Common mistakes are skipping the block check
    and filing group messages in private chats.
- approach: Keep an unread counter per reader and chat. Receiving increments it, and reading resets it. Own and blocked messages don't count.
    A flag on a shared message wrongly marks it read for everyone.
  followUps:
  - question: How would you support several devices?
    answer: I'd number each chat's messages. A device fetches everything after the last number it saw.
  - question: What if a group has a million members?
    answer: I'd store each message once and let readers fetch it, with a read position per member.
