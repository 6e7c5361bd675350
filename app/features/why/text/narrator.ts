/** Describes a chart's events, faults and answers in the page's language. */
import { withNames } from "../../../views/picture/headline/named-params.ts";
import { STORY_MESSAGES } from "../../../views/stage/words/messages.ts";
import type { AnswerPhrase, ChartReader } from "../../../../engine/api/explain.ts";
import { causeWords, PRESENT } from "../../../../engine/api/incidents.ts";
import { givenName, type Micros, MS, type Note, present, type Recorded, SECOND } from "../../../../engine/index.ts";
import type { Language } from "../../../i18n/language.ts";
import { defineMessages, inLang } from "../../../i18n/messages.ts";
import { noteLine, noteText } from "../../../views/picture/headline/note-text.ts";
import { describeViolation } from "../../../views/picture/headline/violation.ts";
import type { FaultCheck } from "../dependencies.ts";
import { EN } from "./en.ts";
import { ZH } from "./zh.ts";

export type WhyStrings = typeof EN;
export const MESSAGES = defineMessages({ en: EN, zh: ZH });

const NAMES_MAX = 5;
const MESSAGE_EVENTS = new Set(["sent", "delivered", "buffered", "lost"]);

export class Narrator {
  readonly strings: WhyStrings;
  readonly origin: Micros;
  readonly #reader: ChartReader;
  readonly #language: Language;

  constructor(reader: ChartReader, language: Language, origin: Micros) {
    this.strings = MESSAGES[language.lang];
    this.origin = origin;
    this.#reader = reader;
    this.#language = language;
  }

  name(lane: number): string {
    const { kind, name = "" } = this.#reader.chart.lanes[lane] ?? {};
    if (kind === "resource") return name === "counter" ? this.strings.counter : this.strings.resource;
    return kind === "leases" ? this.strings.leases : name;
  }

  /** The longest first, for a drawing that measures its room. */
  wordings(lane: number): readonly string[] {
    return givenName(this.#reader.chart.account.topology, this.#reader.id(lane))?.wordings ?? [this.name(lane)];
  }

  names(lanes: readonly number[]): string {
    const names = lanes.map((lane) => this.name(lane) || this.strings.stranger);
    if (names.length > NAMES_MAX) return this.strings.many(names.length);
    return this.strings === ZH ? names.join("、") : this.#language.list(names);
  }

  instant(at: Micros, digits = 3): string {
    return this.#language.seconds(at - this.origin, digits);
  }

  span(span: Micros): string {
    const { seconds, millis } = STORY_MESSAGES[this.#language.lang];
    const value = span / (span < SECOND ? MS : SECOND);
    const rounded = value < 10 ? Number(value.toPrecision(2)) : Math.round(value);
    return (span < SECOND ? millis(rounded) : seconds(String(rounded))).replace(" ", "\u00a0");
  }

  phrase(phrase: AnswerPhrase): string {
    const { find } = this.#language;
    if ("event" in phrase) return this.event(phrase.event, phrase.kind === "title");
    if (phrase.kind === "overlap") return find(`lock.why.${phrase.why}`) ?? this.strings.says.notGranted({});
    if (phrase.kind === "rule") return this.#describeRule(phrase.note);
    if (phrase.kind === "cause") {
      const words = causeWords(phrase.cause, PRESENT, (id) => this.name(this.#reader.laneOf(id)));
      return this.strings.sentence(inLang(present(words, "a cause"), this.#language.lang));
    }
    if (phrase.kind === "breach")
      return describeViolation(this.#language, phrase.violation, this.#reader.chart.account);
    const named = (ids: string): string => this.names(ids.split(" ").map((id) => this.#reader.laneOf(id)));
    return (this.strings.says[phrase.kind] as (figures: object) => string)({
      ...phrase,
      ...("rules" in phrase && {
        rules: phrase.rules
          .split(" ")
          .map((rule) => find(`broken.${rule}`) ?? rule)
          .join(" · "),
      }),
      ...("who" in phrase && { who: named(phrase.who) }),
      ...("other" in phrase && { other: named(phrase.other) }),
      ...("span" in phrase && { span: this.span(phrase.span) }),
      ...("entry" in phrase && { entry: this.strings.entry(phrase.entry) }),
    });
  }

  /** Whether the event has a description. At every time at which anything happens, at least one event does. */
  hasText(event: number): boolean {
    const type = this.#reader.type(event);
    return MESSAGE_EVENTS.has(type) || type in this.strings.events || this.#reader.note(event) !== undefined;
  }

  event(event: number, isBrief = false): string {
    const [note, type] = [this.#reader.note(event), this.#reader.type(event)];
    const about = note && ([note, this.#reader.chart.account, this.#language] as const);
    if (about) return isBrief ? noteText(...about).title : noteLine(...about);
    const who = this.name(this.#reader.lane(event));
    if (type in this.strings.events) return this.strings.events[type as keyof WhyStrings["events"]](who);
    return this.#describeMessage(event, type) ?? `${who}: ${type}`;
  }

  /** A label of one or two words. */
  fault({ what, process, figures }: Note): string {
    const subject = process === null ? (figures["site"] ?? "") : this.name(this.#reader.laneOf(process));
    return `${subject} ${this.#language.find(`fault.${what}`) ?? what}`.trim();
  }

  faults(checked: FaultCheck): string {
    const { faults } = this.strings;
    if (typeof checked === "string") return faults[checked];
    const { needed, redundant, isComplete, commands } = checked;
    const list = (indexes: readonly number[]): string =>
      indexes.map((index) => this.#faultText(index, commands)).join(faults.separator);
    const sentences = [
      needed.length > 0 && faults.needed(list(needed), needed.length),
      redundant.length > 0 && faults.redundant(list(redundant), needed.length > 0),
      !isComplete && faults.incomplete,
    ];
    return sentences.filter(Boolean).join(" ") || faults.none;
  }

  #faultText(index: number, commands: readonly Recorded[]): string {
    const { at, command } = present(commands[index], "a command");
    const [from = 0, to = Infinity] = this.#reader.chart.commands.slice(index, index + 2);
    const notes = this.#reader.faults.filter((one) => one.at === at && from <= one.event && one.event < to);
    const note = notes.find(({ what }) => what.startsWith("site-")) ?? notes[0];
    const who = "client" in command ? command.client : "process" in command ? command.process : null;
    const title = `${this.name(this.#reader.laneOf(who))} ${this.#language.text(`command.${command.type}`)}`.trim();
    const isNamed = note !== undefined && this.#language.find(`fault.${note.what}`) != null;
    const { faults } = this.strings;
    const time = this.instant(at, 1).replace(" ", "\u00a0");
    const name = this.name(this.#reader.laneOf(note?.process ?? who));
    if (command.type === "clock" && command.jumpUs !== 0)
      return faults.jump(name, this.span(Math.abs(command.jumpUs)), command.jumpUs > 0, time);
    if (command.type === "hold" && note?.what === "request-delayed") {
      const end = commands
        .slice(index)
        .find(({ command: later }) => later.type === "release" && later.message === command.message);
      return faults.delay(name, end ? this.span(end.at - at) : null, time);
    }
    if (note?.what === "reply-lost") return faults.lostReply(name, time);
    return faults.at(isNamed ? this.fault(note) : title, time);
  }

  #describeRule({ figures }: Note): string {
    const [rule, { rules, because }] = [String(figures["rule"]), this.strings];
    return rule in rules
      ? rules[rule as keyof typeof rules]
      : because(this.#language.translateText("rule", rule, withNames(figures, this.#reader.chart.account)));
  }

  #describeMessage(event: number, type: string): string | undefined {
    const message = this.#reader.messageOf(event);
    if (message === undefined) return undefined;
    const [{ strings }, { find }, { kind, label, lost }] = [this, this.#language, message];
    const [from, to] = [this.name(message.from), this.name(message.to)];
    const name = label !== "" && (kind === "request" || kind === "response") ? "" : (find(`flight.${kind}`) ?? kind);
    const what = `${name} ${label}`.trim();
    if (type === "delivered") return strings.gets(to, what, from);
    if (type === "buffered") return strings.buffers(to, what, from);
    const isEnd = type === "lost" || (lost !== "" && message.ended === 0);
    return isEnd ? strings.loses(from, what, to, find(`flight.lost.${lost}`) ?? lost) : strings.sends(from, what, to);
  }
}
