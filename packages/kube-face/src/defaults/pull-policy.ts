/** The default pull policy of an image. */

const host = String.raw`(?:[a-zA-Z0-9.-]+|\[[a-fA-F0-9:]+\])(?::\d+)?`;
const component = "[a-z0-9]+(?:(?:[._]|__|-+)[a-z0-9]+)*";
const digest = "@sha(?:256:[a-f0-9]{64}|384:[a-f0-9]{96}|512:[a-f0-9]{128})";
const latest = new RegExp(
  `^(?:${host}/)?${component}(?:/${component})*(?::latest(?:${digest})?)?$`,
);

/** A name has at most 255 characters, and its tag and digest follow. */
const maxLength = 400;

/** `Always` for a valid reference whose tag is `latest`, explicitly or by default. */
export function pullPolicyOf(image = ""): string {
  return image.length <= maxLength && latest.test(image) ? "Always" : "IfNotPresent";
}

/**
 * The policy of a container that is stored without one. It must stay as earlier releases showed it,
 * so it differs from {@link pullPolicyOf} for an invalid reference and for `latest` with a digest.
 */
export function shownPullPolicyOf(image: string | undefined): string {
  if (image === undefined || image.includes("@")) return "IfNotPresent";
  const tag = image.slice(image.lastIndexOf("/") + 1).split(":")[1];
  return tag === undefined || tag === "latest" ? "Always" : "IfNotPresent";
}
