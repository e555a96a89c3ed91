/** The reference of the constructs, as Markdown pages. */
import { relative } from "node:path";
import { type Export, type Member, PublicApi } from "./public-api";
import { table } from "./markdown-table";

/** An export goes to the first page that matches its file, and otherwise to `rest`. */
const topics = [
  {
    page: "cluster.md",
    title: "cluster and nodes",
    files: /^(cluster|existing-cluster|scope\.ts|node|notify|host|ssh|role|framework)\b/,
  },
  { page: "clouds.md", title: "servers in a cloud", files: /^clouds/ },
  { page: "volumes.md", title: "volumes", files: /^volume/ },
  { page: "load-balancer.md", title: "load balancers", files: /^(load-balancer|listener|dns\.)/ },
  { page: "systems.md", title: "data systems", files: /^(system|member)/ },
];
const rest = { page: "services.md", title: "services, jobs and values" };

/** Types that the manual explains. */
const explained = { Late: "../../start/constructs.md#values-that-are-known-later" };

/** The pages by their path below `docs/`. `sources` is the folder with the constructs' `index.ts`. */
export function constructsPages(sources: string): ReadonlyMap<string, string> {
  const all = new PublicApi(sources, Object.keys(explained)).exports();
  const topicFor = ({ file }: Export) =>
    topics.find(({ files }) => files.test(relative(sources, file))) ?? rest;
  const links = new Map([
    ...Object.entries(explained),
    ...all.map((one) => [one.name, `${topicFor(one).page}#${one.name.toLowerCase()}`] as const),
  ]);
  const pages = [...topics, rest].map((topic) => ({
    ...topic,
    exports: all
      .filter((one) => topicFor(one) === topic)
      .sort((a, b) => a.name.localeCompare(b.name, "en")),
  }));
  const names = (exports: readonly Export[]) =>
    linked(exports.map(({ name }) => name).join(", "), links);
  const contents = pages.map(
    ({ page, title, exports }) => `- **[${title}](${page})**: ${names(exports)}`,
  );
  return new Map([
    [
      "reference/constructs/README.md",
      document("Reference of the constructs", [introduction, contents.join("\n")]),
    ],
    ...pages.map(({ page, title, exports }): [string, string] => [
      `reference/constructs/${page}`,
      document(`Reference: ${title}`, [
        `${names(exports)}. [All pages](README.md).`,
        ...exports.flatMap((one) => section(one, links)),
      ]),
    ]),
  ]);
}

const introduction = `What the package \`covey\` exports. [Constructs](../../start/constructs.md) shows how the parts fit together.

Props are read-only. Sizes and times may be [texts](../../start/constructs.md#sizes-and-times) such as \`"512MiB"\` and \`"30s"\`. A construct's \`resource\` is its Terraform resource, whose [attributes](../../resources) also list the limits of each value.`;

type Links = ReadonlyMap<string, string>;

function document(title: string, blocks: readonly string[]): string {
  const notice = "<!-- Generated from the constructs' types by `npm run generate`. -->";
  return [notice, `# ${title}`, ...blocks.filter((block) => block !== "")].join("\n\n");
}

function section(
  { name, text, bases, props, members, definition }: Export,
  links: Links,
): string[] {
  const isPlain = ({ signature, text }: Member) => text === "" && !/^[\w. ]+\(/.test(signature);
  const plain = members
    .filter(isPlain)
    .map(({ signature }) => `\`${signature.replace(/:.*/, "")}\``);
  return [
    `## ${name}`,
    text,
    definition === undefined ? "" : linked(definition, links),
    bases.length === 0 ? "" : `Also has the props of ${linked(bases.join(" and "), links)}.`,
    table(
      ["prop", "type", "default", "description"],
      props.map((prop) => [
        `\`${prop.name}\``,
        linked(prop.type, links),
        prop.optional ? prop.default : "**required**",
        prop.text,
      ]),
    ),
    table(
      ["member", "description"],
      members
        .filter((member) => !isPlain(member))
        .map((member) => {
          const start = member.signature.search(/[(:]/);
          const [called, types] = [member.signature.slice(0, start), member.signature.slice(start)];
          return [`\`${called}\`${linked(types, links)}`, member.text];
        }),
    ),
    plain.length === 0 ? "" : `Other properties: ${plain.join(", ")}.`,
  ];
}

/** A type as Markdown, in which each known name is a link. */
function linked(type: string, links: Links): string {
  return type.replace(/[<`*_$]/g, "\\$&").replace(/\b[A-Za-z][A-Za-z0-9]*\b(?![?:])/g, (word) => {
    const target = links.get(word);
    return target === undefined ? word : `[${word}](${target})`;
  });
}
