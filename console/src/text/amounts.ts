/** `1 node`, `5,000 tasks` */
export function counted(count: number, noun: string): string {
  return `${formatNumber(count)} ${noun}${count === 1 ? "" : "s"}`;
}

const numbers = new Intl.NumberFormat("en", { maximumFractionDigits: 2 });

export function formatNumber(value: number): string {
  return numbers.format(value);
}

const measures = new Intl.NumberFormat("en", { maximumSignificantDigits: 3 });
const millions = new Intl.NumberFormat("en", {
  maximumSignificantDigits: 3,
  notation: "compact",
  compactDisplay: "long",
});

/** For figures of any magnitude: `0.0123`, `45.7`, `50,012`, `1.23 million` */
export function formatMeasure(value: number): string {
  if (value >= 1e6) return millions.format(value);
  return value >= 100 ? formatNumber(Math.round(value)) : measures.format(value);
}

/** `0.5 ms`, `120 ms`, `30 s` */
export function formatMs(ms: number): string {
  return ms < 999.5 ? `${formatMeasure(ms)} ms` : `${formatMeasure(ms / 1000)} s`;
}

export function formatCpus(cpus: number): string {
  return counted(cpus, "cpu");
}

/** `512 MiB`, `1.5 GiB` */
export function formatSize(mebibytes: number): string {
  if (mebibytes < 1024) return `${Math.round(mebibytes)} MiB`;
  const [unit, amount] =
    mebibytes < 1024 ** 2 ? ["GiB", mebibytes / 1024] : ["TiB", mebibytes / 1024 ** 2];
  return `${Number(amount.toFixed(amount < 100 ? 1 : 0))} ${unit}`;
}

export function formatPercent(share: number): string {
  return `${Math.round(share * 100)} %`;
}

export function sum<Item>(items: readonly Item[], amountOf: (item: Item) => number): number {
  return items.reduce((total, item) => total + amountOf(item), 0);
}
