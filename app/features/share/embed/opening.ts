/** What the Embed dialog can show. */
import { RUN_FILE_ENDING } from "../../../../engine/index.ts";
import { digestOf } from "../../../shared/player/kit.ts";
import { type EmbedAttributes, isSlide, type SnippetKind } from "./snippets.ts";

export interface OwnFile {
  readonly name: string;
  readonly content: Uint8Array<ArrayBuffer>;
}

const SWITCHES = { terminal: "1", services: "0" };
export type Switch = keyof typeof SWITCHES;

/** One choice under "Show". */
export interface Opening {
  readonly id: string;
  readonly label: string;
  /** The text for readers without JavaScript. */
  readonly title: string;
  /** Null while its link is being made, or if there can be none. */
  readonly named: EmbedAttributes | null;
  /** Why there can be no link. */
  readonly problem?: "too-large" | "nothing-to-play" | undefined;
  /** The attributes of a live etcd run that the user may switch. */
  readonly switches?: readonly Switch[];
  /** Attributes that only a slide needs. */
  readonly onSlide?: EmbedAttributes | undefined;
  /** Set if a file can hold it instead of the link. The function must keep its identity between renders. */
  readonly makeFile?: (() => Promise<OwnFile>) | undefined;
}

/** The attributes of a choice for one kind of page. A switch counts only if that choice offers it. */
export function attributesOf(
  { named, switches = [], onSlide }: Opening,
  kind: SnippetKind,
  isOn: Readonly<Record<Switch, boolean>>,
): EmbedAttributes | null {
  const switched = Object.fromEntries(switches.filter((name) => isOn[name]).map((name) => [name, SWITCHES[name]]));
  return named && { ...named, ...switched, ...(isSlide(kind) && onSlide) };
}

/** Two stories may have one title. The name includes a hash, so that the second kit does not replace the first's file. */
export function ownFile(stem: string, content: OwnFile["content"]): OwnFile {
  return { name: `${stem}-${digestOf(content).slice(0, 8)}${RUN_FILE_ENDING}`, content };
}

/** @param link a URL or fragment that ends in `s=…` */
export const attributesOfLink = (link: string): EmbedAttributes => ({ s: link.replace(/^(?:.*#)?s=/, "") });
