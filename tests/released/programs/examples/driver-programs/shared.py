#!/usr/bin/env python3
"""An engenho driver program for a SQLite store that several processes share.

Every write appends to a log in the same transaction. The host polls the log with "changes", so no thread is needed.
"""

import contextlib
import json
import os
import sqlite3
import sys

PAGE_BYTES = 4_000_000
LOG_LENGTH = 1000
KEY = "kind = :kind AND namespace = :namespace AND name = :name"


class StoreError(Exception):
    """An error with one of engenho's codes, such as "conflict"."""

    def __init__(self, code, message):
        super().__init__(message)
        self.code = code


def first_page(rows, limit, size_of):
    """Returns rows up to the limit or to about PAGE_BYTES, and whether the page is full."""
    page = []
    size = 0
    for row in rows:
        page.append(row)
        size += size_of(row)
        if len(page) >= limit or size >= PAGE_BYTES:
            rows.close()
            return page, True
    return page, False


class Store:
    def open(self, address, create, **_):
        path = os.path.join(address, "store.db")
        if not os.path.isabs(address):
            raise StoreError("invalid_reference", "the address must be a directory: write SCHEME:./data")
        if not create and not os.path.exists(path):
            raise StoreError("not_found", f"there is no store in {address}")
        os.umask(0o077)  # Stores hold Secrets.
        os.makedirs(address, exist_ok=True)
        self.db = sqlite3.connect(path, timeout=20, isolation_level=None)
        self.db.row_factory = sqlite3.Row
        self.db.executescript("""
            PRAGMA synchronous = OFF;
            BEGIN IMMEDIATE;
            CREATE TABLE IF NOT EXISTS entries (
                kind TEXT, namespace TEXT, name TEXT, revision TEXT, envelope TEXT,
                PRIMARY KEY (kind, namespace, name));
            CREATE TABLE IF NOT EXISTS log (position INTEGER PRIMARY KEY, changes TEXT);
            COMMIT;""")
        return {
            "protocol": 1,
            "name": "python-shared",
            "capabilities": {"durability": "process"},
            "methods": ["changes", "sync", "replaceAll"],
            "pollMs": 100,
        }

    @contextlib.contextmanager
    def transaction(self, mode):
        with self.db:
            self.db.execute(f"BEGIN {mode}")
            yield

    def position(self):
        return self.db.execute("SELECT coalesce(max(position), 0) FROM log").fetchone()[0]

    def sync(self, **_):
        return {"position": str(self.position())}

    def load(self, limit, after=None, **_):
        position = self.position()  # Before the entries: the host replays what changes in between.
        rows = self.db.execute(
            "SELECT * FROM entries WHERE (kind, namespace, name) > (?, ?, ?) ORDER BY kind, namespace, name",
            after or ["", "", ""],
        )
        page, is_full = first_page(rows, limit, lambda row: len(row["envelope"]))
        return {
            "position": str(position),
            "entries": [dict(row) for row in page],
            "next": page[-1][:3] if is_full else None,
        }

    def changes(self, after, limit, **_):
        with self.transaction("DEFERRED"):
            oldest = self.db.execute("SELECT coalesce(min(position), 1) FROM log").fetchone()[0]
            if not oldest - 1 <= int(after) <= self.position():
                return {"gap": "the log does not reach back to that position"}
            rows = self.db.execute("SELECT * FROM log WHERE position > ? ORDER BY position", [int(after)])
            page, is_full = first_page(rows, limit, lambda row: len(row["changes"]))
        events = [{"position": str(position), "changes": json.loads(changes)} for position, changes in page]
        return {"events": events, "more": is_full}

    def put(self, kind, namespace, name, revision, envelope, expected=None, **_):
        entry = {"kind": kind, "namespace": namespace, "name": name, "revision": revision, "envelope": envelope}
        return self.write(entry, expected)

    def remove(self, kind, namespace, name, expected=None, **_):
        return self.write({"kind": kind, "namespace": namespace, "name": name}, expected)

    def write(self, change, expected):
        # The comparison and the write must be in one transaction.
        with self.transaction("IMMEDIATE"):
            row = self.db.execute(f"SELECT revision FROM entries WHERE {KEY}", change).fetchone()
            if expected is not None and expected != (row["revision"] if row else "absent"):
                raise StoreError("conflict", "revision mismatch")
            return {**self.record([change]), "replaced": row is not None}

    def replace_all(self, entries, first, last, **_):
        if first:
            self.staged = []
        self.staged += entries
        if not last:
            return None
        kept = {(entry["kind"], entry["namespace"], entry["name"]) for entry in self.staged}
        with self.transaction("IMMEDIATE"):
            rows = self.db.execute("SELECT kind, namespace, name FROM entries")
            removals = [dict(row) for row in rows if tuple(row) not in kept]
            return self.record(removals + self.staged)

    def record(self, changes):
        """Applies changes and logs them as one event. A change without an envelope is a removal."""
        for change in changes:
            if "envelope" in change:
                self.db.execute("REPLACE INTO entries VALUES (:kind, :namespace, :name, :revision, :envelope)", change)
            else:
                self.db.execute(f"DELETE FROM entries WHERE {KEY}", change)
        position = self.db.execute("INSERT INTO log (changes) VALUES (?)", [json.dumps(changes)]).lastrowid
        self.db.execute("DELETE FROM log WHERE position <= ?", [position - LOG_LENGTH])
        return {"position": str(position), "previous": str(position - 1)}


def serve(methods):
    for line in sys.stdin.buffer:
        request = json.loads(line)
        response = {"jsonrpc": "2.0", "id": request["id"]}
        try:
            response["result"] = methods[request["method"]](**request["params"])
        except StoreError as error:
            response["error"] = {"code": 1, "message": str(error), "data": {"code": error.code}}
        except Exception as error:
            # Without "data", the host assumes that a write may have happened.
            response["error"] = {"code": 1, "message": repr(error)}
        print(json.dumps(response), flush=True)


if __name__ == "__main__":
    store = Store()
    serve({
        "open": store.open,
        "load": store.load,
        "put": store.put,
        "remove": store.remove,
        "changes": store.changes,
        "sync": store.sync,
        "replaceAll": store.replace_all,
    })
