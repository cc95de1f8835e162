from collections import Counter, defaultdict
from typing import NamedTuple

from message import Message
from messenger import Messenger


class Mailbox(NamedTuple):
    """What one person sees of a chat. The other one has a mailbox of their own."""

    owner: str
    chat: str


class BlockList:
    """Who has blocked whom."""

    def __init__(self) -> None:
        self._blocked: dict[str, set[str]] = defaultdict(set)

    def add(self, person: str, other: str) -> None:
        self._blocked[person].add(other)

    def remove(self, person: str, other: str) -> None:
        self._blocked[person].discard(other)

    def allows(self, message: Message, mailbox: Mailbox) -> bool:
        return message.sender not in self._blocked[mailbox.owner]


class Directory:
    """Knows the groups, and so where a message goes."""

    def __init__(self) -> None:
        self._groups: dict[str, list[str]] = {}

    def add_group(self, name: str, members: list[str]) -> None:
        self._groups[name] = list(members)

    def mailboxes(self, sender: str, to: str) -> list[Mailbox]:
        if to in self._groups:
            return [Mailbox(member, to) for member in self._groups[to]]
        return [Mailbox(sender, to), Mailbox(to, sender)]


class UnreadCounts:
    """How many messages from others each mailbox got since its owner last read it."""

    def __init__(self) -> None:
        self._counts: Counter[Mailbox] = Counter()

    def count(self, message: Message, mailbox: Mailbox) -> None:
        if message.sender != mailbox.owner:
            self._counts[mailbox] += 1

    def reset(self, mailbox: Mailbox) -> None:
        self._counts[mailbox] = 0

    def of(self, mailbox: Mailbox) -> int:
        return self._counts[mailbox]


class ChatServer(Messenger):
    def __init__(self) -> None:
        self._delivered: dict[Mailbox, list[Message]] = defaultdict(list)
        self._unread = UnreadCounts()
        self._blocks = BlockList()
        self._directory = Directory()

    def create_group(self, name: str, members: list[str]) -> None:
        self._directory.add_group(name, members)

    def send(self, sender: str, to: str, text: str) -> None:
        message = Message(sender, text)
        for mailbox in self._directory.mailboxes(sender, to):
            self._deliver(message, mailbox)

    def read(self, reader: str, chat: str) -> list[Message]:
        self._unread.reset(Mailbox(reader, chat))
        return list(self._delivered.get(Mailbox(reader, chat), []))

    def unread(self, reader: str, chat: str) -> int:
        return self._unread.of(Mailbox(reader, chat))

    def block(self, person: str, other: str) -> None:
        self._blocks.add(person, other)

    def unblock(self, person: str, other: str) -> None:
        self._blocks.remove(person, other)

    def _deliver(self, message: Message, mailbox: Mailbox) -> None:
        if not self._blocks.allows(message, mailbox):
            return
        self._delivered[mailbox].append(message)
        self._unread.count(message, mailbox)
