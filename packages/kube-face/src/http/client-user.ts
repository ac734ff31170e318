import type { JsonObject } from "../values/json.ts";

/** The user that every client is taken for. */
export const clientUser: JsonObject = { username: "engenho", groups: ["system:masters"] };
