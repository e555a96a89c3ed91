/** A canvas draws thousands of tasks in a few milliseconds. As elements they would take far longer. */
import type { LiveTask } from "../../contract";
import { ownerName, taskStanding } from "../tasks/standing";
import { hueOfOwner } from "./map-state";
import type { Tile } from "./tiles";

interface Look {
  readonly isDark: boolean;
  readonly litOwner: string | undefined;
}

const fontPixels = 11;
const textMargin = 5;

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
  for (const tile of tiles) paintTile(pen, tile, look);
}

function paintTile(pen: CanvasRenderingContext2D, tile: Tile<LiveTask>, look: Look): void {
  const { item: task, x, y, width, height } = tile;
  const owner = ownerName(task);
  const { tone } = taskStanding(task);
  const isInTrouble = tone === "bad" || tone === "warn";
  const gap = Math.min(width, height) > 14 ? 2 : 0.75;
  pen.globalAlpha = look.litOwner === undefined || look.litOwner === owner ? 1 : 0.2;
  if (task.state !== "TASK_RUNNING" && !isInTrouble) pen.globalAlpha *= 0.5;
  pen.fillStyle = isInTrouble ? troubleColour : colourOf(owner, look.isDark);
  pen.beginPath();
  pen.roundRect(x, y, Math.max(width - gap, 1), Math.max(height - gap, 1), gap * 1.5);
  pen.fill();
  const hasRoom = height > fontPixels + 2 * textMargin && width > 24;
  if (!hasRoom || pen.measureText(owner).width > width - 2 * textMargin) return;
  pen.fillStyle = isInTrouble || look.isDark ? "#fff" : "#16202e";
  pen.fillText(owner, x + textMargin - 1, y + textMargin);
}

const troubleColour = "#d13438";

/** The same colours as `.swatch` in the styles. */
function colourOf(owner: string, isDark: boolean): string {
  return `oklch(${isDark ? "0.5 0.085" : "0.82 0.08"} ${hueOfOwner(owner)})`;
}
