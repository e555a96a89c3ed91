import type { VNode } from "preact";
import { useMemo } from "preact/hooks";
import type { RunResult } from "../../contract";
import { live } from "../../live/cluster";
import { links } from "../../route/links";
import { Status } from "../../ui/badge";
import { Section } from "../../ui/page";
import { arrange, type Point, stepSize } from "./arrange";
import { connectedSteps, roundOf, type Step } from "./flow";
import { Retry } from "./job-actions";
import { RunTime } from "./job-parts";
import { canRetry, knownRuns, runStandings } from "./standing";

const phone = matchMedia("(max-width: 720px)");

interface GraphProps {
  readonly job: string;
  /** The graph shows the runs that belong to this one. undefined: the job has not run. */
  readonly run: RunResult | undefined;
}

export function StepGraph({ job, run }: GraphProps): VNode | null {
  const steps = connectedSteps(
    job,
    live.jobs.list.value.map((one) => ({
      name: one.spec.name,
      after: one.spec.after ?? [],
      runs: knownRuns(one),
    })),
  );
  const shape = steps.map(({ name, after }) => `${name}<${after.join()}`).join(" ");
  const { places, edges, width, height } = useMemo(() => arrange(steps, phone.matches), [shape]);
  if (steps.length < 2) return null;
  const round = run ? roundOf(steps, job, run) : new Map<string, RunResult>();
  const retries = [...round]
    .filter(([name, one]) => name !== job && canRetry(one))
    .map(([name, one]) => <Retry key={name} job={name} run={one} label={`Retry from ${name}`} />);
  return (
    <Section title="Steps" aside={retries}>
      <div class="card graph">
        <div class="graph-plane" style={{ width: `${width}px`, height: `${height}px` }}>
          <svg width={width} height={height} aria-hidden="true">
            <marker id="arrow" viewBox="0 0 8 8" refX="8" refY="4" markerWidth="5" orient="auto">
              <path d="M0 0L8 4L0 8z" />
            </marker>
            {edges.map((path) => (
              <path class="edge" d={path} marker-end="url(#arrow)" />
            ))}
          </svg>
          {places.map(({ step, x, y }) => (
            <StepBox
              key={step.name}
              step={step}
              at={{ x, y }}
              run={round.get(step.name)}
              job={job}
            />
          ))}
        </div>
      </div>
    </Section>
  );
}

interface StepBoxProps extends GraphProps {
  readonly step: Step;
  /** Its centre. */
  readonly at: Point;
}

function StepBox({ step: { name, after }, at, run, job }: StepBoxProps): VNode {
  const standing = run ? runStandings[run.state] : ({ tone: "idle", label: "Not run" } as const);
  const { width, height } = stepSize;
  return (
    <a
      class={`step ${standing.tone}`}
      href={run ? links.run(name, run.id) : links.job(name)}
      aria-current={name === job ? "step" : undefined}
      style={{
        left: `${at.x - width / 2}px`,
        top: `${at.y - height / 2}px`,
        width: `${width}px`,
        height: `${height}px`,
      }}
    >
      <strong>{name}</strong>
      {after.length > 0 && <span class="unseen">after {after.join(" and ")}</span>}
      <span class="step-state">
        <Status {...standing} />
        <span class="quiet">{run && <RunTime run={run} />}</span>
      </span>
    </a>
  );
}
