import { type ComponentType, lazy, type LazyExoticComponent } from "react";
import { loadLang } from "../../i18n/language.ts";
import { currentLang } from "../../i18n/use-text.ts";

/**
 * React's `lazy`, for a component with words that are not fetched with the page (all but those of `en-first.ts`): it is
 * shown when its code and its words are both here, so that no button or field stands there without a name. What cannot
 * be fetched says so in its place; what fails, fails alone.
 */
export function lazyPanel<Props extends object>(
  load: () => Promise<{ readonly default: ComponentType<Props> }>,
): LazyExoticComponent<ComponentType<Props>> {
  return lazy(async () => {
    // What tells of a failure comes with the first part: when the network goes later, it is here. Before, a part is empty.
    const telling = import("./error-boundary.tsx");
    try {
      const [part, { guarded }] = await Promise.all([load(), telling, loadLang(currentLang())]);
      return { default: guarded(part.default) };
    } catch {
      return await telling.then(
        ({ unfetched }) => ({ default: unfetched<Props>(() => lazyPanel(load)) }),
        () => ({ default: () => null }),
      );
    }
  });
}
