/** Words the latest news: a change of the store, with the watchers that have heard of it, or a terminal's command. */
import {
  nameOf,
  type EtcdView,
  isTerminal,
  type Micros,
  type Note,
  type ProcessId,
  terminalsOf,
} from "../../../../engine/index.ts";
import type { Language } from "../../../i18n/language.ts";
import { shorten } from "../../../shared/shorten.ts";
import { accountFor } from "../../../shared/view/facts.ts";
import type { Mirror } from "../../../shared/view/mirror.ts";
import { escaped, noteText } from "./note-text.ts";
import type { Headline } from "./rule.ts";
import { STORE_NEWS } from "./store-messages.ts";

const QUOTED_MAX = 24;
export const REQUEST_QUOTED_MAX = 40;
const WATCHERS_NAMED = 3;

export interface Change extends Headline {
  readonly at: Micros;
  /** It is the user's own, or more than a change of keys. */
  readonly isNotable: boolean;
  readonly isOwn: boolean;
}

export function changeOf(note: Note, view: Mirror, etcd: EtcdView, language: Language): Change {
  const { what, at, process, figures } = note;
  const quoted = { ...figures, key: shorten(String(figures["key"]), QUOTED_MAX) };
  const { title, body } = noteText({ ...note, figures: quoted }, accountFor(view), language);
  const detail = body + notifiedText(revisionMadeBy(note), etcd, language);
  const isOwn = isTerminal(etcd, process);
  return { title, detail, at, isNotable: what !== "keys-changed" || isOwn, isOwn };
}

/** The latest command that has ended in any terminal. A line of several commands is as new as its last request. */
export function commandNews(etcd: EtcdView, { lang }: Language): Change | null {
  const messages = STORE_NEWS[lang];
  const news = terminalsOf(etcd).flatMap(({ id, command, busy, isOpen }): Change | [] => {
    if (command === undefined || isOpen || busy) return [];
    const request = [...etcd.requests.values()].findLast(({ client }) => client === id);
    const say = command.hasFailed ? messages.failed : messages.ran;
    return {
      title: say(nameOf({ etcd }, id), escaped(shorten(command.text, REQUEST_QUOTED_MAX))),
      detail: "",
      at: Math.max(command.at, request?.sentAt ?? 0),
      isNotable: true,
      isOwn: true,
    };
  });
  return news.sort((a, b) => a.at - b.at).at(-1) ?? null;
}

/** A compaction and a lease without keys make none, although their notes name one. */
function revisionMadeBy({ what, figures }: Note): number | null {
  return what === "etcd-compacted" || figures["count"] === 0 ? null : Number(figures["revision"]);
}

function notifiedText(revision: number | null, etcd: EtcdView, { lang, list }: Language): string {
  const watches = [...etcd.watches.values()].filter(({ delivered }) =>
    delivered.some((one) => one.revision === revision),
  );
  const names = [...new Set(watches.map(({ client }) => nameOf({ etcd }, client)))];
  return names.length === 0 || names.length > WATCHERS_NAMED ? "" : STORE_NEWS[lang].notified(list(names));
}

export function ownerName(view: Mirror, client: ProcessId | null, { lang }: Language): string {
  return client === null ? STORE_NEWS[lang].unknownOwner : nameOf(view, client);
}
