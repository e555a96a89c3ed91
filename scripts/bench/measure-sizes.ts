import type { Figure } from "./figure";

export interface Measured {
  readonly figures: Figure[];
  readonly isLast: boolean;
}

/** The other end of `measureInProcess`: `node BUNDLE INDEX ROUNDS` measures one of the sizes. */
export async function measureSizes<Size>(
  sizes: readonly Size[],
  measure: (size: Size, rounds: number) => Figure[] | Promise<Figure[]>,
): Promise<void> {
  const [index = 0, rounds = 1] = process.argv.slice(2).map(Number);
  const size = sizes[index];
  if (size === undefined) throw new Error(`there is no size ${index}, only ${sizes.length}`);
  // The system clock's timers do not keep a process alive, and here no server does.
  setInterval(() => undefined, 3_600_000);
  const figures = await measure(size, rounds);
  const measured: Measured = { figures, isLast: index === sizes.length - 1 };
  process.stdout.write(JSON.stringify(measured), () => process.exit(0));
}

/** Resident memory of the whole process. */
export function residentFigure(name: string): Figure {
  return { name, unit: "MiB", samples: [process.memoryUsage().rss / 2 ** 20] };
}
