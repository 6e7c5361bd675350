/** The sandbox's headline, for a moment of a replay. */
import { type Micros, newMember } from "../../../engine/index.ts";
import { confAt, hostsAt, type Replay, serversAt, valueAt } from "../../../engine/replay.ts";
import { languageOf } from "../../i18n/language.ts";
import type { Lang } from "../../i18n/lang.ts";
import { headline } from "../../views/cluster/headline.ts";
import { describeStatus, headlineDetails, partitionText } from "../../views/cluster/labels.ts";

/** The language's dictionary must have been loaded. */
export function headlineAt(replay: Replay, at: Micros, lang: Lang): { title: string; detail: string } {
  const conf = confAt(replay, at);
  const members = serversAt(replay, at).map(
    ({ id, liveness, role, term, commit }) => [id, { ...newMember(id), liveness, role, term, commit, conf }] as const,
  );
  const servers = hostsAt(replay, at).map(({ id, role }) => ({ id, role: role === "alone" ? "primary" : role }));
  const view = {
    memberIds: members.map(([id]) => id),
    members: new Map(members),
    cuts: new Set(valueAt(replay.cuts, at)),
  };
  const head = headline({ ...view, servers });
  // An entry stays committed when the only server that knew of it restarts.
  const commit = replay.servers
    .flatMap(({ samples }) => samples)
    .reduce((most, [from, sample]) => (from <= at ? Math.max(most, sample.commit) : most), head.commit);
  const language = languageOf(lang);
  const partition = head.status.is === "leads" ? partitionText(language, view, head.status.leader) : null;
  return {
    title: partition ?? describeStatus(language, head.status),
    detail: headlineDetails(language, { ...head, commit }),
  };
}
