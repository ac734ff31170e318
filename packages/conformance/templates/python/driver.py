#!/usr/bin/env python3
# /// script
# requires-python = ">=3.15"
# ///
"""An engenho driver program that keeps a store in SQLite. Test it with: conformance --exec "python3 driver.py"

It reads one JSON-RPC request from each line of stdin, and writes one response to stdout. Logs go to stderr.
"""

import base64
import json
import os
import sqlite3
import sys

PAGE_BYTES = 4_000_000
LAYOUT_VERSION = 1  # Raise it when the table changes, and migrate older stores in prepare_layout.


class StoreError(Exception):
    """An error with one of engenho's codes, such as "locked"."""

    def __init__(self, code, message):
        super().__init__(message)
        self.code = code


class Store:
    """One process serves one store. The keyword arguments are the parameters of a request."""

    def open(self, address, create, **_):
        path = os.path.join(address, "store.db")
        if not os.path.isabs(address):
            raise StoreError("invalid_reference", "the address must be a directory: write SCHEME:./data")
        if not create and not os.path.exists(path):
            raise StoreError("not_found", f"there is no store in {address}")
        os.umask(0o077)  # Stores hold Secrets.
        os.makedirs(address, exist_ok=True)
        self.db = sqlite3.connect(path, timeout=0)
        try:
            # The lock lasts until this process ends. Without fsync, commits survive a crash but not a power loss.
            self.db.executescript("""
                PRAGMA locking_mode = EXCLUSIVE;
                PRAGMA synchronous = OFF;
                BEGIN EXCLUSIVE;""")
            self.prepare_layout()
            self.db.commit()
        except sqlite3.OperationalError as error:
            if error.sqlite_errorcode == sqlite3.SQLITE_BUSY:
                raise StoreError("locked", f"{path} is open in another process") from error
            raise
        return {
            "protocol": 1,
            "name": "python-sqlite",
            "capabilities": {"durability": "process", "sharing": "exclusive"},
        }

    def prepare_layout(self):
        (version,) = self.db.execute("PRAGMA user_version").fetchone()
        if version == 0:  # A new store, or one without a version, which has version 1.
            self.db.execute("""
                CREATE TABLE IF NOT EXISTS entries (
                    kind TEXT, namespace TEXT, name TEXT, revision TEXT, envelope BLOB,
                    PRIMARY KEY (kind, namespace, name))""")
            self.db.execute(f"PRAGMA user_version = {LAYOUT_VERSION}")
        elif version != LAYOUT_VERSION:
            raise StoreError("unsupported", f"the store has layout {version}: upgrade this program")

    def load(self, limit, after=None, **_):
        rows = self.db.execute(
            "SELECT rowid, kind, namespace, name, revision, envelope FROM entries WHERE rowid > ? ORDER BY rowid",
            [after or 0],
        )
        entries = []
        size = 0
        for rowid, kind, namespace, name, revision, envelope in rows:
            text = base64.b64encode(envelope).decode()
            entries.append({"kind": kind, "namespace": namespace, "name": name, "revision": revision, "envelope": text})
            size += len(text)
            if len(entries) >= limit or size >= PAGE_BYTES:
                return {"entries": entries, "next": rowid}
        return {"entries": entries}

    def put(self, kind, namespace, name, revision, envelope, **_):
        with self.db:  # Commits before the response is sent.
            self.db.execute(
                "INSERT OR REPLACE INTO entries VALUES (?, ?, ?, ?, ?)",
                [kind, namespace, name, revision, base64.b64decode(envelope)],
            )

    def remove(self, kind, namespace, name, **_):
        with self.db:
            self.db.execute(
                "DELETE FROM entries WHERE kind = ? AND namespace = ? AND name = ?",
                [kind, namespace, name],
            )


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
    serve({"open": store.open, "load": store.load, "put": store.put, "remove": store.remove})
