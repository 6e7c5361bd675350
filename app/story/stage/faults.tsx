import { type Command, isDown } from "../../../engine/index.ts";
import { cutOff, heardLeader, type Server, serversAt, valueAt } from "../../../engine/telling.ts";
import page from "../page.module.css";
import { useMoment, useNarrator } from "../use.ts";
import { useWords } from "../words.ts";
import css from "./stage.module.css";

/** What a click on a server does. */
export function toggle({ id: process, liveness }: Server): Command {
  return { type: isDown(liveness) ? "restart" : liveness === "paused" ? "resume" : "crash", process };
}

/** What can be done to the servers, as real buttons. The first keeps its place, and with it the focus. */
export function Faults({ open }: { readonly open: boolean }) {
  const words = useWords();
  const narrator = useNarrator();
  const { film, at } = useMoment();
  const servers = serversAt(film, at);
  const leader = heardLeader(film, at);
  const away = servers.find(({ liveness }) => liveness !== "running");
  const another = away === undefined ? undefined : servers.find(({ liveness }) => liveness === "running");
  const victim = leader ?? another;
  const button = (label: string, command: Command | null | undefined) => (
    <button
      type="button"
      className={page["button"]}
      aria-disabled={!command}
      onClick={() => void (command && narrator.act(command))}
    >
      {label}
    </button>
  );
  return (
    <div className={css["faults"]}>
      {button(leader === null && another !== undefined ? words.crashMore : words.crashLeader, victim && toggle(victim))}
      {film.programs.length > 0 ? null : (
        <>
          {button(words.cutOff, leader && cutOff(leader.id, film))}
          {button(words.freeze, leader && { type: "pause", process: leader.id })}
        </>
      )}
      {open && away !== undefined ? button(words.bringBack(away.id), toggle(away)) : null}
      {valueAt(film.cuts, at).length > 0 ? button(words.reconnect, { type: "heal" }) : null}
      <small>{words.clickServer}</small>
    </div>
  );
}
