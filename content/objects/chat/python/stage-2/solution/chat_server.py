from collections import defaultdict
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


class ChatServer(Messenger):
    def __init__(self) -> None:
        self._delivered: dict[Mailbox, list[Message]] = defaultdict(list)
        self._blocks = BlockList()

    def send(self, sender: str, to: str, text: str) -> None:
        message = Message(sender, text)
        self._deliver(message, Mailbox(sender, to))
        self._deliver(message, Mailbox(to, sender))

    def read(self, reader: str, chat: str) -> list[Message]:
        return list(self._delivered.get(Mailbox(reader, chat), []))

    def block(self, person: str, other: str) -> None:
        self._blocks.add(person, other)

    def unblock(self, person: str, other: str) -> None:
        self._blocks.remove(person, other)

    def _deliver(self, message: Message, mailbox: Mailbox) -> None:
        if not self._blocks.allows(message, mailbox):
            return
        self._delivered[mailbox].append(message)
