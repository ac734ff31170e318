/** The address `s3://bucket/prefix`. Credentials and the region are found as by the AWS CLI. */

import { type BackendPlugin, invalidAddress, parameter, parseAddress } from "@engenho/sdk";
import {
  createObjectStoreBackend,
  type ObjectStore,
  objectStoreTesting,
} from "@engenho/sdk/object-store";
import { openBucket } from "./bucket.ts";

interface Place {
  readonly bucket: string;
  readonly prefix: string;
  /** The server, unless it is AWS. */
  readonly url: URL | undefined;
  readonly region: string | undefined;
  readonly pollMs: number | undefined;
  readonly purge: boolean | undefined;
}

export const plugin: BackendPlugin = {
  version: 1,
  help: [
    ["s3://bucket/prefix", "a store in an S3 bucket; parameters: endpoint, region, poll, purge"],
  ],
  parse(address, { environment }) {
    const place = placeOf(address, environment);
    const { bucket, prefix, url, pollMs, purge } = place;
    return {
      key: `s3://${bucket}/${prefix} at ${url?.origin ?? "AWS"}`,
      endpoint:
        url?.protocol === "http:"
          ? { host: url.hostname.replaceAll(/[[\]]/g, ""), port: Number(url.port || 80) }
          : undefined,
      open({ create, readOnly, defaultNamespace, endpoint }) {
        const relay =
          endpoint && new URL(url?.pathname ?? "/", `http://${endpoint.host}:${endpoint.port}`);
        const objects = objectsAt({ ...place, url: relay ?? url });
        const options = { name: "s3", create, readOnly, defaultNamespace, pollMs, purge };
        return createObjectStoreBackend(objects, options);
      },
    };
  },
  testing: {
    ...objectStoreTesting((address) => objectsAt(placeOf(address, process.env))),
    // Inside the store's prefix, to which the user's rights may be limited.
    scratch: (address, name) => address.replace(/\/?(?=\?|$)/, `/scratch-${name}`),
  },
};

function placeOf(address: string, environment: NodeJS.ProcessEnv): Place {
  const { target, parameters } = parseAddress(address, {
    endpoint: parameter.text,
    region: parameter.text,
    poll: parameter.duration,
    purge: parameter.boolean,
  });
  const [, bucket, prefix] = /^\/\/([\w.-]+)\/([^/]+(?:\/[^/]+)*)\/?$/.exec(target) ?? [];
  if (bucket === undefined || prefix === undefined || /(^|\/)\.\.?(\/|$)/.test(prefix))
    throw invalidAddress("write s3://bucket/prefix");
  if (bucket.endsWith("--x-s3"))
    throw invalidAddress(
      "a directory bucket does not list keys in order: use a general purpose bucket",
    );
  const endpoint =
    parameters.endpoint ?? (environment["AWS_ENDPOINT_URL_S3"] || environment["AWS_ENDPOINT_URL"]);
  if (endpoint && !(/^https?:\/\//.test(endpoint) && URL.canParse(endpoint)))
    throw invalidAddress("the endpoint must be a URL, such as http://127.0.0.1:9000");
  const url = endpoint ? new URL(endpoint) : undefined;
  // Other servers seldom have regions, but the client needs one.
  const region = parameters.region ?? (url && (environment["AWS_REGION"] || "us-east-1"));
  return { bucket, prefix, url, region, pollMs: parameters.poll, purge: parameters.purge };
}

function objectsAt({ bucket, prefix, url, region }: Place): ObjectStore {
  const server = url && { endpoint: url.href, forcePathStyle: true };
  // The SDK repeats failed requests itself.
  const config = { ...server, ...(region !== undefined && { region }), maxAttempts: 1 };
  return openBucket(config, bucket, `${prefix}/`);
}
