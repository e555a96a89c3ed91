/** One metric. */
export interface MetricDefinition {
  /** Follows Prometheus' rules: the unit comes last, followed by `total` for counters. */
  readonly name: string;
  readonly kind: "gauge" | "counter" | "histogram";
  readonly labels: readonly string[];
  readonly help: string;
}

export interface Sample {
  /** The name of a definition. */
  readonly name: string;
  /** Exactly the labels of the definition. */
  readonly labels: Readonly<Record<string, string>>;
  /** For a histogram: the number of its observations. */
  readonly value: number;
  readonly histogram?: {
    readonly sum: number;
    readonly buckets: readonly (readonly [bound: number, countUpToIt: number])[];
  };
}

/** An answer of the HTTP API. */
export interface ApiAnswer {
  readonly method: string;
  /** The route's pattern, because the number of paths is unlimited. */
  readonly route: string;
  readonly status: number;
  readonly seconds: number;
}

export interface Metrics {
  answered(answer: ApiAnswer): void;
  /**
   * All metrics in Prometheus' format. Never rejects: what cannot be read right now is left out.
   */
  exposition(): Promise<{ readonly contentType: string; readonly text: string }>;
}
