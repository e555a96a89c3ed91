#!/usr/bin/env node
/** The package `covey`: started as a program it is the command line, imported it is the constructs. */
const { existsSync } = require("node:fs");
const { join } = require("node:path");

// npm runs the `prepare` of a package from git, which builds it, only where it is allowed to.
if (!existsSync(join(__dirname, "constructs/dist/index.js")))
  throw new Error(
    `covey in ${__dirname} is not built. Where it was installed from git, npm did not run its scripts: allow them, or install the package file of a release (covey-VERSION.tgz). In its repository: npm ci && npm run build`,
  );

if (require.main === module) require("./agent/dist/command.js");
else module.exports = require("./constructs/dist/index.js");
