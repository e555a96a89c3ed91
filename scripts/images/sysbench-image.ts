import { ensureSystemImage, slimDebian } from "./system-image";

/** The client of the bench `mariadb`. */
export function ensureSysbenchImage(say: (line: string) => void): Promise<string> {
  const image = { name: "covey-sysbench:1", describedIn: [__filename], base: slimDebian };
  return ensureSystemImage(
    { ...image, users: [], debianPackages: ["sysbench"], instructions: [] },
    say,
  );
}
