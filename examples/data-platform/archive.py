"""Copies the shop's new orders from PostgreSQL into the folder of HDFS whose WebHDFS URL is the argument.

Orders count as archived only when HDFS has their whole file. If a run dies just before that commit,
the next one copies them again, so readers must go by an order's id.
"""

import json
import os
import sys
import uuid
from urllib.parse import urlencode, urlsplit
from urllib.request import Request, urlopen

from shop import transaction

NEXT_ORDERS = """update orders set is_archived = true
    where id in (select id from orders where not is_archived limit 100000)
    returning id, item, cents"""

folder_url = sys.argv[1]
folder = urlsplit(folder_url).path.removeprefix("/webhdfs/v1")


def ask(name, **query):
    query["user.name"] = os.environ["HADOOP_USER_NAME"]
    with urlopen(Request(f"{folder_url}/{name}?{urlencode(query)}", method="PUT"), timeout=60) as answer:
        return json.load(answer)


def write(orders):
    """Spark skips names that begin with "_", so it never reads half a file."""
    name = f"{uuid.uuid4()}.json"
    data_node = ask(f"_{name}", op="CREATE", noredirect="true")["Location"]
    lines = "".join(json.dumps(order) + "\n" for order in orders).encode()
    headers = {"Content-Type": "application/octet-stream"}
    urlopen(Request(data_node, lines, headers, method="PUT"), timeout=300).close()
    if not ask(f"_{name}", op="RENAME", destination=f"{folder}/{name}")["boolean"]:
        raise OSError(f"HDFS did not rename _{name}")


ask("", op="MKDIRS")
archived = 0
while True:
    with transaction() as sql:
        sql.execute(NEXT_ORDERS)
        orders = sql.fetchall()
        if not orders:
            break
        write(orders)
    archived += len(orders)
print(f"archived {archived} orders")
