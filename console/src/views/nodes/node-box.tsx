import type { RefObject, VNode } from "preact";
import { useEffect, useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import type { LiveTask, NodeView } from "../../contract";
import { tasksByNode } from "../../live/cluster";
import { links } from "../../route/links";
import { navigate } from "../../route/router";
import { counted, formatCpus, formatSize, sum } from "../../text/amounts";
import { isDark } from "../../ui/theme";
import { ownerName, taskStanding, taskTitle } from "../tasks/standing";
import { colourOfOwner, formatMeasure, litOwner, measure, occupancyOfNode } from "./map-state";
import { paintTiles } from "./paint";
import { type Box, namesBeside, type Tile, tileAt, tileTasks } from "./tiles";

/** From the left: the node's tasks, what is reserved, and what is free. */
export function NodeBox({ node }: { readonly node: NodeView }): VNode {
  const unit = measure.value;
  const tasks = tasksByNode.value.get(node.name) ?? noTasks;
  const occupancy = occupancyOfNode(node, unit);
  const { total, used, reserved, free } = occupancy;
  const hidden = used - sum(tasks, (task) => task[unit]);
  const widthOf = (amount: number): string => `${total > 0 ? (amount / total) * 100 : 0}%`;
  const amounts = Object.entries({ requested: used, reserved, free }).map(
    ([name, amount]) => `${formatMeasure(amount, unit)} ${name}`,
  );
  return (
    <div
      class={`node-box ${node.draining ? "draining" : ""}`}
      role="img"
      aria-label={`${counted(tasks.length, "task")}; ${amounts.join(", ")}`}
    >
      <Tasks tasks={tasks} share={total > 0 ? sum(tasks, (task) => task[unit]) / total : 0} />
      {hidden > total / 1000 && (
        <div class="hidden" style={{ width: widthOf(hidden) }} title="Requested by other tasks" />
      )}
      {reserved > 0 && (
        <div class="reserved" style={{ width: widthOf(reserved) }} title={amounts[1]} />
      )}
      <div class="names">
        {namesBeside(tasks, unit, occupancy).map(({ name, count }) => (
          <span key={name}>
            <span class="swatch" style={{ background: colourOfOwner(name) }} />
            {count > 1 ? `${name} × ${count}` : name}
          </span>
        ))}
      </div>
    </div>
  );
}

const noTasks: readonly LiveTask[] = [];

interface TasksProps {
  readonly tasks: readonly LiveTask[];
  /** Of the node's box. */
  readonly share: number;
}

/** Lit tasks have a canvas of their own, so that a move of the pointer repaints only those. */
function Tasks({ tasks, share }: TasksProps): VNode {
  const area = useRef<HTMLDivElement>(null);
  const size = useSize(area);
  const [pointed, setPointed] = useState<LiveTask>();
  const same = useSameItems(tasks);
  const tiles = useMemo(
    () => tileTasks(same, measure.value, { x: 0, y: 0, ...size }),
    [same, measure.value, size],
  );
  const point = (task: LiveTask | undefined): void => {
    setPointed(task);
    litOwner.value = task && ownerName(task);
  };
  useEffect(() => () => void (litOwner.value = undefined), []);
  const lit = litOwner.value;
  return (
    <div
      class="tasks"
      ref={area}
      style={{ width: `${Math.min(share, 1) * 100}%` }}
      title={pointed && describe(pointed)}
      onPointerMove={({ offsetX, offsetY }) => point(tileAt(tiles, offsetX, offsetY))}
      onPointerLeave={() => point(undefined)}
      onClick={({ offsetX, offsetY }) => {
        const task = tileAt(tiles, offsetX, offsetY);
        if (task) navigate(links.task(task.id));
      }}
    >
      <Layer tiles={tiles} size={size} />
      {lit !== undefined && <Layer tiles={tiles} size={size} litOwner={lit} />}
    </div>
  );
}

type Size = Pick<Box, "width" | "height">;

interface LayerProps {
  readonly tiles: readonly Tile<LiveTask>[];
  readonly size: Size;
  readonly litOwner?: string;
}

function Layer({ tiles, size, litOwner }: LayerProps): VNode {
  const canvas = useRef<HTMLCanvasElement>(null);
  const look = { isDark: isDark.value, litOwner };
  useLayoutEffect(() => {
    if (canvas.current) paintTiles(canvas.current, tiles, look);
  }, [tiles, look.isDark, litOwner]);
  return (
    <canvas
      ref={canvas}
      width={Math.ceil(size.width * devicePixelRatio)}
      height={Math.ceil(size.height * devicePixelRatio)}
    />
  );
}

function describe(task: LiveTask): string {
  const { label } = taskStanding(task);
  return `${taskTitle(task)}\n${label}, ${formatCpus(task.cpus)}, ${formatSize(task.memMiB)}`;
}

/** Each change of a task makes new lists for all nodes. Only a node with other items is drawn anew. */
function useSameItems<Item>(items: readonly Item[]): readonly Item[] {
  const last = useRef(items);
  const isSame =
    items.length === last.current.length &&
    items.every((item, index) => item === last.current[index]);
  if (!isSame) last.current = items;
  return last.current;
}

function useSize(element: RefObject<HTMLElement | null>): Size {
  const [size, setSize] = useState({ width: 0, height: 0 });
  useLayoutEffect(() => {
    const observer = new ResizeObserver(([entry]) => {
      if (entry) setSize({ width: entry.contentRect.width, height: entry.contentRect.height });
    });
    if (element.current) observer.observe(element.current);
    return () => observer.disconnect();
  }, []);
  return size;
}
