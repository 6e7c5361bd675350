import { clientName, type ProcessId } from "../../../../engine/index.ts";
import type { ClientCard } from "../../stage/lock/card-text.ts";
import type { TileModel } from "../../stage/lock/model.ts";
import type { Doing } from "./next-request.ts";

export interface ClientModel {
  readonly id: ProcessId;
  /** The accessible name. */
  readonly label: string;
  readonly card: ClientCard;
  readonly tile: TileModel;
  /** Its fault, or else the member that it waits for. */
  readonly where: string;
  /** Why it gets no further, or has given up, in several lengths. */
  readonly trouble: readonly string[];
  /** The answer to its wrong belief, if its system knows more than that the key is gone. */
  readonly denial?: readonly string[];
  /** What its program does. */
  readonly doing: Doing;
}

/** Where the clients outnumber the places, the last place has tiles, and the followed client and the holders keep cards. */
export function withCards<Client extends ClientModel>(
  clients: readonly Client[],
  room: number,
  marked?: ReadonlySet<string>,
): Client[] {
  if (clients.length <= room) return [...clients];
  const weight = ({ id, card }: ClientModel): number => (marked?.has(id) ? 2 : card.isTrue === undefined ? 0 : 1);
  const chosen = clients.toSorted((a, b) => weight(b) - weight(a)).slice(0, room - 1);
  return clients.filter((client) => chosen.includes(client));
}

/** Empty for nobody. */
export const letterOf = (id: ProcessId | null | undefined): string => (id ? clientName(id) : "");
