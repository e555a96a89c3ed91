/**
 * ESLint's settings for `second-ways.cjs`. Each entry becomes a rule of its own, because settings of
 * `no-restricted-syntax` for overlapping files would replace each other.
 */
const entries = Object.entries(require("./second-ways.cjs"));

const forbid = {
  meta: { schema: false },
  create(context) {
    const [message, ...selectors] = context.options;
    const report = (node) => context.report({ node, message });
    return Object.fromEntries(selectors.map((selector) => [selector, report]));
  },
};

const plugin = { rules: Object.fromEntries(entries.map(([name]) => [name, forbid])) };

module.exports = entries.map(([name, { files, ignores = [], message, selectors }]) => ({
  name,
  files,
  ignores,
  plugins: { "one-way": plugin },
  // As options, so that ESLint's cache notices a changed selector.
  rules: { [`one-way/${name}`]: ["error", message, ...selectors] },
}));
