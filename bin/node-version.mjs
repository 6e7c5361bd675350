import { UserError } from "./errors.mjs";

const OLDEST_MAJOR = 26;

/**
 * Enforces `engines` of package.json. npm only warns about it.
 *
 * @param {string} version
 */
export function checkNode(version = process.versions.node) {
  if (Number.parseInt(version, 10) >= OLDEST_MAJOR) return;
  throw new UserError(
    `Node ${version} is not supported. Install Node ${OLDEST_MAJOR} or newer from https://nodejs.org and try again.`,
  );
}
