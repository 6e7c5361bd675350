/** When the picture folds or unfolds, its cards, discs and keys glide to their new places, and the rest cross-fades. */
import { Component, createRef, type CSSProperties, type ReactNode } from "react";
import { prefersStill } from "../../../../shared/ui/use-media.ts";
import css from "./story-stack.module.css";

interface Props {
  readonly isFolded: boolean;
  readonly className: string | undefined;
  readonly style: CSSProperties;
  readonly children: ReactNode;
}

/** The picture just before it changed. */
interface Before {
  readonly boxes: ReadonlyMap<HTMLElement, DOMRect>;
  readonly ghost: HTMLElement;
}

const GLIDING = "[data-card], [data-member], li[data-key], li[data-lease]";
const FADING = "[data-panel] > :not(ol, [data-card], [data-lane]), [data-lane] > :not([data-member])";
const TIMING = { duration: 650, easing: "cubic-bezier(0.4, 0, 0.2, 1)" };
const FADE_IN = { opacity: [0, 0, 1] };
const FADE_OUT = { opacity: [1, 0, 0] };

/** It is a class, because only a class can read the DOM just before React changes it. */
export class Glide extends Component<Props> {
  readonly #root = createRef<HTMLDivElement>();

  override getSnapshotBeforeUpdate({ isFolded }: Props): Before | null {
    const picture = this.#root.current?.firstElementChild;
    if (isFolded === this.props.isFolded || !picture || prefersStill()) return null;
    const parts = [...picture.querySelectorAll<HTMLElement>(GLIDING)];
    return { boxes: new Map(parts.map((part) => [part, part.getBoundingClientRect()])), ghost: ghostOf(picture) };
  }

  override componentDidUpdate(_props: Props, _state: unknown, before: Before | null): void {
    const root = this.#root.current;
    if (before === null || root === null) return;
    // The stage may be scaled, and an animation counts in its own pixels.
    const scale = root.getBoundingClientRect().width / root.offsetWidth || 1;
    for (const [part, box] of before.boxes) if (part.isConnected) glide(part, box, scale);
    for (const other of root.querySelectorAll(FADING)) other.animate(FADE_IN, TIMING);
    root.append(before.ghost);
    before.ghost.animate(FADE_OUT, { ...TIMING, fill: "forwards" }).onfinish = () => before.ghost.remove();
  }

  override render(): ReactNode {
    const { isFolded, ...element } = this.props;
    return <div ref={this.#root} {...element} data-folded={isFolded ? "" : undefined} />;
  }
}

function glide(part: HTMLElement, old: DOMRect, scale: number): void {
  // A key would otherwise slide to its place as well.
  for (const sliding of part.getAnimations()) sliding.cancel();
  const now = part.getBoundingClientRect();
  const between = (from: number, to: number): string[] => [`${from / scale}px`, `${to / scale}px`];
  part.animate({ translate: [`${(old.x - now.x) / scale}px ${(old.y - now.y) / scale}px`, "0 0"] }, TIMING);
  const plate = part.querySelector("i");
  if (part.dataset["member"] || !plate?.parentElement) return;
  plate.animate({ width: between(old.width, now.width), height: between(old.height, now.height) }, TIMING);
  for (const inner of plate.parentElement.children) if (inner !== plate) inner.animate(FADE_IN, TIMING);
}

/** A copy that is only seen: it has no text, names or buttons that a screen reader or a search could find. */
function ghostOf(picture: Element): HTMLElement {
  const ghost = document.createElement("div");
  Object.assign(ghost, { className: css["ghost"], inert: true, ariaHidden: "true" });
  ghost.append(picture.cloneNode(true));
  for (const disc of ghost.querySelectorAll("[data-member]")) disc.remove();
  for (const element of ghost.querySelectorAll("*")) {
    for (const name of element.getAttributeNames())
      if (/^(data|aria)-|^title$/.test(name)) element.removeAttribute(name);
    if (element.childElementCount > 0 || !element.textContent) continue;
    element.setAttribute("data-text", element.textContent);
    element.textContent = "";
  }
  return ghost;
}
