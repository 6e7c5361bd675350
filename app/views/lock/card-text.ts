/** The text on a client's card in the sandbox: what the client believes, and whether that is true. */
import { clientName, isDown, type LabClientView, type LabView, lockNamed } from "../../../engine/index.ts";
import { DECLARED, type LabConfig, sampleOf } from "../../../engine/lab-stories.ts";
import type { Language } from "../../i18n/language.ts";
import { holderOf, type LockRow } from "../../playback/store/lock-facts.ts";
import { STORY_MESSAGES } from "../story/messages.ts";
import { stringsFor } from "../story/stage/card-text.ts";
import { LOCK_MESSAGES } from "./messages.ts";

export type ClientRow = LockRow & { readonly client: LabClientView };

export interface CardText {
  readonly belief: string;
  readonly truth: string;
  /** Whether the belief is true. Undefined if the client claims nothing. */
  readonly isTrue?: boolean;
}

export const goalOf = ({ lab }: LabView) => lockNamed(lab as LabConfig["system"]).goal ?? "lock";

export function cardText({ lang }: Language, lab: LabView, row: ClientRow): CardText {
  const [goal, own, { client, lockStatus }] = [goalOf(lab), LOCK_MESSAGES[lang], row];
  const strings = stringsFor(STORY_MESSAGES[lang], { lab: { goal } });
  const valueOf = (name: string): string => client.variables.find((one) => one.name === name)?.value ?? "";
  const holder = holderOf(lab)?.client ?? null;
  const stillHolds = holder === client.id && goal !== "listing" ? own.stillHolds : "";
  if (isDown(client.liveness)) return { belief: strings.lab.crashed, truth: stillHolds };
  if (client.state === "not-started") return { belief: strings.says.nothing, truth: "" };
  const observed = DECLARED.find(({ id }) => id === client.program)?.observedVariable;
  if (observed !== undefined) return { belief: strings.lab.sees(valueOf(observed)), truth: "" };
  if (goal === "version" || goal === "listing") {
    const { believes, place } = sampleOf(client, lab, 0);
    const isTrue = place === 0;
    if (believes && goal === "listing")
      return { belief: strings.says.has, truth: isTrue ? strings.yes : strings.no, isTrue };
    const actual = lab.row?.value ?? "";
    const confirmed = actual === valueOf("value") ? strings.yes : strings.lab.ownWrite;
    if (believes)
      return {
        belief: strings.lab.read(valueOf("value")),
        truth: isTrue ? confirmed : strings.lab.outdated(actual),
        isTrue,
      };
    if (goal === "version")
      return { belief: client.state === "done" ? strings.lab.wrote(valueOf("value")) : strings.lab.reads, truth: "" };
  }
  if (lockStatus === "holds")
    return {
      belief: strings.says.has,
      truth: client.token === null ? strings.yes : own.yesToken(client.token),
      isTrue: true,
    };
  if (lockStatus === "deceived") {
    const isTaken = holder !== null && holder !== client.id;
    return { belief: strings.says.has, truth: isTaken ? own.noHolder(clientName(holder)) : strings.no, isTrue: false };
  }
  if (client.state === "acquiring" || client.state === "waiting") {
    const watched = row.watches?.client;
    const waiting = watched && goal === "lock" ? own.waitsFor(clientName(watched)) : strings.says.waits;
    const ahead =
      row.place === null || goal === "listing"
        ? 0
        : lab.queue.findIndex(({ identity }) => identity === row.place?.identity);
    const other = holder === null || holder === client.id || goal === "listing" ? "" : own.heldBy(clientName(holder));
    const truth = row.holds === true && goal !== "listing" ? own.granted : ahead > 1 ? own.ahead(ahead) : other;
    return { belief: client.state === "waiting" ? waiting : strings.says.wants, truth };
  }
  if (client.state === "failed") return { belief: strings.lab.failed, truth: client.error ?? stillHolds };
  if (client.state === "done" || client.state === "releasing") return { belief: strings.says.done, truth: stillHolds };
  if (lab.believed.some((hold) => hold.client === client.id)) return { belief: strings.says.lost, truth: stillHolds };
  return { belief: client.state === "gave-up" ? strings.lab.gaveUp : strings.says.nothing, truth: stillHolds };
}

/** A few words on a row's part in the lock, for its accessible name. */
export function statusText({ text }: Language, { client, lockStatus, watches }: LockRow): string {
  if (lockStatus !== "waits")
    return text(`lock.standing.${client === null && lockStatus === "unaware" ? "holds" : lockStatus}`);
  if (client !== null && client.state !== "waiting") return text(`lock.state.${client.state}`);
  return watches?.client ? text("lock.waits-for", { id: clientName(watches.client) }) : text("lock.standing.waits");
}
