/** `1 node`, `5,000 tasks` */
export function counted(count: number, noun: string): string {
  return `${formatNumber(count)} ${noun}${count === 1 ? "" : "s"}`;
}

const numbers = new Intl.NumberFormat("en", { maximumFractionDigits: 2 });

export function formatNumber(value: number): string {
  return numbers.format(value);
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
