import { conformance } from "@engenho/conformance/vitest";
import { serverForTests, startValkey, valkey } from "@engenho/testbed";
import { afterAll, describe } from "vitest";
import subject from "../conformance.ts";

const server = await serverForTests(valkey);

const running = server && (await startValkey(server));
afterAll(() => running?.close());
process.env["REDIS_STORE"] = `redis://127.0.0.1:${running?.port}/test`;

describe.skipIf(running === undefined)("on a real server", () => {
  // Quick mode. Without the option, the suite also tests large stores.
  conformance(subject, { thoroughSeconds: 1 });
});
