import { join } from "node:path";
import type { Schema } from "../../provider/src/plugin";
import { exampleSection, importSection, renderPage } from "./page";
import { schemaSection } from "./schema-section";

/** The part of a provider's definition that its users see. Covey's has only resources. */
export interface DocumentedProvider {
  readonly name: string;
  readonly schema: Schema;
  readonly resources: readonly { readonly definition: DocumentedResource }[];
}

interface DocumentedResource {
  /** "covey_node". */
  readonly type: string;
  readonly schema: Schema;
}

/**
 * All pages by their path below `docs/`, in unformatted Markdown. The Terraform registry prescribes
 * these paths, and those below `examples`.
 */
export function registryPages(
  provider: DocumentedProvider,
  examples: string,
): ReadonlyMap<string, string> {
  const { name, resources } = provider;
  const pages = resources.map(({ definition }) => resourcePage(name, definition, examples));
  return new Map([indexPage(provider, examples), ...pages]);
}

type Page = readonly [path: string, text: string];

function indexPage({ name, schema }: DocumentedProvider, examples: string): Page {
  const text = renderPage({
    title: `Provider: ${name}`,
    heading: `${name} Provider`,
    description: schema.description ?? "",
    deprecation: schema.deprecation,
    sections: [...exampleSection(join(examples, "provider/provider.tf")), schemaSection(schema)],
  });
  return ["index.md", text];
}

function resourcePage(
  provider: string,
  { type, schema }: DocumentedResource,
  examples: string,
): Page {
  const folder = join(examples, "resources", type);
  const text = renderPage({
    title: `${type} Resource - terraform-provider-${provider}`,
    heading: `${type} (Resource)`,
    description: schema.description ?? "",
    deprecation: schema.deprecation,
    sections: [
      ...exampleSection(join(folder, "resource.tf")),
      schemaSection(schema),
      ...importSection(folder),
    ],
  });
  return [`resources/${type.replace(`${provider}_`, "")}.md`, text];
}
