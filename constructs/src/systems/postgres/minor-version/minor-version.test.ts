import { isAbsolute } from "node:path";
import { TerraformVariable } from "cdktf";
import { synthesized } from "../../../../test/synthesized";
import { Image, type PostgresProps } from "../../../index";
import { defaultImages } from "../../default-images";

const declared = (props: PostgresProps) =>
  synthesized((cluster) => cluster.addPostgres("db", props).addDatabase("shop"));

describe("minorVersion", () => {
  it("is the least version of Covey's own image", () => {
    const { args, folder } = declared({ minorVersion: "18.7" })("image", "db-postgres");
    expect(args).toMatchObject({ BASE: defaultImages.postgres.image, MINOR_VERSION: "18.7" });
    expect(isAbsolute(folder as string)).toBe(false);
  });

  it("builds on the user's image, and for each PostgreSQL by itself", () => {
    const find = synthesized((cluster, stack) => {
      cluster.addPostgres("db", { minorVersion: "16.16", image: "own:1" });
      cluster.scope("staging").addPostgres("db", { minorVersion: "18.7" });
      const [branch = "", minorVersion = ""] = ["branch", "minor"].map(
        (name) => new TerraformVariable(stack, name, {}).stringValue,
      );
      cluster.scope(branch).addPostgres("db", { minorVersion });
    });
    expect(find("image", "db-postgres")["args"]).toEqual({ BASE: "own:1", MINOR_VERSION: "16.16" });
    expect(find("image", "staging-db-postgres")["args"]).toMatchObject({ MINOR_VERSION: "18.7" });
  });

  it.each<[string, PostgresProps]>([
    ['minorVersion is "18", must be a major and a minor', { minorVersion: "18" }],
    ["minorVersion is 15.2, must be", { minorVersion: 15.2 as unknown as string }],
    ["upgrade the packages in that Dockerfile", { minorVersion: "18.7", image: Image.build("pg") }],
  ])("refuses with: %s", (text, props) => {
    expect(() => declared(props)).toThrow(text);
  });
});
