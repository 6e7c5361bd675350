import type { Inquiry } from "./inquiry.ts";

export function askOfPicked(inquiry: Inquiry): void {
  const { charted, picked, now } = inquiry.state;
  if (picked !== 0) void inquiry.ask({ about: "event", event: picked, at: charted?.reader.at(picked) || now });
}

/** Up to the cause; down to what came of it: along the lit chain, or else the last thing. */
function alongCauses(inquiry: Inquiry, way: "up" | "down"): void {
  const { charted, picked, answer } = inquiry.state;
  if (charted === null) return;
  const [{ reader }, lit = []] = [charted, answer?.chains.flat()];
  if (picked === 0) return lit[0] === undefined ? inquiry.step(-1) : inquiry.pick(lit[0]);
  if (way === "up") return inquiry.pick(reader.cause(picked));
  const { first, events } = reader.chart;
  inquiry.pick(lit.find((link) => reader.cause(link) === picked) ?? first + events.cause.lastIndexOf(picked));
}

export const KEYS: Readonly<Record<string, (inquiry: Inquiry, shifted: boolean) => void>> = {
  ArrowLeft: (inquiry, shifted) => (shifted ? inquiry.move(1, 0, 0.2) : inquiry.step(-1)),
  ArrowRight: (inquiry, shifted) => (shifted ? inquiry.move(1, 0.2, 0) : inquiry.step(1)),
  ArrowUp: (inquiry) => alongCauses(inquiry, "up"),
  ArrowDown: (inquiry) => alongCauses(inquiry, "down"),
  PageUp: (inquiry) => inquiry.step(-1, true),
  PageDown: (inquiry) => inquiry.step(1, true),
  Home: (inquiry) => inquiry.go(inquiry.source.position().origin),
  End: (inquiry) => inquiry.go(Infinity),
  Enter: askOfPicked,
  " ": (inquiry) => inquiry.source.toggle(),
  "+": (inquiry) => inquiry.zoom(2),
  "=": (inquiry) => inquiry.zoom(2),
  "-": (inquiry) => inquiry.zoom(0.5),
  "0": (inquiry) => inquiry.showWhole(),
};
