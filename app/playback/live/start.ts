/** From an address to a world that runs. Most visitors come with a bare one: what reads any other is fetched for it. */
import type { LivePlayback } from "./controls.ts";
import { FIRST_SPEC } from "./first-spec.ts";
import type { Address } from "./open-url.ts";

/** @param plays whether a new run plays, where the address does not say */
export async function startWorld(player: LivePlayback, address: Address, plays = true): Promise<void> {
  if (address.search + address.hash !== "") await (await import("./open-url.ts")).startFrom(player, address, plays);
  else if ((await player.restart(FIRST_SPEC)) && plays) player.play();
}

/** Opens each link that the address gets from here on. The same one again is a `popstate`, but no `hashchange`. */
export function followLinks(player: LivePlayback): void {
  addEventListener("popstate", () => void followLink(player));
}

async function followLink(player: LivePlayback): Promise<void> {
  const { goesToRelease, isLink } = await import("../../shared/link/releases.ts");
  if (isLink(location.hash) && !(await goesToRelease())) await player.loadLink(location.hash);
}
