import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import {
  attributes,
  blocks,
  exactlyOneOf,
  oneOf,
  requiresReplace,
  types,
} from "../../provider/src/plugin";
import { firstSentence } from "./page";
import { registryPages } from "./pages";
import type { DocumentedProvider } from "./pages";

const { string, number, list, listNested, single } = attributes;

const schema = {
  description: "A thing of `v1.2` kind. And more.",
  validators: [exactlyOneOf("name", "names")],
  attributes: {
    name: string({ required: true, description: "its name", planModifiers: [requiresReplace()] }),
    kind: string({ optional: true, default: "a", validators: [oneOf("a", "b")] }),
    password: string({ optional: true, sensitive: true, writeOnly: true }),
    old: string({ optional: true, deprecation: "Use name" }),
    parts: listNested(
      {
        size: number({ required: true }),
        inner: single({ x: string({ computed: true }) }, { computed: true }),
      },
      { optional: true },
    ),
    tags: list(types.object({ key: types.string }), { computed: true }),
  },
};

const provider: DocumentedProvider = {
  name: "toy",
  schema: { attributes: {} },
  resources: [{ definition: { type: "toy_thing", schema } }],
};

describe("pages for the Terraform registry", () => {
  const examples = mkdtempSync(join(tmpdir(), "covey-docs-"));
  const thing = join(examples, "resources/toy_thing");
  mkdirSync(thing, { recursive: true });
  writeFileSync(join(thing, "resource.tf"), 'resource "toy_thing" "this" {}\n');
  writeFileSync(join(thing, "import.sh"), "terraform import toy_thing.this ID\n");
  const pages = registryPages(provider, examples);
  const page = pages.get("resources/thing.md") ?? "";

  afterAll(() => {
    rmSync(examples, { recursive: true, force: true });
  });

  it("lie where the registry looks for them", () => {
    expect([...pages.keys()]).toEqual(["index.md", "resources/thing.md"]);
  });

  it("begin with frontmatter and the description", () => {
    expect(page).toContain(`page_title: "toy_thing Resource - terraform-provider-toy"
subcategory: ""
description: "A thing of v1.2 kind."
---

# toy_thing (Resource)

A thing of \`v1.2\` kind. And more.`);
  });

  it("have example and import from the examples, and neither where there is none", () => {
    expect(page).toContain('## Example Usage\n\n```terraform\nresource "toy_thing" "this" {}\n```');
    expect(page).toContain("```shell\nterraform import toy_thing.this ID\n```");
    const without = registryPages(provider, join(examples, "none"));
    expect(without.get("resources/thing.md")).not.toMatch(/## (Example|Import)/u);
  });

  it("say of each attribute what it is, its default, its rules and what a change does", () => {
    expect(page).toContain(`## Schema

Rule: exactly one of name, names.

### Required

- \`name\` (String) Its name. A change replaces the resource.

### Optional

- \`kind\` (String) Default: \`"a"\`. Rule: one of "a", "b".
- \`old\` (String, Deprecated) **Deprecated:** Use name.
- \`parts\` (Attributes List) (see [below for nested schema](#nestedatt--parts))
- \`password\` (String, Sensitive, [Write-only](#write-only))

### Read-Only

- \`tags\` (List of Object (key: String))`);
  });

  it("describe nested attributes below, at every depth", () => {
    expect(page).toContain(`<a id="nestedatt--parts"></a>

### Nested Schema for \`parts\`

Required:

- \`size\` (Number)

Read-Only:

- \`inner\` (Attributes) (see [below for nested schema](#nestedatt--parts--inner))

<a id="nestedatt--parts--inner"></a>

### Nested Schema for \`parts.inner\`

Read-Only:

- \`x\` (String)`);
    expect(page).toContain('<a id="write-only"></a>');
  });

  it("tell nested blocks from attributes, and how many there may be", () => {
    const { list, map, set, single } = blocks;
    const port = { port: attributes.number({ required: true }) };
    const ofBlocks = {
      attributes: {
        owner: single(port, { required: true }),
        rule: list(port, { minItems: 1, maxItems: 3 }),
        peer: set(port, { maxItems: 2 }),
        zone: map(port),
        note: single(port, {}),
      },
    };
    const resources = [{ definition: { type: "toy_thing", schema: ofBlocks } }];
    const text = registryPages({ ...provider, resources }, examples).get("resources/thing.md");
    const below = (name: string): string => `(see [below for nested schema](#nestedatt--${name}))`;
    expect(text).toContain(`### Required

- \`owner\` (Block) ${below("owner")}
- \`rule\` (Block List, Min: 1, Max: 3) ${below("rule")}

### Optional

- \`note\` (Block) ${below("note")}
- \`peer\` (Block Set, Max: 2) ${below("peer")}
- \`zone\` (Block Map) ${below("zone")}
`);
    expect(text).not.toContain("### Read-Only");
  });

  it("are never longer than what the registry shows", () => {
    const long = { ...schema, description: "x".repeat(500_000) };
    const resources = [{ definition: { type: "toy_thing", schema: long } }];
    expect(() => registryPages({ ...provider, resources }, examples)).toThrow(/500000 bytes/u);
  });

  it("take the first sentence as summary", () => {
    expect(firstSentence("Runs `a.b`\nfor *you*. Then more.")).toBe("Runs a.b for you.");
    expect(firstSentence("No stop")).toBe("No stop");
  });
});
