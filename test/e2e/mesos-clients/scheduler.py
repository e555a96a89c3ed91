"""A scheduler on pymesos. It reads orders and writes what it hears, each as a line of JSON."""

import json
import queue
import sys

from pymesos import MesosSchedulerDriver, Scheduler

waiting = queue.SimpleQueue()


def say(what, more):
    print(json.dumps({"what": what, "more": more}), flush=True)


def send(call, *arguments):
    """A call fails while the master changes, and pymesos stops if a callback lets that through."""
    try:
        call(*arguments)
    except (OSError, RuntimeError) as error:
        say("unsent", str(error))


class Launcher(Scheduler):
    def registered(self, driver, framework_id, master_info):
        say("subscribed", master_info)

    def reregistered(self, driver, master_info):
        say("subscribed", master_info)

    def resourceOffers(self, driver, offers):  # noqa: N802
        for offer in offers:
            tasks = [] if waiting.empty() else [{**waiting.get(), "agent_id": offer["agent_id"]}]
            send(driver.launchTasks, offer["id"], tasks, {"refuse_seconds": 1})

    def statusUpdate(self, driver, status):  # noqa: N802
        say("update", status)
        send(driver.acknowledgeStatusUpdate, status)

    def error(self, driver, message):
        say("error", message)


def main():
    framework = {"user": "root", "name": "pymesos", "failover_timeout": 600}
    driver = MesosSchedulerDriver(Launcher(), framework, sys.argv[1], implicit_acknowledgements=False)
    driver.start()
    orders = {
        "launch": waiting.put,
        "kill": driver.killTask,
        "reconcile": driver.reconcileTasks,
    }
    for line in sys.stdin:
        order, argument = json.loads(line)
        send(orders[order], argument)
    driver.stop()
    driver.join()


main()
