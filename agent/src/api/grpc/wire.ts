/**
 * The received data is not a known message: the peer has a fault, or a newer version. The text
 * names field and value.
 */
export class WireError extends Error {
  constructor(message: string, options?: ErrorOptions) {
    super(message, options);
    this.name = "WireError";
  }
}

/**
 * A newer version sends messages that this version does not know. They are ignored, and the known
 * ones keep working.
 */
export class UnknownKind extends WireError {
  constructor(message: string) {
    super(`${message} is of a kind this version does not know`);
    this.name = "UnknownKind";
  }
}

/**
 * A message from protobufjs, whose fields are read one by one with checks. Proto3's defaults are
 * already filled in.
 */
export class WireMessage {
  readonly #fields: Readonly<Record<string, unknown>>;

  constructor(
    value: unknown,
    readonly name: string,
    /** Keeps unknown values or leaves them out, because the master must learn of running tasks. */
    private readonly lenient = false,
  ) {
    if (typeof value !== "object" || value === null) throw new WireError(`${name} is missing`);
    this.#fields = value as Readonly<Record<string, unknown>>;
  }

  text(field: string): string {
    const value = this.#fields[field];
    if (typeof value !== "string") throw this.#wrong(field, "must be a string");
    return value;
  }

  bytes(field: string): Uint8Array {
    const value = this.#fields[field];
    if (!(value instanceof Uint8Array)) throw this.#wrong(field, "must be bytes");
    return value;
  }

  /** A name or an id, which is never empty. */
  filled(field: string): string {
    const value = this.text(field);
    if (value === "") throw this.#wrong(field, "must not be empty");
    return value;
  }

  flag(field: string): boolean {
    const value = this.#fields[field];
    if (typeof value !== "boolean") throw this.#wrong(field, "must be a boolean");
    return value;
  }

  /** Finite and not negative. */
  amount(field: string): number {
    const value = this.#fields[field];
    if (typeof value !== "number" || !Number.isFinite(value) || value < 0)
      throw this.#wrong(field, "must be a number that is not negative");
    return value;
  }

  integer(field: string): number {
    const value = this.#fields[field];
    if (typeof value !== "number" || !Number.isSafeInteger(value))
      throw this.#wrong(field, "must be a whole number");
    return value;
  }

  port(field: string): number {
    const value = this.integer(field);
    if (value < 1 || value > 65_535) throw this.#wrong(field, "must be a port");
    return value;
  }

  oneOf<T extends string>(field: string, known: readonly T[]): T {
    const value = this.text(field);
    const found = known.find((word) => word === value);
    if (found !== undefined) return found;
    if (this.lenient) return value as T;
    throw this.#wrong(field, `must be one of ${known.join(", ")}`);
  }

  /** undefined if the field is absent. */
  optional<T>(field: string, read: (field: string) => T): T | undefined {
    return this.has(field) ? read(field) : undefined;
  }

  has(field: string): boolean {
    const value = this.#fields[field];
    return value !== undefined && value !== null;
  }

  /** The whole message, where a definition says what is in it. */
  all<T>(read: (value: unknown, reading: { readonly lenient: boolean }) => T): T {
    try {
      return read(this.#fields, { lenient: this.lenient });
    } catch (error) {
      throw new WireError(`${this.name}: ${(error as Error).message}`, { cause: error });
    }
  }

  /** Reads a field with a function of the model, which uses the same shape. */
  as<T>(field: string, read: (value: unknown) => T): T {
    try {
      return read(this.#fields[field]);
    } catch (error) {
      if (this.lenient) return read(undefined);
      throw new WireError(`${this.name}: ${(error as Error).message}`, { cause: error });
    }
  }

  message(field: string, lenient = this.lenient): WireMessage {
    return new WireMessage(this.#fields[field], `${this.name}.${field}`, lenient);
  }

  messages(field: string): WireMessage[] {
    return this.#list(field).map(
      (one, index) => new WireMessage(one, `${this.name}.${field}[${index}]`, this.lenient),
    );
  }

  texts(field: string): string[] {
    return this.#list(field).map((one) => {
      if (typeof one !== "string") throw this.#wrong(field, "must be strings");
      return one;
    });
  }

  /** A list of `Pair`. */
  pairs(field: string): Record<string, string> {
    return Object.fromEntries(
      this.messages(field).map((pair) => [pair.text("key"), pair.text("value")] as const),
    );
  }

  #list(field: string): readonly unknown[] {
    const value = this.#fields[field];
    if (!Array.isArray(value)) throw this.#wrong(field, "must be a list");
    return value;
  }

  #wrong(field: string, rule: string): WireError {
    const value = this.#fields[field];
    const shown = typeof value === "string" ? `'${value.slice(0, 60)}'` : typeof value;
    return new WireError(`${this.name}.${field} ${rule}, not ${shown}`);
  }
}

export interface Pair {
  readonly key: string;
  readonly value: string;
}

export function toPairs(record: Readonly<Record<string, string>>): Pair[] {
  return Object.entries(record).map(([key, value]) => ({ key, value }));
}
