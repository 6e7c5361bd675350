import { type FormEvent, useEffect, useRef, useState } from "react";
import { clientName, type ProcessId } from "../../../../engine/index.ts";
import { useMessages } from "../../../i18n/store.ts";
import { usePlayer, useView, useRunId } from "../../../playback/live/use.ts";
import type { Mirror } from "../../../shared/view/mirror.ts";
import { clientIds, leaderId, memberIds } from "../../../shared/view/facts.ts";
import { Button } from "../../../shared/ui/button.tsx";
import { TextField } from "../../../shared/ui/field.tsx";
import { Select } from "../../../shared/ui/select.tsx";
import { lazyPanel } from "../../boundary/lazy-panel.tsx";
import { interactionOf, useInteraction } from "../cluster/interaction.ts";
import { PANEL_MESSAGES } from "./messages.ts";
import css from "./panels.module.css";

const WriteResults = lazyPanel(() => import("./write-results.tsx"));

const VALUE_MAX = 64;
const ANY = "";

const hasNoRequests = (view: Mirror): boolean => {
  for (const { requests } of view.clients.values()) if (requests.length > 0) return false;
  return true;
};

const hasSeveralLeaders = ({ members }: Mirror): boolean =>
  [...members.values()].filter(({ role }) => role === "leader").length > 1;

/** The form that writes or reads the register through a client, with each request's progress below. */
export default function WritePanel() {
  const messages = useMessages(PANEL_MESSAGES);
  const runId = useRunId();
  const player = usePlayer();
  const members = useView(memberIds);
  const clients = useView(clientIds);
  const interaction = interactionOf(runId);
  const through = useInteraction((state) => state.writeThrough);
  const leader = useView(leaderId);
  const leadersConflict = useView(hasSeveralLeaders);
  // Without a leader, the client picks any member.
  const member = through ?? leader;
  const focusRequests = useInteraction((state) => state.writeFocusCount);
  const [value, setValue] = useState("");
  const [chosen, setChosen] = useState<ProcessId | null>(null);
  const [serializable, setSerializable] = useState(false);
  const isEmpty = useView(hasNoRequests);
  const [problem, setProblem] = useState<string | null>(null);
  const field = useRef<HTMLInputElement>(null);
  const client = clients.find((id) => id === chosen) ?? clients[0] ?? null;

  useEffect(() => {
    if (focusRequests === 0) return;
    field.current?.focus();
    interaction.setState({ writeFocusCount: 0 });
  }, [focusRequests, interaction]);

  const write = async (by: ProcessId, typed: string): Promise<void> => {
    const refused = await player.dispatch({ type: "write", client: by, member, value: typed, immediate: true });
    if (refused === null) setValue("");
  };
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    const typed = value.trim();
    if (typed === "") setProblem(messages.writeEmpty);
    else if (typed.length > VALUE_MAX) setProblem(messages.writeTooLong(VALUE_MAX));
    else if (client !== null) {
      void write(client, typed);
    }
  };

  return (
    <section className={css["panel"]} aria-label={messages.writeHeading}>
      <form className={css["write"]} onSubmit={submit}>
        <TextField
          ref={field}
          label={messages.writeValue}
          placeholder={messages.writeValueHint}
          value={value}
          problem={problem}
          onChange={(typed) => {
            setValue(typed);
            setProblem(null);
          }}
        />
        <Select
          label={messages.writeThrough}
          value={through ?? ANY}
          options={[
            {
              value: ANY,
              text: leadersConflict && leader !== null ? messages.writeNewest(leader) : messages.writeAny,
            },
            ...members.map((id) => ({ value: id, text: id })),
          ]}
          onChange={(id) => interaction.setState({ writeThrough: members.find((known) => known === id) ?? null })}
        />
        {clients.length > 1 ? (
          <Select
            label={messages.writeClient}
            value={client ?? ""}
            options={clients.map((id) => ({ value: id, text: clientName(id) }))}
            onChange={(id) => setChosen(clients.find((known) => known === id) ?? null)}
          />
        ) : null}
        <Button type="submit" look="solid" disabled={client === null}>
          {messages.writeSend}
        </Button>
      </form>
      <form
        className={css["read"]}
        aria-label={messages.readHeading}
        onSubmit={(event) => {
          event.preventDefault();
          if (client !== null) void player.dispatch({ type: "read", client, member, serializable, immediate: true });
        }}
      >
        <Select
          bare
          label={messages.readMode}
          value={serializable ? "serializable" : "linearizable"}
          options={[
            { value: "linearizable", text: messages.readLinearizable },
            { value: "serializable", text: messages.readSerializable },
          ]}
          onChange={(mode) => setSerializable(mode === "serializable")}
        />
        <Button type="submit" disabled={client === null}>
          {messages.readSend}
        </Button>
      </form>
      {isEmpty ? null : <WriteResults clients={clients} members={members} />}
    </section>
  );
}
