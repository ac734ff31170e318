/** The subject for the SDK's in-memory backend. */

import { createInMemoryBackend } from "@engenho/sdk";
import { samplesFrom } from "../src/subject/samples-from.ts";
import { defineSubject, type Subject } from "../src/subject/subject.ts";

const subject: Subject = defineSubject({
  name: "in-memory",
  open: () => createInMemoryBackend(),
  // Every handle is a store of its own.
  reopen: () => createInMemoryBackend(),
  samples: samplesFrom(new URL("../../../examples/manifests", import.meta.url)),
});

export default subject;
