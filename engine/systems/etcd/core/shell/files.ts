/**
 * The console's in-memory file system, used by `snapshot save` and redirections. A directory exists if it contains a
 * file or was created explicitly, in which case its name is stored with a trailing slash.
 */
import type { Bytes } from "../api/bytes.ts";

export class Files {
  readonly #files: Map<string, Bytes>;

  constructor(files: Iterable<readonly [string, Bytes]> = [["/tmp/", ""]]) {
    this.#files = new Map(files);
  }

  /** Go's error message if the file cannot be created; otherwise null. */
  cannotCreate(path: string): string | null {
    if (path === "" || (path.includes("/") && !this.hasFolder(path.slice(0, path.lastIndexOf("/")))))
      return `open ${path}: no such file or directory`;
    return this.hasFolder(path) ? `open ${path}: is a directory` : null;
  }

  hasFolder(path: string): boolean {
    return clean(path) === "" || this.#within(path).length > 0;
  }

  isEmptyFolder(path: string): boolean {
    return this.#within(path).join() === `${clean(path)}/`;
  }

  makeFolder(path: string): void {
    this.#files.set(`${clean(path)}/`, "");
  }

  #within(folder: string): readonly string[] {
    return [...this.#files.keys()].filter((name) => name.startsWith(`${clean(folder)}/`));
  }

  read(path: string): Bytes | null {
    return this.#files.get(clean(path)) ?? null;
  }

  write(path: string, content: Bytes): void {
    this.#files.set(clean(path), content);
  }

  names(): readonly string[] {
    return [...this.#files.keys()].filter((name) => !name.endsWith("/")).sort();
  }

  checkpoint(): readonly (readonly [string, Bytes])[] {
    return [...this.#files];
  }
}

/** Normalizes a path. The console's working directory is also its home directory. */
function clean(path: string): string {
  return path
    .replace(/^~(?=\/|$)/, ".")
    .split("/")
    .filter((part, at) => part !== "." && (part !== "" || at === 0))
    .join("/");
}
