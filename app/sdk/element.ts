/**
 * The `<lockstep-story>` element. It shows a poster image, and creates the iframe on click. Its children are the
 * fallback without JavaScript. The iframe is in the light DOM, because frames cannot find each other in shadow DOM.
 */
import { addressIn, lookOf, mount, type MountOptions, SITE, type Stage, type StageMethods } from "./embed.ts";
import { shareClicker } from "./slide.ts";
import type { EventOf, StageEventMap } from "./protocol.ts";

export interface StoryElement extends HTMLElement, Omit<StageMethods, "until"> {
  /** Reading this creates the iframe. */
  readonly ready: Promise<Stage>;
  /** The content of `src`, if the page already has it. Set it before the element is connected. */
  file?: Blob | undefined;
}

type Bubbling = { [Type in keyof StageEventMap as `lockstep-${Type}`]: CustomEvent<EventOf<Type>> };

declare global {
  interface HTMLElementTagNameMap {
    "lockstep-story": StoryElement;
  }
  interface GlobalEventHandlersEventMap extends Bubbling {}
}

const NAME = "lockstep-story";
const ATTRIBUTES =
  "site story control challenge value s src at until start show act keys size speed theme sandbox stack terminal services seed members timing rules".split(
    " ",
  );
const VERBS = "play pause next back link seek do run step open set picture".split(" ");
// The transition fires an event when the inherited text colour changes, however the page switches its theme.
const STYLE =
  ":host{display:block;transition:color 1ms!important}img{flex:1;min-height:0;width:100%;object-fit:contain}" +
  "button{display:flex;flex-direction:column;align-items:center;width:100%;padding:0;overflow:hidden;" +
  "border:1px solid #8885;border-radius:12px;font:inherit;cursor:pointer}" +
  "div{height:0;overflow:hidden}" +
  "b{margin:12px;padding:12px 2em;border-radius:2em;background:#234;color:#fff}@media print{b{display:none}}" +
  ":host([keys=slide]){position:absolute;inset:0}:host([keys=slide]) ::slotted(iframe){height:100%!important}";
/** The frame switches to its narrow layout at the same width. */
const NARROW_PX = 576;
/** The posters' background colours. */
const PAPER = { light: "#fbfaf7", dark: "#13161d" };

/** Does nothing if the script was already included, or during server-side rendering. */
export function define(): void {
  if (!globalThis.customElements || customElements.get(NAME)) return;
  class Story extends HTMLElement {
    static observedAttributes = ATTRIBUTES;
    declare file: Blob | undefined;
    readonly #shadow = this.attachShadow({ mode: "open" });
    readonly #sheet = new CSSStyleSheet();
    #stage: Promise<Stage> | undefined;
    #leave: (() => void) | undefined;
    #look = "";

    get ready(): Promise<Stage> {
      return (this.#stage ??= this.#mount());
    }

    get #options(): MountOptions {
      return Object.fromEntries(
        ATTRIBUTES.map((name) => [name, this.getAttribute(name)]).filter(
          ([name, value]) => value || ((name === "stack" || name === "terminal") && value === ""),
        ),
      );
    }

    connectedCallback(): void {
      this.#shadow.adoptedStyleSheets = [this.#sheet];
      // Until it is a block, the element has no width to choose its poster by.
      this.#sheet.replaceSync(STYLE);
      const fit = (): void => this.#fit();
      const changes = new MutationObserver(fit);
      const listening = new AbortController();
      changes.observe(document, { subtree: true, attributeFilter: ["lang"] });
      changes.observe(this, { childList: true }); // the fallback is parsed later
      this.addEventListener("transitionend", fit, listening);
      // The element may start in a hidden dialog or tab. Wait a frame, because a new poster changes its size again.
      const sizes = new ResizeObserver(() => requestAnimationFrame(() => this.#leave && fit()));
      sizes.observe(this);
      this.#leave = () => {
        changes.disconnect();
        sizes.disconnect();
        listening.abort();
      };
      fit();
      if (this.#options.keys === "slide")
        this.ready.then((stage) => shareClicker(stage, listening.signal)).catch(() => {});
    }

    disconnectedCallback(): void {
      this.#leave?.();
      this.#stage?.then((stage) => stage.close()).catch(() => {});
      this.querySelector("iframe")?.remove();
      this.#stage = this.#leave = undefined;
      this.#look = "";
    }

    attributeChangedCallback(name: string, _: unknown, value: string | null): void {
      if (!this.#leave) return;
      if (name === "value" && value)
        return void this.ready.then((stage) => stage.set({ value: +value })).catch(() => {});
      this.disconnectedCallback();
      this.connectedCallback();
    }

    #fit(): void {
      const {
        site = SITE,
        story,
        control,
        at,
        stack = "0",
        start = "poster",
        lang,
        theme,
      } = { ...lookOf(this), ...this.#options };
      const isNarrow = this.clientWidth < NARROW_PX;
      // Only a built-in story's default poster is a file. The iframe draws any other, and reports an unknown story.
      const hasImage = story && !control && !at && start === "poster" && /0|false/.test(String(stack));
      // The image and the iframe that replaces it have one height, so the page does not move. The stage scales to fit.
      const height = control
        ? isNarrow
          ? 760
          : 640
        : isNarrow
          ? 640
          : Math.min(680, Math.max(572, Math.round(this.clientWidth * 0.8)));
      const box = `button,::slotted(iframe){height:${height}px!important}button{background:${PAPER[theme as "dark"]}}`;
      this.#sheet.replaceSync(STYLE + (hasImage || (control && !this.#options.size) ? box : ""));
      const look = `${lang}.${theme}${isNarrow ? ".narrow" : ""}`;
      const alt = this.querySelector("img")?.alt ?? story;
      if (look + alt === this.#look) return;
      this.#look = look + alt;
      const inFrame = (): unknown => this.ready.then((stage) => stage.set({ lang, theme })).catch(() => {});
      if (this.#stage || !hasImage) return void inFrame();
      const src = addressIn(site, `story/${story}/poster.${look}.svg`);
      const button = make("button", {
        onclick: () => this.ready.then((stage) => (stage.frame.focus(), stage.play())).catch(() => {}),
      });
      button.append(
        make("img", { src, alt, onerror: inFrame }),
        make("b", { textContent: lang === "en" ? "► Play" : "► 播放" }),
      );
      this.#shadow.replaceChildren(button);
    }

    async #mount(): Promise<Stage> {
      const slot = make("slot", { name: "frame" });
      const emit = (detail: { type: string; why?: string }): unknown =>
        this.dispatchEvent(new CustomEvent(`lockstep-${detail.type}`, { detail, bubbles: true }));
      const show = (stage: Stage): Stage => {
        stage.on("*", emit);
        emit(stage.ready);
        return stage;
      };
      // A frame that is not displayed may never finish starting, so a failed one only loses its height.
      const folded = make("div", { inert: true });
      const alert = make("p", { role: "alert" });
      const fallback = make("slot", {});
      const showLate = (stage: Stage): void => {
        if (!alert.isConnected) return;
        this.#stage = Promise.resolve(stage);
        this.#shadow.replaceChildren(slot);
        show(stage);
      };
      this.#shadow.replaceChildren(slot);
      try {
        return show(await mount(this, { ...this.#options, file: this.file }, showLate));
      } catch (error) {
        const why = (error as Error).message;
        if (slot.isConnected) emit({ type: "failed", why });
        alert.textContent = why;
        slot.replaceWith(fallback, alert, folded);
        folded.append(slot);
        throw error;
      }
    }
  }
  // React and Vue set a property only if the element has it. A field would overwrite a value from before the upgrade.
  Story.prototype.file = undefined;
  // There is no `until` method, because Vue and React would overwrite it with the attribute of that name.
  for (const verb of VERBS)
    Object.assign(Story.prototype, {
      async [verb](this: Story, ...given: []) {
        return (await this.ready)[verb as "play"](...given);
      },
    });
  customElements.define(NAME, Story);
}

function make(tag: string, properties: object): HTMLElement {
  return Object.assign(document.createElement(tag), properties);
}

define();
