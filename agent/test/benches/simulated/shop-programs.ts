import type { Program } from "./programs";

export const webServer: Program = {
  everyMs: 1700,
  lines: [
    "GET / 200 12 ms",
    "GET /products/espresso-cups 200 31 ms",
    "GET /search?q=grinder 200 58 ms",
    "POST /cart 201 24 ms",
    "GET /products/milk-jug 200 27 ms",
    "!GET /products/teapot-xl 404 3 ms",
    "GET /cart 200 15 ms",
    "POST /checkout 303 142 ms",
    "GET /orders/48213 200 19 ms",
    "!slow query: 412 ms for the related products of 'espresso-cups'",
    "GET /static/shop.css 304 1 ms",
  ],
};

const database: Program = {
  everyMs: 9000,
  lines: [
    "LOG:  checkpoint starting: time",
    "LOG:  checkpoint complete: wrote 212 buffers (1.3%)",
    'LOG:  automatic vacuum of table "shop.public.carts"',
  ],
};

function batch(everyMs: number, ...lines: string[]): Program {
  return { everyMs, lines, exitCode: 0 };
}

/** By image. Other images are web servers. */
export const shopPrograms: Readonly<Record<string, Program>> = {
  "postgres:17": database,
  "shop/payments:3.2.0": {
    everyMs: 40,
    exitCode: 1,
    lines: [
      "payments 3.2.0 starts",
      "reading the configuration",
      "!error: GATEWAY_URL is not set",
      "!    at loadConfig (/app/config.js:41:11)",
    ],
  },
  "shop/ingest:1.8": batch(
    6000,
    "reading orders",
    "read 18,204 orders",
    "wrote raw/orders.parquet",
  ),
  "shop/clean:1.8": batch(4000, "dropping duplicates", "dropped 37 of 18,204 rows"),
  "shop/enrich:1.8": batch(7000, "asking for exchange rates", "joined 18,167 rows"),
  "shop/report:1.8": batch(5000, "summing by country", "sent the report to 4 people"),
  "shop/sitemap:1.1": batch(2000, "listing 1,312 products", "wrote sitemap.xml"),
  "restic/restic:0.18.1": batch(900, "snapshot 4f1c09aa saved", "no errors were found"),
};

export const failedEnrich: Program = {
  everyMs: 5000,
  exitCode: 2,
  lines: ["asking for exchange rates", "!error: rates.example.org answered 503, three times"],
};
