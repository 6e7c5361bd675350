import { create } from "zustand";
import type { LabClientView, ProcessId } from "../../../../engine/index.ts";

/** The client that the listing follows. Stepping a client, or clicking its card, selects it. */
export const useSelectedClient = create<ProcessId | null>(() => null);

export const CLIENTS_SHOWN = 3;

/** Until the user chooses, the listing follows the holder, unless that would replace the Step buttons. */
export function listedClient(clients: readonly LabClientView[], chosen: ProcessId | null): LabClientView | undefined {
  const holder = clients.length > CLIENTS_SHOWN ? undefined : clients.find(({ believes }) => believes);
  return clients.find(({ id }) => id === chosen) ?? holder ?? clients[0];
}
