import { clientName, type Command, isDown, type Micros } from "../../../engine/index.ts";
import {
  cutOff,
  type Film,
  heardLeader,
  hostsAt,
  isSo,
  primaryAt,
  type Program,
  programsAt,
  type Server,
  serversAt,
  valueAt,
} from "../../../engine/telling.ts";
import page from "../page.module.css";
import { useMoment, useNarrator } from "../use.ts";
import { useWords, type Words } from "../words.ts";
import css from "./stage.module.css";

/** What a click on a server does. */
export function toggle({ id: process, liveness }: Pick<Server, "id" | "liveness">): Command {
  return { type: isDown(liveness) ? "restart" : liveness === "paused" ? "resume" : "crash", process };
}

/** Without a command it cannot be done just now. */
type Fault = readonly [label: string, command: Command | null | undefined];

/** What can be done, as real buttons. Each keeps its place, and with it the focus. */
export function Faults({ open }: { readonly open: boolean }) {
  const words = useWords();
  const narrator = useNarrator();
  const { film, at } = useMoment();
  const victim = programsAt(film, at).find(({ id }) => id === narrator.story.script.staging?.victim);
  const faults = open || victim === undefined ? ofServers(words, film, at, open) : ofProgram(words, victim, film, at);
  return (
    <div className={css["faults"]} data-aside="faults">
      {faults.map(([label, command], place) => (
        <button
          key={place}
          type="button"
          className={page["button"]}
          aria-disabled={!command}
          onClick={() => void (command && narrator.act(command))}
        >
          {label}
        </button>
      ))}
      <small>{words.clickServer}</small>
    </div>
  );
}

function ofServers(words: Words, film: Film, at: Micros, open: boolean): Fault[] {
  const leader = heardLeader(film, at);
  const away = serversAt(film, at).find(({ liveness }) => liveness !== "running");
  const faults = [crash(words, film, at)];
  if (film.programs.length === 0)
    faults.push(
      [words.cutOff, leader && cutOff(leader.id, film)],
      [words.freeze, leader && { type: "pause", process: leader.id }],
    );
  if (open && away !== undefined) faults.push([words.bringBack(away.id), toggle(away)]);
  if (valueAt(film.cuts, at).length > 0) faults.push([words.reconnect, { type: "heal" }]);
  return faults;
}

function crash(words: Words, film: Film, at: Micros): Fault {
  const [leader, primary] = [heardLeader(film, at), primaryAt(film, at)];
  if (leader !== null) return [words.crashLeader, toggle(leader)];
  if (primary !== null) return [words.lab.crashPrimary, { type: "crash", process: primary }];
  const running = serversAt(film, at).filter(({ liveness }) => liveness === "running");
  const any = running[0] && toggle(running[0]);
  if (any !== undefined && running.length < film.servers.length) return [words.crashMore, any];
  return hostsAt(film, at).length > 0 ? [words.lab.crashServer, any] : [words.crashLeader, null];
}

function ofProgram(words: Words, program: Program, film: Film, at: Micros): Fault[] {
  const { id: process, liveness } = program;
  const name = clientName(process);
  const back: Fault = [words.bringBack(name), toggle(program)];
  const isCut = isSo({ is: "unreachable", who: process }, film, at);
  return [
    isDown(liveness) ? back : [words.crash(name), { type: "crash", process }],
    liveness === "paused" ? back : [words.lab.freeze(name), isDown(liveness) ? null : { type: "pause", process }],
    isCut ? [words.reconnect, { type: "heal" }] : [words.lab.cutOff(name), cutOff(process, film)],
  ];
}
