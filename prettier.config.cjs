const { parsers, printers } = require("prettier/plugins/markdown");

/**
 * Prettier pads every cell of a Markdown table to the width of its column, so one long cell makes
 * all lines long. With `proseWrap: "never"` it pads only tables that fit into `printWidth`, but it
 * also joins each paragraph into one line. This plugin applies that option to tables alone.
 */
const compactTables = {
  parsers,
  printers: {
    mdast: {
      ...printers.mdast,
      print(path, options, print) {
        const proseWrap = path.node.type === "table" ? "never" : options.proseWrap;
        return printers.mdast.print(path, { ...options, proseWrap }, print);
      },
    },
  },
};

module.exports = { printWidth: 100, plugins: [compactTables] };
