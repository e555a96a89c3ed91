// Unleash has no command for its migrations, but its start calls these two functions.
const { createConfig } = require("unleash-server/dist/lib/create-config");
const { migrateDb } = require("unleash-server/dist/migrator");

void migrateDb(createConfig({}));
