/** Types for the one function that we use from this untyped package. */
declare module "fs-native-extensions" {
  /** Takes an exclusive lock (OFD lock or flock) on an open file. Returns false if it is already locked. */
  export function tryLock(descriptor: number): boolean;
}
