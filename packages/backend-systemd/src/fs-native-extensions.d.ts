/** Types for the one function that is used from this untyped package. */
declare module "fs-native-extensions" {
  /** Takes an exclusive lock on the open file (OFD lock or flock); returns false if the file is already locked. */
  export function tryLock(descriptor: number): boolean;
}
