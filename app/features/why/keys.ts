/** The diagram's keyboard shortcuts. */
import type { DiagramModel } from "./inquiry.ts";

export function explainPicked(model: DiagramModel): void {
  const { charted, picked, now } = model.state;
  if (picked !== 0) void model.ask({ about: "event", event: picked, at: charted?.reader.at(picked) || now });
}

/** Up selects the cause. Down selects the effect on the highlighted chain, or else the latest effect. */
function alongCauses(model: DiagramModel, way: "up" | "down"): void {
  const { charted, picked, answer } = model.state;
  if (charted === null) return;
  const [{ reader }, highlighted = []] = [charted, answer?.chains.flat()];
  if (picked === 0) return highlighted[0] === undefined ? model.step(-1) : model.pick(highlighted[0]);
  if (way === "up") return model.pick(reader.cause(picked));
  const { first, events } = reader.chart;
  model.pick(highlighted.find((link) => reader.cause(link) === picked) ?? first + events.cause.lastIndexOf(picked));
}

export const KEYS: Readonly<Record<string, (model: DiagramModel, shifted: boolean) => void>> = {
  ArrowLeft: (model, shifted) => (shifted ? model.move(1, 0, 0.2) : model.step(-1)),
  ArrowRight: (model, shifted) => (shifted ? model.move(1, 0.2, 0) : model.step(1)),
  ArrowUp: (model) => alongCauses(model, "up"),
  ArrowDown: (model) => alongCauses(model, "down"),
  PageUp: (model) => model.step(-1, true),
  PageDown: (model) => model.step(1, true),
  Home: (model) => model.go(model.source.position().origin),
  End: (model) => model.go(Infinity),
  Enter: explainPicked,
  " ": (model) => model.source.toggle(),
  "+": (model) => model.zoom(2),
  "=": (model) => model.zoom(2),
  "-": (model) => model.zoom(0.5),
  "0": (model) => model.showWhole(),
};
