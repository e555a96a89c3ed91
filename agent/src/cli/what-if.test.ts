import type { Effect } from "../contract/what-if";
import { showWhatIf } from "./what-if";

const uploads = { kind: "volume", name: "uploads" } as const;
const down = { outcome: "down", recovery: "covey forget n2" } as const;
const effects: Effect[] = [
  { kind: "cluster", name: "master", outcome: "pauses", reason: "an election" },
  { ...uploads, ...down, reason: "it waits", loss: { kind: "since-standby", ageMs: 60_000 } },
  { kind: "service", name: "files", ...down, reason: "it needs it", cause: uploads },
  {
    ...{ kind: "service", name: "worker", outcome: "does-not-fit" },
    ...{ reason: "300 MiB short", mend: "add a node", breaksPromise: true },
  },
];

it("shows the worst first, and each advice once", () => {
  const things = [...effects, { kind: "job", name: "report" } as const];
  const scenarios = [
    { nodes: ["n2"], effects },
    { nodes: ["n3", "n4"], effects: [] },
  ];
  expect(showWhatIf({ things, away: ["n1"], scenarios })).toBe(`unavailable already: n1

If n2 dies, the cluster does NOT survive.
OF              OUTCOME                  LOSES                                  WHY
volume uploads  down until someone acts  writes since the standby copy (1 min)  it waits
service files   down until someone acts  nothing                                it needs it
service worker  does not fit             nothing                                300 MiB short
master          pauses                   nothing                                an election
All else stays up untouched.
After the death: covey forget n2
To mend service 'worker': add a node

If n3 and n4 die, the cluster survives.
Everything stays up untouched.
`);
});

it("says so if the cluster survives only with a person's help", () => {
  const scenarios = [{ nodes: ["n2"], effects: effects.slice(0, 3) }];
  expect(showWhatIf({ things: [], away: [], scenarios })).toMatch(
    /^If n2 dies, the cluster survives once you have run the command below\./,
  );
});
