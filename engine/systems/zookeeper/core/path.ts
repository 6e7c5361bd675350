/** Validation and parsing of znode paths (ZooKeeper's PathUtils). */

/** ZooKeeper's own nodes, which cannot be deleted. */
export const SYSTEM_PATHS: ReadonlySet<string> = new Set(["/", "/zookeeper", "/zookeeper/config", "/zookeeper/quota"]);

/** This node is readable by everyone and writable by no one. */
export const CONFIG_PATH = "/zookeeper/config";

/**
 * Whether a path is valid: absolute, with no trailing slash, no empty, `.` or `..` segment, and no character that the
 * Java client or a terminal cannot display.
 */
export function isValidPath(path: string): boolean {
  if (path === "/") return true;
  if (!path.startsWith("/") || path.endsWith("/")) return false;
  const parts = path.slice(1).split("/");
  return parts.every((part) => part !== "" && part !== "." && part !== "..") && !hasBadUnit(path);
}

function hasBadUnit(path: string): boolean {
  for (let i = 0; i < path.length; i += 1) {
    const unit = path.charCodeAt(i);
    if (unit <= 0x1f || (unit >= 0x7f && unit <= 0x9f)) return true;
    if ((unit >= 0xd800 && unit <= 0xf8ff) || unit >= 0xfff0) return true;
  }
  return false;
}

/** The path up to its last slash: empty for a child of the root, and null if the path is malformed. */
export function parentOf(path: string): string | null {
  const slash = path.lastIndexOf("/");
  return slash === -1 || path.includes("\0") ? null : path.slice(0, slash);
}

export function nameOf(path: string): string {
  return path.slice(path.lastIndexOf("/") + 1);
}

/** An empty path means the root. */
export function nodeKey(path: string): string {
  return path === "" ? "/" : path;
}

/** The path and its ancestors, deepest first: `/a/b`, `/a`, `/`. */
export function pathAndParents(path: string): readonly string[] {
  const paths = [path];
  if (!path.startsWith("/")) return paths;
  for (let at = path; at.length > 1;) {
    at = at.slice(0, at.lastIndexOf("/")) || "/";
    paths.push(at);
  }
  return paths;
}

/** The suffix of a sequential node, formatted like Java's `%010d`. */
export function sequenceSuffix(counter: number): string {
  return counter < 0 ? `-${String(-counter).padStart(9, "0")}` : String(counter).padStart(10, "0");
}
