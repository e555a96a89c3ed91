# Patroni's keys in Consul, and its members' HTTP APIs.

import base64
import http.client
import json
import urllib.error
import urllib.request

from rules import Roles

# A proxy from the image's environment cannot reach the cluster's addresses.
opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))


def call(method, url, body=None, headers=None):
    # Returns the answer's JSON, or None for 404. Raises OSError.
    data = None if body is None else json.dumps(body).encode()
    request = urllib.request.Request(url, data, headers or {}, method=method)
    try:
        with opener.open(request, timeout=3) as answer:
            return json.load(answer)
    except urllib.error.HTTPError as error:
        if error.code == 404:
            return None
        raise
    except (ValueError, http.client.HTTPException) as error:
        raise OSError(f"{url} gave no JSON") from error


def status_at(url):
    # The status of a member's Patroni. It is empty if Patroni does not answer.
    try:
        return (url and call("GET", url)) or {}
    except OSError:
        return {}


class Keys:
    # The keys of one scope at one moment.

    def __init__(self, entries):
        self.entries = entries

    def __contains__(self, key):
        return key in self.entries

    def text(self, key):
        return base64.b64decode(self.entries.get(key, {}).get("Value") or "").decode()

    def json(self, key):
        return json.loads(self.text(key) or "{}")

    def index(self, key):
        return self.entries.get(key, {}).get("ModifyIndex", 0)

    def session(self, key):
        return self.entries.get(key, {}).get("Session")

    def flags(self, key):
        return self.entries.get(key, {}).get("Flags")

    def api_of(self, name):
        return self.json("members/" + name).get("api_url")

    def roles_for(self, name):
        return Roles(name, self.leader, self.standbys, self.below("members/"), self.json("config"))

    def below(self, folder):
        return {key[len(folder) :]: self.json(key) for key in self.entries if key.startswith(folder)}

    @property
    def leader(self):
        return self.text("leader")

    @property
    def leader_member(self):
        return self.json("members/" + self.leader)

    @property
    def standbys(self):
        return [name for name in (self.json("sync").get("sync_standby") or "").split(",") if name]


class Store:
    # The keys of one database, which Patroni calls a scope.

    def __init__(self, consul, scope):
        self.scope = scope
        self.folder = f"{consul['prefix'].strip('/')}/{scope}/"
        self.url = f"{consul['url']}/v1/kv/{self.folder}"
        self.transactions = f"{consul['url']}/v1/txn"
        self.headers = {"X-Consul-Token": consul["token"]}

    def read(self):
        entries = call("GET", self.url + "?recurse", headers=self.headers) or []
        return Keys({entry["Key"][len(self.folder) :]: entry for entry in entries})

    def write(self, key, value, seen):
        # Writes the key unless it has changed since `seen`. Returns whether it has the value.
        if key in seen and seen.json(key) == value:
            return True
        return call("PUT", f"{self.url}{key}?cas={seen.index(key)}", value, self.headers)

    def pass_leader(self, seen, successor, session):
        # One transaction, which raises OSError if the leader or its replicas have changed since `seen`.
        def step(verb, key, text="", **more):
            value = base64.b64encode(text.encode()).decode()
            return {"KV": {"Verb": verb, "Key": self.folder + key, "Value": value, **more}}

        steps = [
            step("check-index", "sync", Index=seen.index("sync")),
            step("delete-cas", "leader", Index=seen.index("leader")),
            step("lock", "leader", successor, Session=session),
        ]
        call("PUT", self.transactions, steps, self.headers)
