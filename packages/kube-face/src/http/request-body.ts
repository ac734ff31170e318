/** Parses request bodies: JSON, YAML, protobuf and patches. */

import { readYaml, writeJson } from "@engenho/sdk";
import { checkIntegerNotation } from "../schema/integer-notation.ts";
import { readProtobuf } from "../schema/read-protobuf.ts";
import { isObject, type Json, type JsonObject, parseJson } from "../values/json.ts";
import { checkValue, tooDeep } from "../values/limits.ts";
import { ApiError, badRequest } from "./api-error.ts";
import type { ApiRequest } from "./exchange.ts";

type Parser = (bytes: Uint8Array) => Json;

export const jsonPatchType = "application/json-patch+json";
export const mergePatchType = "application/merge-patch+json";
export const strategicPatchType = "application/strategic-merge-patch+json";
export const applyPatchType = "application/apply-patch+yaml";

const objectParsers = new Map<string, Parser>([
  ["application/json", fromJson],
  ["application/yaml", fromYaml],
  ["application/vnd.kubernetes.protobuf", readProtobuf],
]);
const patchParsers = new Map<string, Parser>([
  [jsonPatchType, fromJson],
  [mergePatchType, fromJson],
  [strategicPatchType, fromJson],
  [applyPatchType, fromYaml],
]);

/** The media type of the body, without parameters. */
export function contentType(request: ApiRequest): string {
  const [type = ""] = (request.header("content-type") ?? "application/json").split(";", 1);
  return type.trim().toLowerCase();
}

export function unsupportedMediaType(accepted: Iterable<string>): ApiError {
  const message = `the body of the request was in an unknown format - accepted media types include: ${[...accepted].join(", ")}`;
  return new ApiError(415, "UnsupportedMediaType", message);
}

/**
 * An empty body is read as `{}`.
 *
 * @param type The built-in type of the body, if it has one.
 * @throws ApiError
 */
export async function readBody(request: ApiRequest, type?: string): Promise<Json> {
  const bytes = await request.bytes();
  if (bytes.length === 0) return {};
  const parsers = request.method === "PATCH" ? patchParsers : objectParsers;
  const parse = parsers.get(contentType(request));
  if (parse === undefined) throw unsupportedMediaType(parsers.keys());
  try {
    const body = parse(bytes);
    checkValue(body);
    if (type !== undefined && contentType(request) === "application/json")
      checkIntegerNotation(decoder.decode(bytes), body, type);
    return body;
  } catch (error) {
    // The message of a SyntaxError quotes the body, which may be a Secret.
    const problem = error instanceof SyntaxError ? "invalid JSON" : (error as Error).message;
    throw badRequest(`cannot parse the request body: ${problem}`);
  }
}

/** @throws ApiError */
export function asObject(body: Json | undefined): JsonObject {
  if (isObject(body)) return body;
  throw badRequest("the request body must be an object");
}

const decoder = new TextDecoder("utf-8", { fatal: true });

function fromJson(bytes: Uint8Array): Json {
  try {
    return parseJson(decoder.decode(bytes));
  } catch (error) {
    // The parser that keeps long numbers exact is recursive, and overflows the stack.
    throw error instanceof RangeError ? tooDeep() : error;
  }
}

/** Most clients send JSON, which is valid YAML and much faster to parse. */
function fromYaml(bytes: Uint8Array): Json {
  if (bytes[0] === "{".codePointAt(0)) {
    try {
      return fromJson(bytes);
    } catch (error) {
      if (!(error instanceof SyntaxError)) throw error;
    }
  }
  return fromJson(writeJson(readYaml(bytes)));
}
