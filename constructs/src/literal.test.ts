import { App, TerraformStack, TerraformVariable, Testing } from "cdktf";
import { Cluster, Health, Host, literal } from "./index";
import type { ServiceProps } from "./index";

function serviceWith(
  propsOf: (unknown: string) => Omit<ServiceProps, "image">,
): Record<string, unknown> | undefined {
  const stack = new TerraformStack(new App(), "stack");
  const unknown = new TerraformVariable(stack, "late", {}).stringValue;
  const cluster = new Cluster(stack, "prod", { voters: 1 });
  cluster.addNode("a", Host.local());
  cluster.addService("web", { image: "nginx", ...propsOf(unknown) });
  const { resource } = JSON.parse(Testing.synth(stack)) as {
    resource: Record<string, Record<string, Record<string, unknown>>>;
  };
  return Object.values(resource["covey_service"] ?? {})[0];
}

describe("literal text", () => {
  // Terraform 1.11 turns each result back into the given text: `$${` becomes `${`, and other
  // characters stay as they are.
  it.each([
    ["echo ${NAME}", "echo $${NAME}"],
    ["-w %{http_code}", "-w %%{http_code}"],
    ["a$${b}", "a$$${b}"],
    ["100% $HOME $$ {}", "100% $HOME $$ {}"],
  ])("%j is %j for Terraform", (text, written) => {
    expect(literal(text)).toBe(written);
    expect(serviceWith(() => ({ env: { A: literal(text) } }))?.["env"]).toEqual({ A: written });
  });

  it("holds what is known only later, also within a shell's braces and after a sign", () => {
    const service = serviceWith((ip) => ({
      command: [literal(`\${HOST:-${ip}} %{x} $${ip}`), literal(`curl ${ip}`)],
    }));
    expect(service?.["command"]).toEqual([
      '${"$"}{HOST:-${var.late}} ${"%"}{x} ${"$"}${var.late}',
      "curl ${var.late}",
    ]);
  });
});

describe("a text that Terraform cannot read", () => {
  it.each([
    ["${NAME}", "${"],
    ["a ${NAME:-b} c", "${"],
    ["${#NAME}", "${"],
    ["${NAME%%.*}", "${"],
    ["curl -w %{http_code} x", "%{"],
    ["date +%{x}", "%{"],
  ])("is refused, naming the way out: %j", (text, sign) => {
    const why = `service 'web': command[2] contains '${sign}'`;
    expect(() => serviceWith(() => ({ command: ["sh", "-c", text] }))).toThrow(why);
    const health = Health.command(["sh", "-c", text]);
    expect(() => serviceWith(() => ({ health }))).toThrow('write literal("...")');
  });

  it("is not shown, for it may be a secret", () => {
    const secrets = { DB: "ab${cd}ef" };
    expect(() => serviceWith(() => ({ secrets }))).toThrow(/secrets\.DB contains '\$\{'(?!.*cd)/);
  });

  it.each([
    "${var.a}",
    "${data.a.b[0].c}",
    '${join(",", [for x in var.a : "${x}"])}',
    "%{ for x in var.a }${x}%{ endfor }",
    "%{~ if var.a ~}a%{~ else ~}b%{~ endif ~}",
    "${true}",
    "${provider::covey::f(1)}",
    "$${NAME} %%{x}",
    "${ length (var.a) }",
  ])("is none of these, which go to Terraform as they are: %j", (text) => {
    expect(serviceWith(() => ({ command: [text] }))?.["command"]).toEqual([text]);
  });
});

it("writes a CR without LF as an expression if an escape depends on it", () => {
  expect(literal("a$\r${b}\r\n")).toBe('a${"$\\r"}${"$"}{b}\r\n');
  expect(literal("a\rb")).toBe("a\rb");
});
