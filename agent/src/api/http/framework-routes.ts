import type { FastifyRequest } from "fastify";
import { principalSchema, roleSchema, toPrincipal, toRoleTerms } from "../../contract/index";
import type { Principal } from "../../model/principal";
import type { OffersView, RoleView, Supply } from "../../contract/index";
import { offersSchema, supplySchema } from "../../contract/requests";
import { serve } from "../../contract/route";
import { api } from "../../contract/routes";
import type { MasterControl } from "../../ports/control";
import { nameOf, namedBody, parseQuery } from "./input";
import type { MasterRoute } from "./master-routes";

/** Routes for the frameworks, roles and principals that share the cluster. */
export const frameworkRoutes: readonly MasterRoute[] = [
  serve(api.frameworks, (master) => master.frameworks()),
  serve(api.whyFramework, (master, request) => master.whyFramework(nameOf(request))),
  serve(api.supply, supplyOf),
  serve(api.teardown, (master, request) => master.teardown(nameOf(request))),
  serve(api.listOffers, listOffers),
  serve(api.roles, (master) => master.roles()),
  serve(api.role, (master, request) => master.role(nameOf(request))),
  serve(api.putRole, putRole),
  serve(api.deleteRole, (master, request) => master.deleteRole(nameOf(request))),
  serve(api.principals, (master) => master.principals()),
  serve(api.putPrincipal, putPrincipal),
  serve(api.deletePrincipal, (master, request) => master.deletePrincipal(nameOf(request))),
];

function supplyOf(master: MasterControl, request: FastifyRequest): Supply {
  return master.supplyOf(nameOf(request), parseQuery(supplySchema, request).role);
}

function listOffers(master: MasterControl, request: FastifyRequest): OffersView {
  const { framework, node, limit, offset } = parseQuery(offersSchema, request);
  const asked = master
    .offers()
    .filter((one) => (framework ?? one.framework) === one.framework)
    .filter((one) => (node ?? one.node) === one.node);
  const offers = asked.slice(offset, offset + limit);
  return { offers, offset, limit, total: asked.length };
}

function putRole(master: MasterControl, request: FastifyRequest): Promise<RoleView> {
  return master.putRole(toRoleTerms(namedBody(roleSchema, request, "role")));
}

function putPrincipal(master: MasterControl, request: FastifyRequest): Promise<Principal> {
  return master.putPrincipal(toPrincipal(namedBody(principalSchema, request, "principal")));
}
