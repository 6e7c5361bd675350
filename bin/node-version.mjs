import { UserError } from "./errors.mjs";

/**
 * Enforces `engines` of package.json, which is the range of Vite's native bundler. npm only warns about it.
 *
 * @param {string} version
 */
export function checkNode(version = process.versions.node) {
  const [major = 0, minor = 0] = version.split(".").map(Number);
  if (major > 22 || (major === 22 && minor >= 12) || (major === 20 && minor >= 19)) return;
  throw new UserError(
    `Node ${version} is not supported. Install Node 22.12 or newer (20.19+ also works) from https://nodejs.org and try again.`,
  );
}
