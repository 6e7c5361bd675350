import { DropdownMenu as Radix } from "radix-ui";
import { type ReactNode, useState } from "react";
import { SECOND } from "../../../../engine/index.ts";
import { useMessages } from "../../../i18n/store.ts";
import type { FaultTiming } from "../../../playback/playback.ts";
import css from "./fault-timing.module.css";
import { TOOL_MESSAGES } from "./tool-messages.ts";

const TIMINGS: readonly (FaultTiming | undefined)[] = [
  undefined,
  { duration: 5 * SECOND },
  { duration: 5 * SECOND, repeats: { period: 10 * SECOND, times: 6 } },
];

/**
 * Lets the user choose how long the next fault of a menu lasts.
 * @returns that timing, and the menu's header: `about` above the choice
 */
export function useFaultTiming(about: ReactNode): readonly [timing: FaultTiming | undefined, header: ReactNode] {
  const messages = useMessages(TOOL_MESSAGES);
  const [chosen, setChosen] = useState("0");
  const header = (
    <>
      {about}
      <Radix.RadioGroup
        className={css["timings"]}
        aria-label={messages.spanLabel}
        value={chosen}
        onValueChange={setChosen}
      >
        {TIMINGS.map(({ duration, repeats } = {}, i) => (
          <Radix.RadioItem
            key={`${duration} ${repeats?.period}`}
            value={String(i)}
            // The menu stays open for the fault itself.
            onSelect={(event) => event.preventDefault()}
            // The end of the click that opened the menu is no choice.
            onPointerUp={(event) => event.preventDefault()}
          >
            {duration === undefined ? messages.untilRepaired : messages.lasts(duration / SECOND)}{" "}
            {repeats && <small>{messages.repeats(repeats.period / SECOND, repeats.times)}</small>}
          </Radix.RadioItem>
        ))}
      </Radix.RadioGroup>
    </>
  );
  return [TIMINGS[Number(chosen)], header];
}
