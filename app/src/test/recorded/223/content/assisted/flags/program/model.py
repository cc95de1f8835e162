from dataclasses import dataclass
from typing import Any

from conditions import OPERATORS


@dataclass(frozen=True)
class Condition:
    attribute: str
    operator: str
    value: Any


@dataclass(frozen=True)
class Rule:
    conditions: tuple[Condition, ...]
    percent: int


@dataclass(frozen=True)
class Flag:
    key: str
    enabled: bool
    rules: tuple[Rule, ...]
    requires: tuple[str, ...]


def parse(key, definition):
    rules = tuple(_rule(rule) for rule in definition["rules"])
    return Flag(key, definition["enabled"], rules, tuple(definition.get("requires", ())))


def _rule(definition):
    percent = definition.get("percent", 100)
    if not 0 <= percent <= 100:
        raise ValueError(f"percent must be from 0 to 100, not {percent}")
    return Rule(tuple(_condition(*condition) for condition in definition["when"]), percent)


def _condition(attribute, operator, value):
    if operator not in OPERATORS:
        raise ValueError(f"unknown operator: {operator}")
    return Condition(attribute, operator, value)
