import json

from model import parse


class Store:
    """Flags in the database.

    The database has get(key), put(key, text) and delete(key). Its revision() goes up with every change by any server.
    """

    def __init__(self, database):
        self._database = database

    def get(self, key):
        text = self._database.get(key)
        return None if text is None else parse(key, json.loads(text))

    def save(self, key, definition):
        parse(key, definition)
        self._database.put(key, json.dumps(definition))

    def delete(self, key):
        self._database.delete(key)
