import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { counted } from "../../text/amounts";
import { Section } from "../../ui/page";
import { NodeLink } from "../tasks/task-links";
import { groupByRule, type Refusal, type RuleGroup } from "./advice";

const firstNodes = 8;

/** Each node by name, the rule that keeps it away, and the way out. */
export function Refusals({ refusals }: { readonly refusals: readonly Refusal[] }): VNode | null {
  if (refusals.length === 0) return null;
  return (
    <Section title="Why no node takes it">
      <div class="card">
        {groupByRule(refusals).map((group) => (
          <Rule key={group.rule} {...group} />
        ))}
      </div>
    </Section>
  );
}

function Rule({ rule, wayOut, refusals }: RuleGroup): VNode {
  const [isWhole, setWhole] = useState(false);
  const shown = isWhole ? refusals : refusals.slice(0, firstNodes);
  return (
    <div class="rule">
      <div class="rule-head">
        <h3>
          Rule <code>{rule}</code> <span class="quiet">{counted(refusals.length, "node")}</span>
        </h3>
        {wayOut && <p>{wayOut}</p>}
      </div>
      <dl class="pairs">
        {shown.map(({ node, message }) => (
          <div key={node}>
            <dt>
              <NodeLink name={node} />
            </dt>
            <dd>{message}</dd>
          </div>
        ))}
      </dl>
      {shown.length < refusals.length && (
        <button class="more" onClick={() => setWhole(true)}>
          Show all {counted(refusals.length, "node")}
        </button>
      )}
    </div>
  );
}
