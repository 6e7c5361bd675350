/** Turns keys and leases into the store's groups and cards, for replays and live runs. */
import { type LeaseView, type Micros, SECOND } from "../../../../engine/index.ts";
import type { Lang } from "../../../i18n/lang.ts";
import { GRID_MESSAGES } from "./messages.ts";
import type { CardModel, KeyGroup, KeyRow } from "./model.ts";

export interface KeyState extends KeyRow {
  /** The id of the lease beside which the key stands, or else `no-lease` or `deleted`. */
  readonly group: string;
}

export interface LeaseState extends Pick<LeaseView, "id" | "ttl" | "state" | "by"> {
  /** Null if the lease has ended, or if no leader is counting it down. */
  readonly left: Micros | null;
  /** The time since the lease ended or, if it has not, since its last renewal. */
  readonly age: Micros;
  /** A replay records none of the following. Its card is named by the TTL, and counts tenths of a second. */
  readonly owner?: Pick<CardModel, "client" | "name" | "fault">;
  readonly keyCount?: number;
  /** Its keep-alives have stopped. */
  readonly isUnrenewed?: boolean;
  /** It will expire first. */
  readonly isNext?: boolean;
}

const KINDS = ["no-lease", "lease", "deleted"] as const;
const ID_DIGITS = 4;

/**
 * One group for each lease and for each group that a key names. Keys keep their order.
 *
 * @param hasLabels whether a group without a card says what it is
 */
export function keyGroups(
  keys: readonly KeyState[],
  leases: readonly LeaseState[],
  lang: Lang,
  hasLabels: boolean,
): KeyGroup[] {
  const messages = GRID_MESSAGES[lang];
  const groups = [...new Set([...keys.map(({ group }) => group), ...leases.map(({ id }) => id)])].map(
    (id): KeyGroup => {
      const kind = id === "no-lease" || id === "deleted" ? id : "lease";
      const lease = leases.find((one) => one.id === id);
      const label = hasLabels ? { "no-lease": messages.noLease, lease: id, deleted: "" }[kind] : "";
      return {
        id,
        kind,
        keys: keys.filter(({ group }) => group === id),
        side: lease ? leaseCard(lease, leases, lang) : label,
        placeholder: messages.keysWithoutRow(lease?.keyCount ?? 0),
        isNext: lease?.isNext === true,
      };
    },
  );
  const order = ({ id, kind }: KeyGroup): string =>
    [KINDS.indexOf(kind), leases.find((one) => one.id === id)?.owner?.name ?? "", id].join("\n");
  return groups.sort((a, b) => (order(a) < order(b) ? -1 : 1));
}

/** An id starts with the member that granted it and ends with that member's counter, so two may end alike. */
function shortId(id: string, leases: readonly LeaseState[]): string {
  const start = id.slice(0, ID_DIGITS);
  const end = id.slice(-ID_DIGITS);
  const alike = leases.filter((other) => other.id !== id && other.id.endsWith(end));
  if (alike.length === 0) return `…${end}`;
  return alike.some((other) => other.id.startsWith(start)) ? id : `${start}…${end}`;
}

function leaseCard(lease: LeaseState, leases: readonly LeaseState[], lang: Lang): CardModel {
  const { id, ttl, owner } = lease;
  const title = GRID_MESSAGES[lang].lease.of(ttl);
  const names = owner
    ? { ...owner, aside: shortId(id, leases), tooltip: `${id} · ${title}` }
    : { client: null, name: title, aside: "", fault: null };
  return { ...names, ...leaseStatus(lease, lang, owner ? 0 : 1), lease: id };
}

/** @param digits the decimal places of the countdown, which rounds up so that it never shows 0 early */
function leaseStatus(
  { ttl, state, by, left, age, isUnrenewed }: LeaseState,
  lang: Lang,
  digits: number,
): Pick<CardModel, "state" | "status" | "remark" | "warning" | "level"> {
  const { lease: messages } = GRID_MESSAGES[lang];
  const seconds = Math.floor(age / SECOND);
  if (state === "expired" || state === "revoked") return { state: "ended", status: messages[state](seconds) };
  if (left === null && state === "alive")
    return { state: "uncounted", status: messages.uncounted, warning: messages.noLeader };
  const unit = SECOND / 10 ** digits;
  const status = left ? messages.left(((Math.ceil(left / unit) * unit) / SECOND).toFixed(digits)) : messages.expiring;
  const level = Math.min(1, (left ?? 0) / (ttl * SECOND));
  if (isUnrenewed) return { state: "unrenewed", status, level, warning: messages.silent(seconds) };
  return { state: "alive", status, level, ...(by === "keep-alive" && { remark: messages.renewed }) };
}
