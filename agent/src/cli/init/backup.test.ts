import { programOf } from "./program";

const server = { host: "10.0.0.1", address: "10.0.0.1", isConfirmed: true };
const wish = { name: "shop", engine: "cdktf", machines: [server], taken: [] };

it("writes the cluster's backup, with a variable for each secret", () => {
  const text = programOf({ ...wish, backup: "s3:example.org/shop" });
  expect(text).toMatch(/^ {2}backup: \{\n {4}repository: "s3:example.org\/shop",/m);
  expect(text.match(/(?<=secretVariable\(stack, ")\w+/g)).toEqual([
    "backup_password",
    "aws_access_key_id",
    "aws_secret_access_key",
  ]);
});

it("writes those lines as comments only if the program keeps data on servers", () => {
  expect(programOf({ ...wish, isCompose: true })).toContain("// backup: {");
  expect(programOf({ ...wish, isCompose: true, machines: [] })).not.toContain("backup");
  expect(programOf(wish)).not.toContain("backup");
});
