import { ProjectFolder } from "../../../test/benches/project-folder";

const server = "root@10.0.0.1";

async function init(dockerfile: string, ...words: string[]) {
  const folder = new ProjectFolder();
  folder.put("Dockerfile", dockerfile);
  const { out } = await folder.init(...words);
  return { out, program: folder.text("main.ts") };
}

it("writes the cluster's backup, and names the variable of each secret", async () => {
  const { out, program } = await init("FROM a", "--backup", "s3:example.org/shop", server);
  expect(program).toMatch(/^ {2}backup: \{\n {4}repository: "s3:example.org\/shop",/m);
  for (const name of ["backup_password", "aws_access_key_id", "aws_secret_access_key"]) {
    expect(program).toContain(`secretVariable(stack, "${name}")`);
    expect(out).toContain(`TF_VAR_${name}`);
  }
});

it("writes those lines as comments only if the program keeps data on servers", async () => {
  const withData = "FROM a\nVOLUME /data";
  expect((await init(withData, server)).program).toContain("// backup: {");
  expect((await init(withData)).program).not.toContain("// backup");
  expect((await init("FROM a", server)).program).not.toContain("backup");
});
