import * as z from "zod";

const shown = 1000;
const most = 10_000;

const whole = z.string().regex(/^\d{1,9}$/, "must be a whole number from 0 to 999999999");

const limit = whole
  .transform(Number)
  .refine((count) => 1 <= count && count <= most, `must be from 1 to ${most}`);
const offset = whole.transform(Number).default(0);

export interface Page {
  readonly offset: number;
  readonly limit: number;
}

/** The requested part of a long list. */
export const pageQuery = { limit: limit.default(shown), offset };

/** For a second list in the answer, which most clients want complete. */
export const widePage = { limit: limit.default(most), offset };

/** The items of a page, and its position in the whole list. */
export function turnTo<T>(
  all: readonly T[],
  page: Page,
): { readonly shown: readonly T[]; readonly at: Page & { readonly total: number } } {
  const { offset: first, limit: count } = page;
  return {
    shown: all.slice(first, first + count),
    at: { offset: first, limit: count, total: all.length },
  };
}
