import type { VNode } from "preact";
import type { FrameworkView, OffersView, RoleView } from "../../contract";
import { v1 } from "../../live/api";
import { live } from "../../live/cluster";
import { useAnswer } from "../../live/use-answer";
import { roleCall } from "../../program/calls";
import { Program } from "../../program/program";
import { links } from "../../route/links";
import { formatCpus, formatPercent, formatSize, sum } from "../../text/amounts";
import { Absent } from "../../ui/absent";
import { Status } from "../../ui/badge";
import { Meter } from "../../ui/meter";
import { Empty, Page, Pending, Section } from "../../ui/page";
import { type Column, Table } from "../../ui/table";
import { RelativeTime } from "../../ui/time";
import { formatMeasure } from "../nodes/map-state";
import type { Measure } from "../nodes/tiles";
import { NodeLink } from "../tasks/task-links";
import { type RoleRow, roleStanding, roleTree } from "./tree";

const list = { label: "Roles", href: links.roles };

const columns: readonly Column<RoleRow>[] = [
  {
    title: "Role",
    cell: ({ role: { name }, depth }) => (
      <a class="role-name" href={links.role(name)} style={{ "--depth": depth }}>
        {name}
      </a>
    ),
  },
  { title: "State", cell: ({ role }) => <Status {...roleStanding(role)} /> },
  { title: "Weight", cell: ({ role }) => role.weight },
  {
    title: "Share by weight",
    cell: ({ role }) =>
      role.dominantShare === undefined ? "–" : formatPercent(role.dominantShare),
  },
  { title: "Processors", cell: ({ role }) => <Quota role={role} unit="cpus" /> },
  { title: "Memory", cell: ({ role }) => <Quota role={role} unit="memMiB" /> },
];

/** With `chosen`, only that role and those below it. */
export function RolesPage({ chosen }: { readonly chosen: string | undefined }): VNode {
  const role = chosen === undefined ? undefined : live.roles.get(chosen);
  if (chosen !== undefined && !role)
    return <Absent kind="role" name={chosen} list={list} isKnown={live.roles.isKnown} />;
  const isShown = (name: string): boolean => !role || `${name}/`.startsWith(`${role.name}/`);
  const rows = roleTree(live.roles.list.value.filter(({ name }) => isShown(name)));
  return (
    <Page
      title={chosen ?? "Roles and shares"}
      trail={role ? [list] : []}
      facts="Free resources go first to the role with the smallest share by weight."
    >
      {!live.roles.isKnown && <Pending />}
      {live.roles.isKnown && rows.length === 0 && <Empty title="Your rights show no role" />}
      {rows.length > 0 && (
        <Table label="Roles" columns={columns} rows={rows} keyOf={(row) => row.role.name} />
      )}
      <div class="columns">
        <Frameworks isShown={isShown} />
        <Offers isShown={isShown} />
      </div>
      {role && (
        <Section title="In your program">
          <Program call={roleCall(role)} />
        </Section>
      )}
    </Page>
  );
}

/** The bar ends at the role's limit, or else at all that the cluster has. */
function Quota({ role, unit }: { readonly role: RoleView; readonly unit: Measure }): VNode {
  const { consumed, guarantee, limit } = role;
  const all = sum(live.nodes.list.value, ({ total }) => total?.[unit] ?? 0);
  const terms = Object.entries({ guarantee: guarantee[unit], limit: limit[unit] }).flatMap(
    ([name, amount]) => (amount === undefined ? [] : [`${name} ${formatMeasure(amount, unit)}`]),
  );
  return (
    <>
      <Meter
        value={consumed?.[unit] ?? 0}
        max={limit[unit] ?? all}
        mark={guarantee[unit]}
        text={consumed ? formatMeasure(consumed[unit], unit) : "–"}
      />
      <span class="second-line">{terms.join(", ")}</span>
    </>
  );
}

interface PartProps {
  readonly isShown: (role: string) => boolean;
}

const frameworkColumns: readonly Column<FrameworkView>[] = [
  { title: "Framework", cell: ({ info }) => info.name },
  {
    title: "State",
    cell: ({ connected, builtIn }) =>
      connected ? (
        <Status tone="good" label={builtIn ? "Built in" : "Connected"} />
      ) : (
        <Status tone="warn" label="Disconnected" />
      ),
  },
  { title: "Tasks", cell: ({ tasks }) => tasks ?? "–" },
  { title: "Roles", kind: "prose", cell: ({ info }) => info.roles.join(", ") },
];

function Frameworks({ isShown }: PartProps): VNode {
  const { value, problem } = useAnswer<FrameworkView[]>(v1`/frameworks`, [live.roles.list.value]);
  const rows = value?.filter(({ info }) => info.roles.some(isShown));
  return (
    <Section title="Frameworks">
      {!rows && <Pending problem={problem} />}
      {rows?.length === 0 && <p class="card pending">No framework asks for resources here.</p>}
      {rows && rows.length > 0 && (
        <Table label="Frameworks" columns={frameworkColumns} rows={rows} keyOf={({ id }) => id} />
      )}
    </Section>
  );
}

const offerColumns: readonly Column<OffersView["offers"][number]>[] = [
  { title: "Role", cell: ({ role }) => role },
  { title: "Node", cell: ({ node }) => <NodeLink name={node} /> },
  {
    title: "Holds",
    cell: ({ resources }) => `${formatCpus(resources.cpus)}, ${formatSize(resources.memMiB)}`,
  },
  { title: "Made", cell: ({ sinceMs }) => <RelativeTime atMs={sinceMs} /> },
];

function Offers({ isShown }: PartProps): VNode {
  const { value, problem } = useAnswer<OffersView>(v1`/offers`, [live.roles.list.value]);
  const rows = value?.offers.filter(({ role }) => isShown(role));
  return (
    <Section title="Open offers">
      {!rows && <Pending problem={problem} />}
      {rows?.length === 0 && <p class="card pending">No framework holds an offer.</p>}
      {rows && rows.length > 0 && (
        <Table label="Open offers" columns={offerColumns} rows={rows} keyOf={({ id }) => id} />
      )}
    </Section>
  );
}
