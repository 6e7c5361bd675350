/** Redis's lanes: each server with its writes, and the sentinel. They have no terms, no indexes and no commit bar. */
import { hostRoleOf, isDown, type ProcessId, type RedisWrite, SECOND } from "../../../../../engine/index.ts";
import type { Lang } from "../../../../i18n/lang.ts";
import type { Language } from "../../../../i18n/language.ts";
import { laneIds, livenessOf } from "../../../../shared/view/facts.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";
import { STORY_MESSAGES } from "../../../stage/words/messages.ts";
import { letterOf } from "../../model/client-model.ts";
import type { CellContent, Count, LogContent, MemberContent } from "../../model/content.ts";
import type { Lanes } from "../../model/stack-model.ts";
import {
  allWrites,
  hasExpired,
  hasLostItsCopy,
  isOld,
  isRunning,
  keyOn,
  redisOf,
  replacedPrimaries,
  replicasAwaited,
  serversAs,
  serversWith,
  writesOn,
} from "./facts.ts";
import { REDIS_MESSAGES, verbOf } from "./messages.ts";

export function redisLanes(view: Mirror, language: Language): Lanes {
  const messages = REDIS_MESSAGES[language.lang];
  const primaries = serversAs(view, "primary");
  const awaited = replicasAwaited(view);
  const newest = allWrites(view)
    .sort((a, b) => a.at - b.at || a.index - b.index)
    .at(-1);
  // A former primary may be far ahead with writes that are lost, and must not push the new ones out of sight.
  const last = Math.max(newest?.index ?? 0, ...primaries.map((id) => writesOn(view, id).at(-1)?.index ?? 0));
  // Its own lane moves ahead instead, so that it still ends with its last write.
  const leadOf = (id: ProcessId, columns: number): number =>
    Math.max(0, (writesOn(view, id).at(-1)?.index ?? 0) - Math.max(last, columns));
  const isCopyLost = allWrites(view).some((write) => hasLostItsCopy(view, write));
  return {
    title: ["Redis"],
    about:
      awaited > 0 ? messages.aboutWait(awaited) : view.memberIds.length === 1 ? messages.aboutAlone : messages.about,
    legend: { of: "dashes", text: isCopyLost ? messages.dashedAfterLoss : messages.dashed },
    last,
    members: () => laneIds(view).map((id) => serverContent(view, id, language.lang)),
    logs: (first, columns) =>
      laneIds(view).map((id) => writesContent(view, id, first + leadOf(id, columns), columns, language)),
    link: ({ id: from, look }, { id: to }) =>
      look === "leader" && serversAs(view, "replica").includes(to) ? { from, to, look: "leads" } : null,
    canServe: (id) => primaries.includes(id) && isRunning(view, id),
  };
}

function serverContent(view: Mirror, id: ProcessId, lang: Lang): MemberContent {
  const messages = REDIS_MESSAGES[lang];
  const strings = STORY_MESSAGES[lang];
  const liveness = livenessOf(id)(view);
  const isServer = view.memberIds.includes(id);
  const own = messages.roles[isServer ? ((view.lab && hostRoleOf(view.lab, id)) ?? "alone") : "sentinel"];
  const role = liveness === "running" ? own : strings.roles[liveness];
  const isPrimary = serversAs(view, "primary").includes(id);
  const isReplaced = replacedPrimaries(view).includes(id);
  const running = isReplaced ? "isolated" : isPrimary ? "leader" : "neutral";
  const count = isServer ? keyCount(view, id, lang) : null;
  const facts = [
    own,
    role !== own && role,
    isReplaced && messages.replaced[0],
    count && [count.figure[0], ...count.what.slice(0, 1)].join(" "),
  ];
  return {
    id,
    look: isDown(liveness) ? "down" : liveness === "paused" ? "paused" : running,
    role,
    term: null,
    label: strings.label(id, facts.filter(Boolean)),
    isAlone: false,
    note: isReplaced ? { wordings: messages.replaced, tone: "danger" } : null,
    candidacy: null,
    tally: [],
    draining: null,
    count,
  };
}

/** Whose key a server has. It is a warning if a client relies on another. */
function keyCount(view: Mirror, id: ProcessId, lang: Lang): Count {
  const { hasKey, hadKey, wroteKey, oldKey, expiredKey, noKey } = REDIS_MESSAGES[lang];
  const key = keyOn(view, id);
  const isUp = !isDown(livenessOf(id)(view));
  const believers = view.lab?.clients.filter(({ believes }) => believes) ?? [];
  const tone =
    isUp && believers.length > 0 && believers.every((one) => one.id !== key?.owner || isOld(view, key))
      ? "danger"
      : "neutral";
  // The loser of a race with GETSET leaves its value in the key.
  const isFromLoser = key?.command?.name === "GETSET" && (view.lab?.queue[0]?.client ?? key.owner) !== key.owner;
  if (key === undefined) return { figure: noKey, what: [], tone };
  if (isUp && hasExpired(view, id, key)) return { figure: [letterOf(key.owner)], what: expiredKey, tone };
  const current = isUp ? (isFromLoser ? wroteKey : hasKey) : hadKey;
  return { figure: [letterOf(key.owner)], what: isOld(view, key) ? oldKey : current, tone };
}

function writesContent(view: Mirror, id: ProcessId, first: number, columns: number, language: Language): LogContent {
  const messages = REDIS_MESSAGES[language.lang];
  const sentinel = redisOf(view).monitors.get(id);
  const writes = writesOn(view, id);
  const cells = writes
    .filter(({ index }) => index >= first && index < first + columns)
    .map((write) => cellContent(view, write, language));
  const unseen = cells.length === 0 ? writes.at(-1) : undefined;
  const note = unseen === undefined ? [] : messages.elsewhere[unseen.index < first ? "earlier" : "later"];
  return {
    id,
    label: messages.writesOf(id),
    cells,
    first,
    snapshot: 0,
    filled: columns,
    barAt: null,
    note:
      sentinel === undefined
        ? note
        : isRunning(view, id)
          ? messages.sentinel(sentinel.waits / SECOND)
          : messages.sentinelAway,
  };
}

export function cellContent(view: Mirror, write: RedisWrite, { lang, list }: Language): CellContent {
  const { id, index, stream, command, effect, owner } = write;
  const verb = verbOf(command?.name, lang);
  const name = letterOf(command?.client ?? owner);
  const servers = serversWith(view, write);
  return {
    id,
    index,
    verb,
    name,
    glyph: command === null || effect === "renew" ? "lease" : "key",
    term: stream,
    namesTerm: false,
    isSolid: servers.length > 1,
    outcome: null,
    label: REDIS_MESSAGES[lang].cell(`${verb[0]} ${name}`, list(servers), servers.length === 1),
  };
}
