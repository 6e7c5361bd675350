/** What links need of an engine. The first page's program goes without: it is not needed before the first leader. */
import type { Kit } from "../scenario/kit.ts";
import { markMessages } from "../scenario/marks.ts";
import { retell } from "../scenario/retell.ts";
import type { Reteller } from "./protocol.ts";

export function createReteller(kit: Kit): Reteller {
  return {
    markMessages: async (spec, commands) => markMessages(kit, spec, commands),
    retell: async (tale) => retell(kit, tale),
  };
}
