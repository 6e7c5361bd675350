/** What an incident's figure shows. Share, `lockstep export` and a story's stage all draw it from this. */
import type { Caption } from "../../../engine/api/annotate.ts";
import { roughTime } from "../../../engine/api/incidents.ts";
import {
  closedAt,
  type ComparedSubject,
  costSummary,
  type Episode,
  faultsOf,
  type Subject,
  wholeEpisode,
  withLabels,
} from "../../../engine/api/postmortem.ts";
import type { PartLabels, TimeSpan } from "../../../engine/api/replay.ts";
import { inMicros, type Micros, MS, timingOf } from "../../../engine/index.ts";
import type { Lang } from "../../i18n/lang.ts";
import { inLang } from "../../i18n/messages.ts";
import { FIGURE_MESSAGES } from "./messages.ts";
import {
  clientGroup,
  clientsOf,
  holderGroup,
  leaderGroup,
  memberGroups,
  type RowGroup,
  type RowSource,
  writesGroup,
} from "./rows.ts";

/** The rows of one run. */
export interface Panel {
  readonly groups: readonly RowGroup[];
  readonly stalls: readonly TimeSpan[];
  readonly summary: string;
}

export interface FigureCaption {
  readonly n: number;
  readonly at: Micros;
  readonly heading: string;
  readonly text: string;
}

export interface Figure extends TimeSpan {
  readonly title: string;
  /** The time of the fault, at which the axis shows 0. */
  readonly zero: Micros;
  readonly main: Panel;
  readonly compared?: Panel & { readonly name: string };
  readonly captions: readonly FigureCaption[];
  readonly footer: string;
  /** For a stage, whose page has the settings. */
  readonly shortFooter: string;
}

export interface FigureSource {
  readonly subject: Subject;
  readonly span: TimeSpan;
  readonly title: string;
  readonly captions: readonly Pick<Caption, "at" | "heading" | "text">[];
  readonly labels?: PartLabels | undefined;
  /** On the subject's clock. */
  readonly compared?: ComparedSubject | undefined;
}

/** More numbers than this cannot be told apart above the lanes. */
export const FIGURE_CAPTIONS_MAX = 12;

/** Null if the span has no fault. */
export function figureOf(
  { span, title, captions, labels, compared, ...given }: FigureSource,
  lang: Lang,
): Figure | null {
  const subject = withLabels(given.subject, labels);
  const episode = wholeEpisode({ ...subject, ...span });
  if (episode === null) return null;
  const source = { subject, episode, lang, resource: labels?.["file"] };
  return {
    from: span.from,
    to: span.to,
    title,
    zero: episode.fault.at,
    main: panelOf(source, episode, [...memberGroups(source), writesGroup(source), clientGroup(source)]),
    ...(compared && {
      compared: {
        ...comparedPanel({ ...source, subject: withLabels(compared, labels) }, episode),
        name: inLang(compared.name, lang),
      },
    }),
    captions: captions.map(({ at, heading, text = "" }, i) => ({ n: i + 1, at: inMicros(at), heading, text })),
    ...footersOf(source),
  };
}

function panelOf(source: RowSource, episode: Episode | null, all: readonly RowGroup[]): Panel {
  const { account } = source.subject;
  const groups = all.filter(({ rows }) => rows.length > 0);
  const { from, to } = source.episode;
  const stalls = closedAt(to, account.isEnsemble ? [] : account.cost.stalls).filter(
    (stall) => stall.to > from && stall.from < to,
  );
  return { groups, stalls, summary: episode === null ? "" : inLang(costSummary(episode, source.subject), source.lang) };
}

/** A branch may have no fault at all. */
function comparedPanel(source: RowSource, { from, to }: TimeSpan): Panel {
  const episode = wholeEpisode({ ...source.subject, from, to });
  const own = { ...source, episode: episode ?? { from, to, faults: [] } };
  return panelOf(own, episode, [leaderGroup(own), writesGroup(own), holderGroup(own)]);
}

function footersOf(source: RowSource): Pick<Figure, "footer" | "shortFooter"> {
  const { subject, episode, lang } = source;
  const words = FIGURE_MESSAGES[lang];
  const { config } = subject.spec;
  const { leftOut } = clientsOf(source);
  const faults = faultsOf(subject).length - episode.faults.length;
  const settings = settingsOf(subject, lang);
  const limits = [
    subject.account.isEnsemble && words.ensemble,
    words.origin,
    faults > 0 && words.moreFaults(faults),
    leftOut > 0 && words.moreClients(leftOut),
  ];
  const writer = (config.etcd?.writer ?? config.lab?.setup?.writer) && words.writer;
  const joined = (...all: (string | false | undefined)[]): string => all.filter(Boolean).join(words.space);
  return {
    footer: joined(words.simulated(settings.join(words.comma)), writer, ...limits),
    shortFooter: joined(words.simulated(settings[0] ?? ""), ...limits),
  };
}

function settingsOf(subject: Subject, lang: Lang): string[] {
  const { spec, account } = subject;
  const { seed, config } = spec;
  const words = FIGURE_MESSAGES[lang];
  const time = (span: Micros): string => inLang(roughTime(span), lang);
  const { tick, heartbeatTicks, electionTicks } = timingOf(config);
  const hasTimers = !account.isEnsemble && subject.servers.hasRaft;
  const distances = config.topology?.sites.flatMap(({ latencies }) => latencies) ?? [];
  return [
    subject.servers.name,
    words.members(config.members),
    ...(hasTimers
      ? [words.timers(time(tick * heartbeatTicks), time(tick * electionTicks)), words.preVote(config.preVote)]
      : []),
    words.latency(time(config.network.latencyMax)),
    ...(distances.length > 0 ? [words.siteLatency(time(Math.max(...distances)))] : []),
    words.seed(seed),
  ];
}

export function timeIn({ zero }: Figure, at: Micros, lang: Lang): string {
  // A caption stands at the first whole millisecond after its event.
  const exact = Math.trunc((at - zero) / MS) / 1_000;
  const seconds = Number(Math.abs(exact) < 1 ? exact.toPrecision(2) : exact.toFixed(1));
  return `${String(seconds).replace("-", "−")}\u00a0${lang === "en" ? "s" : "秒"}`;
}

/** A caption at the very end sums the figure up, so it has no time. */
export function headingIn(figure: Figure, { at, heading }: FigureCaption, lang: Lang): string {
  const words = heading.replace(/(?<!\.)[.。]$/, "");
  return at >= figure.to ? words : `${timeIn(figure, at, lang)} · ${words}`;
}
