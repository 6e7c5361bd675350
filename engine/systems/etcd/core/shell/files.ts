/**
 * The console's in-memory file system, used by `snapshot save` and redirections. A directory exists if it contains a
 * file or was created explicitly, in which case its name is stored with a trailing slash.
 */
import type { Bytes } from "../api/bytes.ts";
import { CURRENT_RULES, type EngineRules } from "./engine-rules.ts";

export const HOME = "/home/user";

export class Files {
  /** The console's working directory is also its home directory. This matches the names for it. */
  readonly #home: RegExp;
  readonly #files: Map<string, Bytes>;

  constructor(rules: EngineRules = CURRENT_RULES, files: Iterable<readonly [string, Bytes]> = [["/tmp/", ""]]) {
    this.#home = new RegExp(`^(?:~${rules.expandsLikeBash ? `|${HOME}` : ""})(?=/|$)`);
    this.#files = new Map(files);
  }

  /** Go's error message if the file cannot be created; otherwise null. */
  cannotCreate(path: string): string | null {
    if (path === "" || (path.includes("/") && !this.hasFolder(path.slice(0, path.lastIndexOf("/")))))
      return `open ${path}: no such file or directory`;
    return this.hasFolder(path) ? `open ${path}: is a directory` : null;
  }

  hasFolder(path: string): boolean {
    return this.#clean(path) === "" || this.#within(path).length > 0;
  }

  isEmptyFolder(path: string): boolean {
    return this.#within(path).join() === `${this.#clean(path)}/`;
  }

  makeFolder(path: string): void {
    this.#files.set(`${this.#clean(path)}/`, "");
  }

  #within(folder: string): readonly string[] {
    return [...this.#files.keys()].filter((name) => name.startsWith(`${this.#clean(folder)}/`));
  }

  read(path: string): Bytes | null {
    return this.#files.get(this.#clean(path)) ?? null;
  }

  write(path: string, content: Bytes): void {
    this.#files.set(this.#clean(path), content);
  }

  names(): readonly string[] {
    return [...this.#files.keys()].filter((name) => !name.endsWith("/")).sort();
  }

  checkpoint(): readonly (readonly [string, Bytes])[] {
    return [...this.#files];
  }

  #clean(path: string): string {
    return path
      .replace(this.#home, ".")
      .split("/")
      .filter((part, at) => part !== "." && (part !== "" || at === 0))
      .join("/");
  }
}
