import type { VNode } from "preact";
import { type DomainView, placeOf, keyOf, resolvingOf, servingOf } from "../../contract";
import { nowMs } from "../../live/clock";
import { links } from "../../route/links";
import { formatDate } from "../../text/times";
import { capitalized, sentence } from "../../text/words";
import { Status } from "../../ui/badge";
import { type Column, Table } from "../../ui/table";
import { RelativeTime } from "../../ui/time";
import { compareTones, type Standing } from "../../ui/tone";

const ofService: Column<DomainView> = {
  title: "Service",
  cell: ({ service }) => <a href={links.service(service)}>{service}</a>,
};

const columns: readonly Column<DomainView>[] = [
  { title: "Domain", cell: (domain) => <DomainLink domain={domain} /> },
  ofService,
  { title: "State", cell: (domain) => <Fact {...servingOf(domain)} /> },
  { title: "DNS", cell: (domain) => <Fact {...resolvingOf(domain)} /> },
  { title: "Certificate until", cell: (domain) => <Certificate domain={domain} /> },
  { title: "Why", kind: "prose", cell: ({ problem }) => problem && sentence(problem) },
];

interface DomainTableProps {
  readonly domains: readonly DomainView[];
  /** The service whose page this is. */
  readonly of?: string;
}

/** Domains with a fault come first. */
export function DomainTable({ domains, of }: DomainTableProps): VNode {
  const areOwn = domains.every(({ service }) => service === of);
  const toneOf = (domain: DomainView) => faultOf(domain)?.tone ?? "good";
  return (
    <div class="domains">
      <Table
        label="Domains"
        columns={columns.filter((column) => !areOwn || column !== ofService)}
        rows={domains.toSorted((a, b) => compareTones(toneOf(a), toneOf(b)))}
        keyOf={keyOf.domains}
      />
    </div>
  );
}

interface DomainProps {
  readonly domain: DomainView;
}

/** For a row of a list: the link, and a word if visitors do not reach the service by it. */
export function BriefDomain({ domain }: DomainProps): VNode {
  const fault = faultOf(domain);
  return (
    <div>
      <DomainLink domain={domain} /> {fault && <Fact {...fault} />}
    </div>
  );
}

function faultOf(domain: DomainView): Standing | undefined {
  if (hasExpired(domain)) return { tone: "bad", label: "expired" };
  if (resolvingOf(domain).tone === "bad") return { tone: "bad", label: "DNS" };
  const serving = servingOf(domain);
  if (serving.tone === "warn") return serving;
  return domain.problem === undefined ? undefined : { tone: "warn", label: "problem" };
}

function hasExpired({ notAfterMs = Infinity }: DomainView): boolean {
  // With `value`, each second would draw the whole list again.
  return notAfterMs <= nowMs.peek();
}

function DomainLink({ domain }: DomainProps): VNode {
  if (domain.url === undefined) return <span class="domain">{placeOf(domain)}</span>;
  return (
    <a class="domain" href={domain.url} target="_blank" rel="noreferrer">
      {placeOf(domain)}
    </a>
  );
}

function Fact({ tone, label }: Standing): VNode {
  return <Status tone={tone} label={capitalized(label)} />;
}

function Certificate({ domain }: DomainProps): VNode {
  const { notAfterMs } = domain;
  if (notAfterMs === undefined) return <span class="quiet">None</span>;
  if (hasExpired(domain)) return <Status tone="bad" label={`Expired ${formatDate(notAfterMs)}`} />;
  return (
    <>
      {formatDate(notAfterMs)}{" "}
      <span class="quiet">
        <RelativeTime atMs={notAfterMs} />
      </span>
    </>
  );
}
