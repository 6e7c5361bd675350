/**
 * The console's in-memory file system, used by `snapshot save` and redirections. A directory exists if it contains a
 * file or was created explicitly, in which case its name is stored with a trailing slash.
 */
import type { Bytes } from "../api/bytes.ts";
import { CURRENT_RULES, type EngineRules } from "./engine-rules.ts";

export const HOME = "/home/user";

/** The names in a folder. A file's entry is empty, and a folder that was created explicitly contains the name "". */
type Entries = Map<string, Entries>;

export class Files {
  /** The console's working directory is also its home directory. This matches the names for it. */
  readonly #home: RegExp;
  readonly #files = new Map<string, Bytes>();
  /** Every redirection asks whether its target is a folder, and a search of all paths would make a script quadratic. */
  readonly #tree: Entries = new Map();

  constructor(rules: EngineRules = CURRENT_RULES, files: Iterable<readonly [string, Bytes]> = [["/tmp/", ""]]) {
    this.#home = new RegExp(`^(?:~${rules.expandsLikeBash ? `|${HOME}` : ""})(?=/|$)`);
    for (const [path, content] of files) this.#store(path, content);
  }

  /** Go's error message if the file cannot be created; otherwise null. */
  cannotCreate(path: string): string | null {
    if (path === "" || (path.includes("/") && !this.hasFolder(path.slice(0, path.lastIndexOf("/")))))
      return `open ${path}: no such file or directory`;
    return this.hasFolder(path) ? `open ${path}: is a directory` : null;
  }

  hasFolder(path: string): boolean {
    return this.#clean(path) === "" || this.#entriesOf(path).size > 0;
  }

  isEmptyFolder(path: string): boolean {
    const entries = this.#entriesOf(path);
    return entries.size === 1 && entries.get("")?.size === 0;
  }

  makeFolder(path: string): void {
    this.#store(`${this.#clean(path)}/`, "");
  }

  read(path: string): Bytes | null {
    return this.#files.get(this.#clean(path)) ?? null;
  }

  write(path: string, content: Bytes): void {
    this.#store(this.#clean(path), content);
  }

  names(): readonly string[] {
    return [...this.#files.keys()].filter((name) => !name.endsWith("/")).sort();
  }

  checkpoint(): readonly (readonly [string, Bytes])[] {
    return [...this.#files];
  }

  #store(path: string, content: Bytes): void {
    this.#files.set(path, content);
    let folder = this.#tree;
    for (const name of path.split("/")) {
      const entries: Entries = folder.get(name) ?? new Map();
      folder.set(name, entries);
      folder = entries;
    }
  }

  #entriesOf(folder: string): Entries {
    let entries: Entries | undefined = this.#tree;
    for (const name of this.#clean(folder).split("/")) entries = entries?.get(name);
    return entries ?? new Map();
  }

  #clean(path: string): string {
    return path
      .replace(this.#home, ".")
      .split("/")
      .filter((part, at) => part !== "." && (part !== "" || at === 0))
      .join("/");
  }
}
