/** A process that boots a systemd, prints its location, and waits to be killed. */

import { startSystemd } from "@engenho/testbed";

const { pid } = await startSystemd();
console.log(JSON.stringify({ pid }));
setInterval(() => {}, 60_000);
