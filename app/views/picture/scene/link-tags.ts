/** Words the faults of links. Those that a member's links share get one tag, and so does a wholly slow network. */
import {
  type LinkEnds,
  type LinkFault,
  linkFaultOf,
  linkKey,
  nameOf,
  networkFaultOf,
  type ProcessId,
} from "../../../../engine/index.ts";
import type { Language } from "../../../i18n/language.ts";
import { formatRoughSpan } from "../../../i18n/span.ts";
import { laneIds } from "../../../shared/view/facts.ts";
import type { SceneContent } from "../scene-content.ts";
import { FAULT_WORDS } from "./fault-messages.ts";

export interface LinkTag {
  readonly text: string;
  /** For screen readers, which cannot be relied on to read an arrow. */
  readonly label: string;
  /** The directions that it is about. Empty for the whole network. */
  readonly ways: readonly LinkEnds[];
  /** Set if those are all the links to or from one member. */
  readonly member?: ProcessId;
}

const CUT = "cut";
const reversed = ({ from, to }: LinkEnds): LinkEnds => ({ from: to, to: from });

function faultText(fault: LinkFault | null, language: Language): string {
  if (fault === null || fault.isCut) return fault === null ? "" : CUT;
  const { latency, lossPerMillion } = fault;
  const loss = lossPerMillion > 0 && FAULT_WORDS[language.lang].lost(language.percent(lossPerMillion));
  return [latency !== null && formatRoughSpan(language, latency), loss].filter(Boolean).join(", ");
}

export function linkTags({ view, language, model, members, wires, layout }: SceneContent): LinkTag[] {
  const messages = FAULT_WORDS[language.lang];
  const everywhere = faultText(networkFaultOf(view), language);
  const whole = everywhere === "" ? [] : [messages.everyLink(everywhere)];
  const tags = whole.map((text): LinkTag => ({ text, label: text, ways: [] }));
  if (view.cuts.size + view.links.own.length === 0) return tags;

  const ids = members.flatMap(({ id, look }) => (look === "removed" || look === "unstarted" ? [] : id));
  const textOf = (way: LinkEnds): string => faultText(linkFaultOf(view, way), language);
  const named = (id: ProcessId): string => (laneIds(view).includes(id) ? nameOf(view, id, "short") : model.nameOf(id));
  const told = new Set<string>();
  // A link that is cut both ways has its own sign.
  const isNews = (way: LinkEnds): boolean =>
    !told.has(linkKey(way)) && textOf(way) !== "" && (textOf(way) !== CUT || textOf(reversed(way)) !== CUT);
  /** @param ways those from `from` to `to` */
  const tell = (from: string, to: string, ways: readonly LinkEnds[], ofCut: string, member?: ProcessId): void => {
    const [what, ...others] = new Set(ways.map(textOf));
    if (what === undefined || others.length > 0 || !ways.some(isNews)) return;
    const isMutual = what !== CUT && ways.every((way) => textOf(reversed(way)) === what);
    const all = isMutual ? [...ways, ...ways.map(reversed)] : ways;
    const text = what === CUT ? ofCut : `${from} ${isMutual ? "↔" : "→"} ${to}: ${what}`;
    const label = what === CUT ? text : (isMutual ? messages.bothWays : messages.oneWay)(from, to, what);
    for (const way of all) told.add(linkKey(way));
    tags.push({ text, label, ways: all, ...(member && { member }) });
  };

  for (const id of ids.length > 2 ? ids : []) {
    const outward = ids.flatMap((to) => (to === id ? [] : { from: id, to }));
    const name = named(id);
    // A staircase of more than three draws only some links, so its cuts would not show that all of them are cut.
    const isCutOff = outward.every((way) => textOf(way) === CUT && textOf(reversed(way)) === CUT);
    if (isCutOff && ids.length > 3 && layout.lines === undefined)
      tags.push({ text: messages.isCutOff(name), label: messages.isCutOff(name), ways: outward, member: id });
    tell(name, messages.everybody, outward, messages.isUnheard(name), id);
    tell(messages.everybody, name, outward.map(reversed), messages.hearsNobody(name), id);
  }
  const between = ids.flatMap((from) => ids.flatMap((to) => (to === from ? [] : { from, to })));
  for (const way of [...between, ...wires.flatMap(({ from, to }) => [{ from, to }, reversed({ from, to })])]) {
    const [from, to] = [named(way.from), named(way.to)];
    tell(from, to, [way], messages.cannotHear(to, from));
  }
  return tags;
}
