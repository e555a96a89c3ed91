import type { VNode } from "preact";
import type { ServiceVersionView, ServiceView } from "../../contract";
import { v1 } from "../../live/api";
import { type Answer, useAnswer } from "../../live/use-answer";
import { sentence, shortVersion } from "../../text/words";
import { Status } from "../../ui/badge";
import { Empty, Pending } from "../../ui/page";
import { type Column, Table } from "../../ui/table";
import { RelativeTime } from "../../ui/time";
import type { Standing } from "../../ui/tone";
import { RollBack } from "./service-actions";

const standings: Readonly<Record<ServiceVersionView["state"], Standing>> = {
  current: { tone: "busy", label: "Current" },
  good: { tone: "good", label: "Last good" },
  bad: { tone: "bad", label: "Rolled back" },
  replaced: { tone: "idle", label: "Replaced" },
};

export function useHistory({ spec, version, phase }: ServiceView): Answer<ServiceVersionView[]> {
  return useAnswer(v1`/services/${spec.name}/history`, [version, spec.instances, phase]);
}

export function History({ service }: { readonly service: ServiceView }): VNode {
  const { value: history, problem } = useHistory(service);
  if (!history) return <Pending problem={problem} />;
  if (history.length === 0) return <Empty title="No change of this service is on record" />;
  const columns: readonly Column<ServiceVersionView>[] = [
    { title: "Version", cell: ({ version }) => <span class="mono">{shortVersion(version)}</span> },
    { title: "State", cell: ({ state }) => <Status {...standings[state]} /> },
    { title: "When", cell: ({ atMs }) => <RelativeTime atMs={atMs} /> },
    { title: "By", cell: ({ by }) => by ?? "the cluster or its token" },
    { title: "Image", cell: ({ image }) => <span class="mono image">{image}</span> },
    { title: "What changed", kind: "prose", cell: changeSentence },
    {
      title: "Actions",
      kind: "actions",
      cell: ({ version, image, state }) =>
        version !== service.version &&
        state !== "bad" && <RollBack service={service} to={version} image={image} />,
    },
  ];
  return <Table label="History" columns={columns} rows={history} keyOf={(one) => `${one.atMs}`} />;
}

function changeSentence({ changed, note }: ServiceVersionView): string {
  const parts = [changed.join(", "), sentence(note ?? "")].filter((part) => part !== "");
  return parts.length > 0 ? parts.join(". ") : "The first definition.";
}
