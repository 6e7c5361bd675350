/** A user's actions in any engine. A control is found by a pattern for its accessible name, and each action waits for it. */
import { expect } from "@playwright/test";
import type { Driver } from "./driver.ts";

const PATIENCE = { timeout: 60_000, intervals: [100] };

/** Runs in the page, so it cannot refer to anything outside itself. */
function findControl(name: RegExp): Element | null {
  const roots = [document, ...[...document.querySelectorAll("lockstep-story")].flatMap((one) => one.shadowRoot ?? [])];
  const kinds = "button, summary, select, textarea, [role=button], [role=menuitem]";
  const matches = (element: Element): boolean => {
    const label = (element as HTMLInputElement).labels?.[0] ?? element;
    const isUsable = element.checkVisibility() && !element.matches(":disabled, [aria-disabled=true]");
    return isUsable && name.test((element.getAttribute("aria-label") ?? label.textContent).trim());
  };
  return roots.flatMap((root) => [...root.querySelectorAll(kinds)]).find(matches) ?? null;
}

function pageText(): string {
  const labels = [...document.querySelectorAll("[aria-label]")].map((element) => element.getAttribute("aria-label"));
  return [document.body.innerText, ...labels].join("\n");
}

const control = (name: RegExp): string => `(${String(findControl)})(${String(name)})`;

export class Visitor {
  readonly driver: Driver;
  readonly #site: string;

  constructor(driver: Driver, site: string) {
    this.driver = driver;
    this.#site = site;
  }

  async open(url: string): Promise<void> {
    await this.driver.open(new URL(url, this.#site).href);
  }

  /** The function is sent as text, and its arguments as JSON. */
  async evaluate<Args extends unknown[], Result>(
    inPage: (...args: Args) => Result,
    ...args: Args
  ): Promise<Awaited<Result>> {
    return (await this.driver.evaluate(`(${String(inPage)})(...${JSON.stringify(args)})`)) as Awaited<Result>;
  }

  /** Waits for the pattern in the page's text or labels. */
  async see(pattern: RegExp): Promise<RegExpExecArray> {
    let text = "";
    await expect(async () => expect((text = await this.evaluate(pageText))).toMatch(pattern)).toPass(PATIENCE);
    return pattern.exec(text) as RegExpExecArray;
  }

  async click(name: RegExp): Promise<void> {
    await expect(() => this.driver.click(control(name)), `click ${String(name)}`).toPass(PATIENCE);
  }

  async openMenuOf(name: RegExp): Promise<void> {
    await this.#use(name, 'element.dispatchEvent(new MouseEvent("contextmenu", { bubbles: true, button: 2 }))');
  }

  async select(name: RegExp, value: string): Promise<void> {
    await this.#use(name, `element.value = "${value}"; element.dispatchEvent(new Event("change", { bubbles: true }))`);
  }

  /** Waits until the field has a value. */
  async read(name: RegExp): Promise<string> {
    const value = () => this.driver.evaluate(`${control(name)}?.value`);
    await expect.poll(value, PATIENCE).toBeTruthy();
    return String(await value());
  }

  /** The frame gets a new process as it loads, so this waits for the handshake, after which it has the run's title. */
  async enterEmbed(): Promise<void> {
    const frame = `document.querySelector("iframe:not([title=Lockstep])")`;
    await expect.poll(() => this.driver.evaluate(`${frame}?.sandbox.value`), PATIENCE).toBe("allow-scripts");
    await this.driver.enterFrame(frame);
  }

  async #use(name: RegExp, statements: string): Promise<void> {
    await expect(() => this.driver.evaluate(`((element) => { ${statements} })(${control(name)})`)).toPass(PATIENCE);
  }
}
