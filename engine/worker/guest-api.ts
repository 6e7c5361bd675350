/** The worker API that loads the runtime for users' programs. It works in a worker that began with `guest-host.ts`. */
import { present } from "../base/assert.ts";
import { installGuestEngine } from "../labs/own/installed.ts";
import type { GuestEngine } from "../labs/own/source.ts";
import { type Library } from "../systems/all/libraries.ts";

/** The runtime's files, without the libraries. */
export interface GuestCore {
  readonly wasm: Uint8Array<ArrayBuffer>;
  readonly main: string;
  readonly extras: Readonly<Record<string, string>>;
  readonly versions: GuestEngine["runtime"];
}

type Libraries = Readonly<Partial<Record<Library, string>>>;

export type GuestHost = (core: GuestCore, libraries: Libraries) => Promise<GuestEngine>;

export interface GuestApi {
  /** A later call adds libraries. */
  loadRuntime(core: GuestCore, libraries: Libraries): Promise<void>;
}

export const GUEST_API: GuestApi = {
  async loadRuntime(core, libraries) {
    const host = present((globalThis as { guestHost?: GuestHost }).guestHost, "the runtime's script");
    installGuestEngine(await host(core, libraries));
  },
};
