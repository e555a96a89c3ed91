import { readFileSync } from "node:fs";
import { join } from "node:path";
import { everyOptionOf, releases } from "../../../test/stored/every-option";
import {
  jobSchema,
  secretPurpose,
  serviceSchema,
  toJobSpec,
  toServiceSpec,
} from "../../contract/index";
import { sameContainers, specVersion } from "../../frameworks/services/versions/version";
import { updatesForPort } from "../awaited-port";
import { readStored } from "../definition/read";
import type { DesiredState } from "../desired-state";
import { jobFields, type JobSpec } from "../job";
import type { ServiceSpec } from "../service";
import { writtenBy } from "./places";
import { readCopy, StoredState } from "./state";

interface Stored {
  /** Versions of the services, by name. Containers carry them in their labels. */
  readonly versions: Readonly<Record<string, string>>;
  readonly values: Readonly<Record<string, unknown>>;
  readonly copy: unknown;
}

function recordOf(release: string): Stored {
  const file = join(__dirname, `../../../test/stored/${release}.json`);
  return JSON.parse(readFileSync(file, "utf8")) as Stored;
}

function opened(values: Stored["values"]): DesiredState {
  const stored = new StoredState();
  for (const [place, value] of Object.entries(values)) stored.takeValue(place, value);
  return stored.state((values["term"] as { readonly term: number }).term);
}

/** Gives each secret the digest that was stored, which only the cluster's token could make. */
function digestsIn({ provision }: Pick<JobSpec, "provision">): (what: string) => string {
  const { secrets = [], registryAuth } = provision ?? {};
  const digests = new Map([
    ...secrets.map(({ name, digest }) => [secretPurpose.secret(name), digest] as const),
    [secretPurpose.registryPassword, registryAuth?.password.digest ?? ""] as const,
  ]);
  return (what) => digests.get(what) ?? "";
}

/** The next apply gives these parts today's defaults, unless the program has set them. */
function withoutNewDefaults(spec: ServiceSpec, input: object): unknown {
  const { health, readiness, killGraceMs } = spec;
  return {
    ...spec,
    health: health && { ...health, replaceAfterMs: undefined },
    readiness: readiness?.passive ? undefined : readiness,
    killGraceMs: "killGraceMs" in input ? killGraceMs : undefined,
  };
}

describe.each(releases)("what agents of %s have stored, with every option used", (release) => {
  const { services, jobs } = everyOptionOf(release);
  const more = jobs.length > 0 ? ["items"] : [];
  const { versions, values, copy } = recordOf(release);
  const state = opened(values);

  it("is read whole, from the store and from a copy", () => {
    expect(state.unread).toBeUndefined();
    const { term, ...fields } = state;
    expect(term).toBeGreaterThan(0);
    expect(Object.keys(fields).sort()).toEqual(
      [
        ...more,
        ...["electorate", "frameworks", "gone", "keyRing", "kills", "maintenance", "nodes"],
        ...["principals", "reserved", "roles", "services", "wantedVoters"],
      ].sort(),
    );
    expect(JSON.parse(JSON.stringify(readCopy(copy)))).toEqual(copy);
  });

  it("is written again as it was", () => {
    const again = Object.values(state.services).map((spec) =>
      writtenBy({ kind: "put-service", spec }),
    );
    for (const { place, value } of again)
      expect(JSON.parse(JSON.stringify(value))).toEqual(values[place]);
    expect(again).toHaveLength(services.length);
  });

  it.each(services)(
    "leaves the containers of $name alone, and the next apply adds only defaults",
    (input) => {
      const stored = state.services[input.name]!;
      expect(specVersion(stored)).toBe(versions[input.name]);
      const put = toServiceSpec(serviceSchema.parse(input), digestsIn(stored));
      // A rolling update tries out the default check of the port, where it costs no request.
      const gainsCheck = put.readiness?.passive === true && updatesForPort(put);
      expect(sameContainers(put, stored)).toBe(!gainsCheck);
      expect(withoutNewDefaults(put, input)).toEqual(withoutNewDefaults(stored, input));
    },
  );
});

it.each(
  releases.flatMap((release) => everyOptionOf(release).jobs.map((input) => ({ release, input }))),
)(
  "job $input.name of $release is read whole, and the next apply changes only a default grace",
  ({ release, input }) => {
    const value = recordOf(release).values[`items/jobs%2F${input.name}`];
    const stored = readStored(jobFields, value);
    expect(stored).toEqual(value);
    const put = toJobSpec(jobSchema.parse(input), digestsIn(stored));
    expect({ ...put, sinceMs: stored.sinceMs }).toEqual({
      ...stored,
      killGraceMs: input.killGraceMs ?? 30_000,
    });
  },
);
