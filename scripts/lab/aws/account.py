"""moto as the account of a lab. Arguments: ADDRESS PORT REGION PUBLIC_ADDRESS...

GET /lab tells what the account has. PUT /lab with a list of EC2's actions makes those fail.
"""

import io
import itertools
import json
import sys
import threading

from moto.core import DEFAULT_ACCOUNT_ID
from moto.core.responses import ActionResult, EmptyResult
from moto.ec2.exceptions import EC2ClientError
from moto.ec2.models import ec2_backends, elastic_ip_addresses, elastic_network_interfaces
from moto.ec2.responses import EC2Response
from moto.ec2.utils import add_tag_specification
from moto.moto_server.werkzeug_app import DomainDispatcherApplication, create_backend_app
from werkzeug.serving import make_server
from werkzeug.wrappers import Request, Response

address, port, region, *public_addresses = sys.argv[1:]
backend = ec2_backends[DEFAULT_ACCOUNT_ID][region]
moto = DomainDispatcherApplication(create_backend_app)
one_at_a_time = threading.Lock()
refused = []
groups = {}

# moto would invent addresses in Amazon's real ranges.
pool = itertools.cycle(public_addresses)
elastic_ip_addresses.random_ip = elastic_network_interfaces.random_public_ip = lambda: next(pool)


# moto has no placement groups.
def create_placement_group(self):
    name = self._get_param("GroupName")
    tags = add_tag_specification(self._get_param("TagSpecifications", []))
    groups[name] = {
        "GroupName": name,
        "GroupId": f"pg-{len(groups):017}",
        "Strategy": self._get_param("Strategy"),
        "State": "available",
        "Tags": [{"Key": key, "Value": value} for key, value in tags.items()],
    }
    return ActionResult({"PlacementGroup": groups[name]})


def describe_placement_groups(self):
    names = self._get_param("GroupNames", list(groups))
    if any(name not in groups for name in names):
        raise EC2ClientError("InvalidPlacementGroup.Unknown", f"no placement group {names}")
    return ActionResult({"PlacementGroups": [groups[name] for name in names]})


def delete_placement_group(self):
    del groups[self._get_param("GroupName")]
    return EmptyResult()


for action in (create_placement_group, describe_placement_groups, delete_placement_group):
    setattr(EC2Response, action.__name__, action)


def is_routed(instance):
    tables = [table for table in backend.route_tables.values() if table.vpc_id == instance.vpc_id]
    routes = [route for table in tables for route in table.routes]
    return any(route.destination_cidr_block == "0.0.0.0/0" and route.gateway for route in routes)


def described(instance):
    firewalls = instance.nics[0].group_set
    rules = [rule for group in firewalls for rule in group.ingress_rules]
    return {
        "id": instance.id,
        "name": instance.get_filter_value("tag:Name"),
        "state": instance.state,
        "image": instance.image_id,
        "zone": instance.availability_zone,
        "address": instance.private_ip,
        "publicAddress": instance.public_ip if is_routed(instance) else None,
        "userData": instance.user_data.decode() if instance.user_data else "",
        "mayLeave": any(rule.cidr_ipv4 == "0.0.0.0/0" for group in firewalls for rule in group.egress_rules),
        "admitsItsGroup": any(rule.source_group and rule.ip_protocol == "-1" for rule in rules),
        "open": [
            {"from": rule.cidr_ipv4, "protocol": rule.ip_protocol, "port": rule.from_port}
            for rule in rules
            if rule.cidr_ipv4 and rule.ip_protocol in ("tcp", "udp")
        ],
    }


def contents():
    instances = [one for one in backend.all_instances() if one.state != "terminated"]
    things = [
        *(one.id for one in instances),
        *(one.id for one in backend.addresses),
        *(one.id for one in backend.describe_security_groups()),
        *(one.id for one in backend.describe_subnets()),
        *backend.vpcs,
        *backend.internet_gateways,
        *backend.route_tables,
        *backend.volumes,
        *groups,
    ]
    return {"instances": [described(one) for one in instances], "things": sorted(things)}


def answer(request):
    if request.path == "/lab":
        if request.method == "PUT":
            refused[:] = json.loads(request.get_data())
        return Response(json.dumps(contents()))
    action = request.values.get("Action")
    if action in refused:
        error = f"<Code>UnauthorizedOperation</Code><Message>the lab refuses {action}</Message>"
        return Response(f"<Response><Errors><Error>{error}</Error></Errors></Response>", 403)
    return None


def serve(environ, start_response):
    request = Request(environ)
    body = request.get_data()
    with one_at_a_time:
        own = answer(request)
        environ["wsgi.input"] = io.BytesIO(body)
        return (own or moto)(environ, start_response)


make_server(address, int(port), serve, threaded=True).serve_forever()
