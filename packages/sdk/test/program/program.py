"""A driver program for tests. Its address names the way in which it behaves or misbehaves."""

import itertools, json, os, subprocess, sys, time

mode = None
pages = itertools.count()


def send(message):
    print(json.dumps({"jsonrpc": "2.0", **message}), flush=mode != "no flush")


def load():
    entry = {"kind": "Pod", "namespace": "", "name": "a", "revision": "r", "envelope": "AAAA"}
    if mode == "invalid base64":
        return {"entries": [{**entry, "envelope": "AA A!"}]}
    if mode == "entries not a list":
        return {"entries": "none"}
    if mode == "same page":
        return {"entries": [entry], "next": "again"}
    if mode == "endless pages":
        return {"entries": [entry], "next": next(pages)}
    if mode == "damaged":
        return {"damaged": [{"where": "row 7", "reason": "bad checksum", "kind": "ConfigMap"}]}
    if mode == "long line":
        while True:
            sys.stdout.write("x" * 2**20)
    return {"entries": None, "position": "0"}


for line in sys.stdin:
    request = json.loads(line)
    method, params, reply = request["method"], request["params"], {"id": request["id"], "result": None}
    if method == "open":
        mode = params["address"]
        methods = {"optional": ["check", "live", "future"], "notifies": ["changes"], "drops a write": ["changes"]}.get(mode)
        capabilities = {"durability": "proces"} if mode == "misspelled" else {"durability": None}
        protocol = 2 if mode == "future" else 1
        reply["result"] = {"protocol": protocol, "name": "test", "capabilities": capabilities, "methods": methods, "pollMs": 20 if mode == "drops a write" else 10**9}
        if mode == "exits":
            sys.exit("cannot import psycopg")
        if mode.startswith("exits://"):
            sys.exit(f"cannot reach {mode}")
        if mode == "prints":
            print("connecting...", flush=True)
        if mode == "unknown id":
            reply["id"] = 99
        if mode == "twice":
            send(reply)
        if mode == "floods":
            sys.stderr.write("x" * 20_000_000)
        if mode == "has a child":
            child = subprocess.Popen(["sleep", "600"], stdin=subprocess.DEVNULL)
            reply["result"]["name"] = str(child.pid)
    elif method == "load":
        reply["result"] = load()
    elif method == "put" and mode == "dies in a write":
        os._exit(3)
    elif method == "put" and mode == "drops a write":
        continue
    elif method == "put" and mode.startswith("db://"):
        reply["error"] = {"code": 1, "message": f"cannot reach {mode}"}
    elif method == "changes" and mode == "drops a write":
        pass
    elif method == "put" and mode == "has a child":
        time.sleep(600)
    elif method == "check" and params["name"] == "refused":
        reply["error"] = {"code": 1, "message": "not this one", "data": {"code": "invalid_manifest", "field": "metadata.name"}}
    elif method == "put" and params["name"] == "foreign":
        reply["error"] = {"code": 1, "message": "not ours", "data": {"code": "foreign_object"}}
    elif method == "live":
        reply["result"] = {"state": {"ready": False, "reason": "starting"}}
    elif method == "changes" and params["after"] == "0" and next(pages) == 0:
        send({"method": "changed"})
    elif method == "changes" and params["after"] == "0":
        entry = {"kind": "Pod", "name": "new", "revision": "r", "envelope": "AAAA"}
        reply["result"] = {"events": [{"position": "1", "changes": [entry]}]}
    send(reply)

if mode == "fails at the end":
    sys.exit("the last commit failed")
if mode == "ignores the end":
    time.sleep(600)
