/** `snapshot save`: saves a member's store to a file in the console. */
import { fromText } from "../../api/bytes.ts";
import type { SnapshotResponse } from "../../api/messages.ts";
import type { EtcdTicket } from "../../client/channel.ts";
import { command, type Ctl, EXIT, statusText } from "../ctl.ts";
import { CODES } from "../../api/errors.ts";

interface SaveState {
  readonly ticket: EtcdTicket;
  readonly parts: readonly SnapshotResponse[];
}

function saveTo(ctl: Ctl): string {
  return ctl.words.length === 1
    ? (ctl.words[0] as string)
    : ctl.fail(EXIT.badArgs, `snapshot save expects one argument${ctl.rules.fullerHelp ? " <filename>" : ""}`);
}

export const save = command<SaveState>({
  needs: "client",
  check: (ctl) => {
    saveTo(ctl);
    const endpoints = ctl.list("endpoints");
    // The console's default names every member, where etcdctl's own names one.
    const isChosen = ctl.env["ETCDCTL_ENDPOINTS"] !== undefined || ctl.raw.some((arg) => arg.startsWith("--endpoints"));
    if (endpoints.length !== 1 && (isChosen || ctl.article === null))
      ctl.fail(
        EXIT.interrupted,
        `snapshot must be requested to one selected node, not multiple [${endpoints.join(" ")}]`,
      );
  },
  start: (ctl) => {
    const part = `${saveTo(ctl)}.part`;
    // The folder exists on the machine of the article's author.
    if (ctl.article !== null && part.lastIndexOf("/") > 0) ctl.files.makeFolder(part.slice(0, part.lastIndexOf("/")));
    const problem = ctl.files.cannotCreate(part);
    if (problem !== null) ctl.fail(EXIT.interrupted, `could not open ${part} (${problem})`);
    const deadline = ctl.given("command-timeout") ? ctl.deadline() : null;
    const timeout = deadline === null ? null : deadline - ctl.client.now;
    const ticket = ctl.client.open("Maintenance/Snapshot", { timeout });
    ctl.client.send(ticket, {});
    return { ticket, parts: [] };
  },
  on: (ctl, state, outcome) => {
    if (outcome.type === "message" && outcome.ticket === state.ticket)
      return { ...state, parts: [...state.parts, outcome.body as SnapshotResponse] };
    if (outcome.type !== "ended" || outcome.ticket !== state.ticket) return state;
    const { error } = outcome;
    // Releases that read the first chunk early, to get the version, report the raw gRPC error.
    if (error !== null)
      ctl.fail(
        EXIT.interrupted,
        ctl.rules.snapshotVersion && error.code !== CODES.DeadlineExceeded ? statusText(error) : error,
      );
    ctl.files.write(saveTo(ctl), state.parts.map(({ blob }) => blob).join(""));
    ctl.print(fromText(`Snapshot saved at ${saveTo(ctl)}\n`));
    const version = state.parts[0]?.version ?? "";
    if (version !== "") ctl.print(`Server version ${version}\n`);
    return ctl.exit();
  },
  refused: (ctl, error) => ctl.fail(EXIT.interrupted, error),
});
