/** Prints the names of the ConfigMaps at an address, whose plugin is in `ENGENHO_BACKENDS`. */

import { openStore } from "@engenho/cli";

const store = await openStore(process.argv[2] ?? "");
const { items } = await store.list("ConfigMap", "default", "json");
for (const { ref } of items) console.log(ref.name);
await store.close();
