/** Loads the runtime for users' programs, and installs it for the labs of this thread. */
import { installGuestEngine } from "../labs/own/source.ts";
import { OwnClient } from "./client/own-client.ts";
import { compile, type Program } from "./compile.ts";
import { type GuestAssets, Runtime } from "./guest.ts";

export async function loadGuestEngine(assets: GuestAssets): Promise<Runtime> {
  const runtime = await Runtime.load(assets);
  let last: { readonly text: string; readonly program: Program } | undefined;
  installGuestEngine({
    runtime: assets.versions,
    client(config, env) {
      const { text } = config.source;
      if (last?.text !== text) last = { text, program: compile(text) };
      const { program } = last;
      return new OwnClient(config, (from) => runtime.guest(program, from), env);
    },
  });
  return runtime;
}
