/** Places the steps of a graph, and draws the edges between them. */
import { Graph, layout } from "@dagrejs/dagre";
import type { Step } from "./flow";

export const stepSize = { width: 164, height: 56 };

export interface Point {
  readonly x: number;
  readonly y: number;
}

interface Arrangement {
  readonly places: readonly (Point & { readonly step: Step })[];
  /** As paths of SVG. */
  readonly edges: readonly string[];
  readonly width: number;
  readonly height: number;
}

export function arrange(steps: readonly Step[], isDownwards: boolean): Arrangement {
  const graph = new Graph();
  graph.setGraph({
    rankdir: isDownwards ? "TB" : "LR",
    nodesep: 16,
    ranksep: isDownwards ? 36 : 64,
  });
  for (const { name } of steps) graph.setNode(name, { ...stepSize });
  for (const { name, after } of steps)
    for (const parent of after) if (graph.hasNode(parent)) graph.setEdge(parent, name, {});
  layout(graph);
  const centreOf = (name: string): Point => graph.node(name) as Point;
  const edges = graph.edges().map((edge) => {
    const { points } = graph.edge(edge) as { points: Point[] };
    // Every second point of an edge lies in a rank that it skips, beside the steps of that rank.
    const between = points.slice(2, -2).filter((_, index) => index % 2 === 0);
    return curve(centreOf(edge.v), between, centreOf(edge.w), isDownwards);
  });
  const { width, height } = graph.graph() as { width: number; height: number };
  return { places: steps.map((step) => ({ ...centreOf(step.name), step })), edges, width, height };
}

/** Leaves one box and enters the other at the middle of a side. */
function curve(from: Point, between: readonly Point[], to: Point, isDownwards: boolean): string {
  const [dx, dy] = isDownwards ? [0, stepSize.height / 2] : [stepSize.width / 2, 0];
  const points = [
    ...between.flatMap(({ x, y }) => [
      { x: x - dx, y: y - dy },
      { x: x + dx, y: y + dy },
    ]),
    { x: to.x - dx, y: to.y - dy },
  ];
  let last = { x: from.x + dx, y: from.y + dy };
  let path = `M${last.x} ${last.y}`;
  for (const { x, y } of points) {
    const [midX, midY] = [(last.x + x) / 2, (last.y + y) / 2];
    const controls = isDownwards
      ? `${last.x} ${midY} ${x} ${midY}`
      : `${midX} ${last.y} ${midX} ${y}`;
    path += `C${controls} ${x} ${y}`;
    last = { x, y };
  }
  return path;
}
