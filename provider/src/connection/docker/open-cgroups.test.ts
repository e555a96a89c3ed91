import { spawnSync } from "node:child_process";
import scripts from "./generated.json";

/** Runs the script with a kernel that refuses `refusals` times. Returns a line for each action. */
function handOn(refusals: number): readonly string[] {
  const script = `${scripts["open-cgroups"]}
say() { echo "says: $1"; }
mkdir() { :; }
sleep() { :; }
refusals=$1
done=$(mktemp)
move_aside() { echo "moved"; }
enable_controllers() {
  echo tried >> "$done"
  [ "$(wc -l < "$done")" -gt "$refusals" ] || { echo "busy" >&2; return 4; }
}
hand_on_controllers
rm -f "$done"`;
  const { stdout } = spawnSync("sh", ["-c", script, "sh", String(refusals)], { encoding: "utf8" });
  return stdout.trim().split("\n");
}

describe("the controllers of a container's cgroup (v2)", () => {
  it("are handed on at once where nobody else is in the group", () => {
    expect(handOn(0)).toEqual(["moved"]);
  });

  it("are handed on when the programs that came into the group meanwhile have been moved, too", () => {
    expect(handOn(3)).toEqual(["moved", "moved", "moved", "moved"]);
  });

  it("are given up with the reason after a hundred refusals: the engine starts all the same", () => {
    const said = handOn(1000);
    expect(said).toHaveLength(101);
    expect(said.at(-1)).toBe("says: tasks cannot have limits: busy");
  });
});
