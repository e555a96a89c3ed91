/** A canvas draws thousands of tasks in a few milliseconds. As elements they would take far longer. */
import type { LiveTask } from "../../contract";
import { ownerName, taskStanding } from "../tasks/standing";
import { colourOfOwner } from "./map-state";
import type { Tile } from "./tiles";

interface Look {
  readonly isDark: boolean;
  /** Paints only the tasks of this owner, in a stronger colour. */
  readonly litOwner?: string | undefined;
}

const fewTiles = 24;
const fontPixels = 11;
const textMargin = 5;
export const troubleColour = "#d13438";

export function paintTiles(
  canvas: HTMLCanvasElement,
  tiles: readonly Tile<LiveTask>[],
  look: Look,
): void {
  const pen = canvas.getContext("2d");
  if (!pen) return;
  pen.setTransform(devicePixelRatio, 0, 0, devicePixelRatio, 0, 0);
  pen.clearRect(0, 0, canvas.width, canvas.height);
  pen.font = `500 ${fontPixels}px ${getComputedStyle(canvas).fontFamily}`;
  pen.textBaseline = "top";
  const gap = tiles.length > fewTiles ? 0.75 : 2;
  for (const tile of tiles)
    if (look.litOwner === undefined || look.litOwner === ownerName(tile.item))
      paintTile(pen, tile, gap, look);
}

function paintTile(
  pen: CanvasRenderingContext2D,
  tile: Tile<LiveTask>,
  gap: number,
  look: Look,
): void {
  const { item: task, x, y, width, height } = tile;
  const owner = ownerName(task);
  const { tone } = taskStanding(task);
  const isInTrouble = tone === "bad" || tone === "warn";
  pen.globalAlpha = task.state === "TASK_RUNNING" || isInTrouble ? 1 : 0.5;
  pen.fillStyle = isInTrouble ? troubleColour : colourOfOwner(owner, look.litOwner !== undefined);
  pen.beginPath();
  pen.roundRect(x, y, Math.max(width - gap, 1), Math.max(height - gap, 1), gap * 1.5);
  pen.fill();
  const hasRoom = height > fontPixels + 2 * textMargin && width > 24;
  if (!hasRoom || pen.measureText(owner).width > width - 2 * textMargin) return;
  pen.fillStyle = isInTrouble || look.isDark ? "#fff" : "#16202e";
  pen.fillText(owner, x + textMargin - 1, y + textMargin);
}
