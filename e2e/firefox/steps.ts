/** The steps of a Firefox test, and the script that performs them in the page. */

/** A control is found by the start of its accessible name, and `see` by a regular expression on the page's text. */
export type Step =
  | { readonly open: string }
  | { readonly reload: true }
  | { readonly click: string }
  | { readonly rightClick: string }
  | { readonly select: string; readonly value: string }
  | { readonly read: string }
  | { readonly see: string };

export interface Report {
  /** The number of steps performed. */
  done: number;
  /** The values of the fields that `read` steps named. */
  readonly values: string[];
  /** Exceptions, Content-Security-Policy violations, and the step that timed out. */
  readonly errors: string[];
}

/** Runs in the page, so it cannot refer to anything outside itself. Session storage carries it across navigations. */
export async function performSteps(steps: readonly Step[], timeoutMs: number): Promise<void> {
  const report = JSON.parse(sessionStorage.getItem("report") ?? '{"done":0,"values":[],"errors":[]}') as Report;
  addEventListener("error", ({ message }) => report.errors.push(message));
  addEventListener("unhandledrejection", ({ reason }) => report.errors.push(String(reason)));
  addEventListener("securitypolicyviolation", (event) =>
    report.errors.push(`${event.violatedDirective}: ${event.blockedURI}`),
  );

  const waitFor = async <T>(find: () => T | undefined, deadline = Date.now() + timeoutMs): Promise<T> => {
    await new Promise((resolve) => void setTimeout(resolve, 20));
    if (Date.now() > deadline) throw new Error("timed out");
    return find() ?? (await waitFor(find, deadline));
  };
  const nameOf = (element: Element): string => {
    const label = (element as HTMLInputElement).labels?.[0] ?? element;
    return (element.getAttribute("aria-label") ?? label.textContent).trim();
  };
  const control = (name: string): Promise<Element> =>
    waitFor(() =>
      [...document.querySelectorAll("button, summary, select, textarea, [role=button], [role=menuitem]")].find(
        (element) =>
          element.checkVisibility() &&
          !element.matches(":disabled, [aria-disabled=true]") &&
          nameOf(element).startsWith(name),
      ),
    );
  const pageText = (): string =>
    [document.body?.innerText, ...[...document.querySelectorAll("[aria-label]")].map(nameOf)].join("\n");

  const perform = async (step: Step): Promise<void> => {
    if ("click" in step) (await control(step.click)).dispatchEvent(new MouseEvent("click", { bubbles: true }));
    else if ("rightClick" in step)
      (await control(step.rightClick)).dispatchEvent(new MouseEvent("contextmenu", { bubbles: true, button: 2 }));
    else if ("select" in step) {
      const select = (await control(step.select)) as HTMLSelectElement;
      select.value = step.value;
      select.dispatchEvent(new Event("change", { bubbles: true }));
    } else if ("read" in step) {
      const field = (await control(step.read)) as HTMLTextAreaElement;
      report.values.push(await waitFor(() => field.value || undefined));
    } else if ("see" in step) await waitFor(() => new RegExp(step.see).exec(pageText())?.[0]);
  };

  for (const step of steps.slice(report.done)) {
    report.done += 1;
    if ("open" in step || "reload" in step) {
      sessionStorage.setItem("report", JSON.stringify(report));
      return "open" in step ? location.assign(step.open) : location.reload();
    }
    try {
      await perform(step);
    } catch (error) {
      report.errors.push(`${JSON.stringify(step)}: ${String(error)}. The page shows: ${pageText().slice(0, 2_000)}`);
      break;
    }
  }
  // The page's policy allows images, but no other requests.
  new Image().src = `/report.png?report=${encodeURIComponent(JSON.stringify(report))}`;
}
