/** A log as a newcomer needs it: only the requests for the lock and its releases. */
import { clientName, type EntryView, type ProcessId } from "../../../../../engine/index.ts";
import type { Lang } from "../../../../i18n/lang.ts";
import type { CellContent } from "../../model/content.ts";
import type { Moment } from "../../scene/moment.ts";
import type { Wordings } from "../../marks/text-fit.ts";
import { TOUR_MESSAGES } from "./messages.ts";

export interface Request {
  /** The client's letter. */
  readonly who: string;
  readonly is: "locks" | "unlocks" | "expires";
}

export interface LoggedRequest extends Request {
  readonly cell: CellContent;
}

export interface TourLog {
  readonly id: ProcessId;
  readonly label: string;
  readonly requests: readonly LoggedRequest[];
  /** The oldest committed request that has not been released. */
  readonly holder: LoggedRequest | undefined;
}

/** Null for an entry that only prepares or tidies up, such as a lease's grant or a new leader's no-op. */
export function requestOf(
  entry: Pick<EntryView, "action" | "owner" | "asked" | "isExpiry"> | null | undefined,
): Request | null {
  const { action, owner, isExpiry } = { ...entry, ...entry?.asked };
  if (!owner || (action !== "put" && action !== "revoke")) return null;
  return { who: clientName(owner), is: action === "put" ? "locks" : isExpiry ? "expires" : "unlocks" };
}

export const requestWords = ({ is, who }: Request, lang: Lang): Wordings => TOUR_MESSAGES[lang][is](who);

export function tourLogs({ view, model: { lanes } }: Moment): TourLog[] {
  return lanes.logs(1, lanes.last).map(({ id, label, cells }) => {
    const requests = cells.flatMap((cell): LoggedRequest | [] => {
      const request = requestOf(view.etcd?.entries.get(cell.id));
      return request === null ? [] : { ...request, cell };
    });
    const counted = requests.filter(({ cell }) => cell.isSolid);
    const isReleased = ({ who }: Request, i: number): boolean =>
      counted.slice(i).some((later) => later.is !== "locks" && later.who === who);
    return { id, label, requests, holder: counted.find((request, i) => !isReleased(request, i)) };
  });
}
