# Runs one member of a database.
#
# The image needs `patroni` and `python3` on the path, the user `postgres`, and
# /usr/lib/postgresql/VERSION/bin.

import os
import signal
import subprocess
import sys
import time
import traceback

import data
import handover
import switch
from admission import Admission, Wait
from health import Health
from settings import CONFIG_FILE, Settings, patroni_config, save_for_patroni
from watch import Watch

LOOK_EVERY_S = 1


class Member:
    def __init__(self, settings):
        self.settings = settings
        self.health = Health()
        self.patroni = None
        self.is_stopping = False

    def stop(self, *_):
        self.is_stopping = True
        if self.patroni:
            self.patroni.terminate()

    def run(self):
        # A member whose checks nobody answers would never be ready again, so it ends and is replaced.
        self.health.serve(self.settings.status_address, on_end=self.stop)
        while not self.is_stopping:
            watch = self.start_patroni()
            if not watch:
                break
            interruption = self.watch_until_interrupted(watch)
            if not interruption:
                return self.patroni.wait()
            interruption(watch)
        return 0

    def start_patroni(self):
        # Returns the watch over the new process, or None if the member is stopped before.
        admission = Admission(self.settings)
        while not self.is_stopping:
            try:
                store, version, founds = admission.admit()
            except (Wait, OSError) as why:
                self.health.set(str(why) if isinstance(why, Wait) else f"it cannot start: {why}")
                time.sleep(LOOK_EVERY_S)
                continue
            if not self.settings.upgrades and data.is_whole():
                data.drop_earlier_versions()
            self.settings.write_for_patroni(store.scope, version, founds)
            data.forget_server()
            self.spawn_patroni()
            return Watch(self.settings, store, self.health)
        return None

    def spawn_patroni(self):
        # Patroni's open connections would follow a changed DateStyle, and it reads only ISO.
        self.patroni = subprocess.Popen(["patroni", CONFIG_FILE], env={**os.environ, "PGDATESTYLE": "ISO"})
        if self.is_stopping:
            self.patroni.terminate()

    def set_nosync(self, nosync):
        # The primary does not choose a replica with this tag. Returns whether the tag has changed.
        config = patroni_config()
        if config.get("tags", {}).get("nosync", False) == nosync:
            return False
        save_for_patroni({**config, "tags": {"nosync": nosync}})
        return True

    def set_logins(self):
        # Returns whether Patroni has had another password.
        config = patroni_config()
        if config["postgresql"]["authentication"] == self.settings.logins():
            return False
        config["postgresql"]["authentication"] = self.settings.logins()
        save_for_patroni(config)
        return True

    def yield_roles(self, watch):
        successor = handover.take_request()
        if successor:
            self.move_primary(watch, successor)
        # The signal would end a Patroni that has only just started.
        elif watch.avoids_sync is not None and any([self.set_nosync(watch.avoids_sync), self.set_logins()]):
            self.patroni.send_signal(signal.SIGHUP)

    def move_primary(self, watch, successor):
        why = handover.why_not_pass_key(watch.store.read())
        if why:
            data.say(f"Patroni's own switchover moves the primary to {successor}, because {why}")
            watch.ask_patroni("switchover", {"leader": self.settings.name, "candidate": successor})
        else:
            self.hand_over(watch.store, successor)

    def hand_over(self, store, successor):
        self.set_nosync(True)
        self.patroni.kill()
        self.patroni.wait()
        try:
            handover.hand_over(store, self.settings.name, successor)
        except OSError as error:
            data.say(f"it could not hand the primary over to {successor}: {error}")
        finally:
            # An admission would put this deploy's parameters back into the store.
            self.spawn_patroni()

    def watch_until_interrupted(self, watch):
        # Returns None when Patroni ends, or else the step that stops it for another start.
        while self.patroni.poll() is None and not self.is_stopping:
            try:
                watch.look()
                self.yield_roles(watch)
            except Exception:
                # The database must not end for this. The member stops being ready if it lasts.
                traceback.print_exc()
            if watch.switch and switch.may_stop(watch.switch, watch.keys, self.settings.name):
                return self.pause
            if watch.replication.is_stuck and data.is_whole():
                why = watch.why_keep_data()
                if why is None:
                    return self.discard_data
                data.say(f"it does not replicate, but is not copied anew, because {why}")
                watch.replication.idle_looks = 0
            time.sleep(LOOK_EVERY_S)
        self.health.set("it stops")
        return None

    def stop_patroni(self, why):
        self.health.set(why)
        self.patroni.terminate()
        self.patroni.wait()
        if data.is_whole() and data.server_runs():
            sys.exit("covey: PostgreSQL has not stopped, so the member starts again")

    def pause(self, watch):
        self.stop_patroni(f"the members switch to PostgreSQL {watch.switch['version']}")

    def discard_data(self, watch):
        self.stop_patroni("it cannot catch up, so it is copied anew from the primary")
        # The primary may have died while Patroni stopped.
        if not self.is_stopping and watch.why_keep_data() is None:
            watch.renew_slot()
            data.set_aside()


def main():
    settings = Settings(os.environ)
    data.give_to_postgres()
    data.become_postgres()
    if not settings.archive_mib:
        data.drop_archive()
    member = Member(settings)
    signal.signal(signal.SIGTERM, member.stop)
    signal.signal(signal.SIGINT, member.stop)
    sys.exit(member.run())


if __name__ == "__main__":
    main()
